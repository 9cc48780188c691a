/** Writes starters, and reads the results that the command line leaves in their folders. */
import { existsSync } from 'node:fs'
import { readFile, stat } from 'node:fs/promises'
import os from 'node:os'
import path from 'node:path'
import { listInputCode } from '../../app/analysis/inputs/inspect-inputs.ts'
import { parseReplay } from '../../app/analysis/replay/parse-replay.ts'
import {
  type ProgramResultFile,
  parseProgramResultFile,
  programResultFileName,
  progressIntervalMs,
} from '../../app/content/starters/program-result-file.ts'
import { type StarterLanguage, starterLanguages } from '../../app/content/starters/starter-types.ts'
import type { ApiParams } from '../../app/contract/api.ts'
import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import type { OpenedStarter, StarterStatus, starterMethods } from '../../app/contract/starters.ts'
import { splitFaultList } from '../../app/model/protocol/input-settings.ts'
import { findOrreryCommand } from '../../workers/orrery-command.ts'
import {
  createStarter,
  listStarters,
  StarterFolderError,
  writeStarter,
} from '../../workers/starters.ts'
import type { ConsentManager } from '../consent/consent.ts'
import type { LabService } from '../labs/lab-service.ts'
import { findStartingCodeHash } from '../labs/solved-exercises.ts'
import { grantPath, takeGrantedPath } from '../notebooks/granted-paths.ts'
import type { StudyStore } from '../storage/flashcard-store.ts'

type StarterKey = ApiParams<'readStarterStatus'>

/** A busy computer can delay several writes of the progress. */
const maxProgressAgeMs = 7 * progressIntervalMs
const maxResultBytes = 64 << 20

const getStarterKey = ({ lab, exercise, language }: StarterKey): string =>
  JSON.stringify([lab, exercise, language])

function chooseNewFolder(parent: string, { lab, language }: StarterKey): string {
  const name = `${lab}-${language}`
  let folder = path.join(parent, name)
  for (let copy = 2; existsSync(folder); copy++) folder = path.join(parent, `${name}-${copy}`)
  return folder
}

function describeCheck({
  at,
  progress,
  report,
  replay,
}: ProgramResultFile): StarterStatus['check'] {
  if (report) return { kind: 'finished', at, report, hasReplay: replay !== undefined }
  const isRunning = progress !== undefined && Date.now() - Date.parse(at) <= maxProgressAgeMs
  return isRunning ? { kind: 'running', ...progress } : { kind: 'interrupted' }
}

export function createStarterHandlers(
  labService: LabService,
  { starterFolders, results }: StudyStore,
  consent: ConsentManager,
  labsFolder: string,
): Pick<ApiHandlers, keyof typeof starterMethods> {
  const getDefaultParent = (): string => path.join(os.homedir(), 'Orrery')
  /** The window asks every few seconds, so the last file is parsed again only if it has changed. */
  let lastRead: { stamp: string; result: ProgramResultFile | null } | undefined

  async function openExercise({ lab, exercise }: ApiParams<'openStarter'>) {
    const contract = listStarters(labsFolder).find(
      (it) => it.lab === lab && it.exercise === exercise,
    )
    if (contract === undefined) return null
    const workspace = await labService.workspaces.open(lab)
    const task = (await workspace.listExercises()).find(({ id }) => id === exercise)!
    const orreryCommand = findOrreryCommand()
    const create = (language: StarterLanguage) =>
      createStarter(labsFolder, { contract, language, task, orreryCommand })
    return { contract, workspace, task, create }
  }

  function findFolder(key: StarterKey): string | undefined {
    const folder = starterFolders.find(getStarterKey(key))?.folder
    return folder !== undefined && existsSync(folder) ? folder : undefined
  }

  /** Returns undefined if there is no file, and null if it is not a result of this exercise. */
  async function readResult(key: StarterKey, file: string) {
    const stats = await stat(file).catch(() => undefined)
    if (stats === undefined) return undefined
    const stamp = JSON.stringify([file, stats.mtimeMs, stats.size])
    if (lastRead?.stamp !== stamp) {
      const isReadable = stats.isFile() && stats.size <= maxResultBytes
      const text = isReadable ? await readFile(file, 'utf8').catch(() => '') : ''
      lastRead = { stamp, result: parseProgramResultFile(text) }
    }
    const { result } = lastRead
    return result?.lab === key.lab && result.exercise === key.exercise ? result : null
  }

  /** Each pass is recorded once, so that the learner can mark the exercise as unsolved again. */
  const recordPass = (key: StarterKey, at: string): Promise<void> =>
    labService.runSerially(async () => {
      const { lab, exercise } = key
      const isKnown = results.all().some((it) => it.exercise === exercise && it.at === at)
      const opened = isKnown ? null : await openExercise(key)
      if (opened === null) return
      const startingCode = findStartingCodeHash(opened.workspace, opened.task)
      const pass = { lab, exercise, at, solved: true, seeds: 1, measured: [] }
      await results.add({ ...pass, startingCode })
      await labService.markExercise(opened.workspace, opened.task, true)
    })

  async function readStatus(key: StarterKey): Promise<StarterStatus> {
    const folder = findFolder(key)
    if (folder === undefined) {
      const proposed = chooseNewFolder(getDefaultParent(), key)
      return { folder: proposed, isCreated: false, check: { kind: 'none' } }
    }
    const file = path.join(folder, programResultFileName)
    const result = await readResult(key, file)
    if (!result) {
      const check =
        result === null ? { kind: 'unreadable' as const, file } : { kind: 'none' as const }
      return { folder, isCreated: true, check }
    }
    if (result.report?.verdict.result === 'passed') await recordPass(key, result.at)
    return { folder, isCreated: true, check: describeCheck(result) }
  }

  function requireFolder(key: StarterKey): string {
    const folder = findFolder(key)
    if (folder !== undefined) return folder
    throw createOrreryError('not-found', 'The folder of this program is gone. Create it again.')
  }

  return {
    openStarter: async (params) => {
      const opened = await openExercise(params)
      if (opened === null) return { starter: null }
      const entries = starterLanguages.map((language) => {
        const { files: _, ...starter } = opened.create(language)
        return [language, starter]
      })
      const languages: OpenedStarter['languages'] = Object.fromEntries(entries)
      return { starter: { contract: opened.contract, languages } }
    },
    createStarterFolder: async ({ grant, ...key }) => {
      const parent = grant === undefined ? getDefaultParent() : takeGrantedPath(grant)
      const opened = await openExercise(key)
      if (opened === null)
        throw createOrreryError('not-found', `The exercise ${key.exercise} has no starter.`)
      const folder = chooseNewFolder(parent, key)
      try {
        writeStarter(folder, opened.create(key.language).files)
      } catch (error) {
        if (!(error instanceof StarterFolderError)) throw error
        throw createOrreryError('storage', error.message, folder)
      }
      await starterFolders.add({ starter: getStarterKey(key), folder })
      return readStatus(key)
    },
    readStarterStatus: readStatus,
    readStarterReplay: async (key) => {
      const result = await readResult(key, path.join(requireFolder(key), programResultFileName))
      if (!result?.replay)
        throw createOrreryError('not-found', 'This result has no run. Check your program again.')
      // The statements come from the learner's own program. Any other code still needs approval.
      const replay = parseReplay(result.replay)
      if (typeof replay !== 'string')
        consent.recordSavedRun(listInputCode(splitFaultList(replay.faults)))
      return { text: result.replay }
    },
    grantStarterFolder: (key) => ({ grant: grantPath(requireFolder(key)) }),
  }
}
