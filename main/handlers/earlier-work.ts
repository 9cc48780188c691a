/** Lists and copies earlier work, and brings edits up to date with their starting code. */
import type { ApiParams } from '../../app/contract/api.ts'
import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import type { earlierWorkMethods } from '../../app/contract/earlier-work.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import { copyEarlierWork, listCopyTargets } from '../labs/copy-earlier-work.ts'
import { EarlierWorkFinder, type EarlierWorkSources, type FoundWork } from '../labs/earlier-work.ts'
import type { LabService } from '../labs/lab-service.ts'
import { openWorkspaceTarget } from '../labs/restore-targets.ts'
import { listOutdatedFiles, mergeOutdatedFile } from '../labs/workspaces/starting-texts.ts'
import { diffFileVersions } from './diff-file-versions.ts'

/** An empty text stands for a file that does not exist. */
const diffTexts = (before: string, after: string): ReturnType<typeof diffFileVersions> =>
  before === after ? [] : diffFileVersions(before || null, after || null)

export function createEarlierWorkHandlers(
  labService: LabService,
  sources: EarlierWorkSources,
): Pick<ApiHandlers, keyof typeof earlierWorkMethods> {
  const { workspaces } = labService
  const { files } = sources
  const finder = new EarlierWorkFinder(workspaces, labService.study, sources)

  async function requireWork({ lab, id }: ApiParams<'readEarlierWork'>): Promise<FoundWork> {
    const work = (await finder.find(lab)).find(({ summary }) => summary.id === id)
    if (work === undefined)
      throw createOrreryError('not-found', `${id} is no longer in the data folder.`)
    return work
  }

  async function findOutdated({ lab, workspace: id }: ApiParams<'reviewStartingCode'>) {
    const parent = await workspaces.open(lab)
    const workspace = await workspaces.openSource(parent, id)
    // If the exercise is unknown, use the lab's workspace.
    const isUnknown = workspace === parent && !id.startsWith('variant:')
    const edits = isUnknown ? {} : await workspace.readEdits()
    return { parent, workspace, outdated: listOutdatedFiles(files, workspace, edits) }
  }

  async function acceptStartingCode(params: ApiParams<'acceptStartingCode'>) {
    const { parent, workspace, outdated } = await findOutdated(params)
    const changes = new Map<string, string>()
    if (params.action === 'merge') {
      // A merge yields a new text, which would count as the user's own.
      await workspace.readApprovedEdits()
      for (const item of outdated) {
        if (item.oldStart === undefined) continue
        changes.set(item.file, mergeOutdatedFile(item).text)
      }
    }
    const recordStart = ({ file, newStart }: (typeof outdated)[number]) =>
      files.saveStartingText(workspace.name, file, newStart)
    if (changes.size === 0) {
      const kept = params.action === 'keep' ? outdated : []
      return { replaced: null, saved: Promise.all(kept.map(recordStart)) }
    }
    const folder = await workspaces.folders.locate(parent, params.workspace)
    const target = await openWorkspaceTarget(parent, folder)
    const replaced = target.backUp('merge', 'Your changes were not applied')
    const starts = Object.fromEntries(outdated.map(({ file, newStart }) => [file, newStart]))
    return { replaced, ...(await target.write(changes, starts)) }
  }

  return {
    listEarlierWork: async ({ lab }) => ({
      items: (await finder.find(lab)).map(({ summary }) => summary),
    }),
    readEarlierWork: async (params) => {
      const work = await requireWork(params)
      const parent = await workspaces.find(params.lab)
      const texts = work.read()
      if (work.answers) return { ...texts, answers: work.answers, targets: [] }
      return { ...texts, targets: parent ? await listCopyTargets(parent, work, texts.files) : [] }
    },
    copyEarlierWork: async (params) => {
      const { saved, ...result } = await labService.runSerially(async () => {
        const parent = await workspaces.open(params.lab)
        const work = await requireWork(params)
        return copyEarlierWork(parent, workspaces.folders, work, params.workspace)
      })
      labService.notifyChanged(params.lab)
      await saved
      return result
    },
    reviewStartingCode: async (params) => ({
      files: (await findOutdated(params)).outdated.map((item) => {
        const { file, text, oldStart, newStart } = item
        return {
          file,
          hasStartingText: oldStart !== undefined,
          ownChanges: diffTexts(oldStart ?? newStart, text),
          labChanges: diffTexts(oldStart ?? newStart, newStart),
          conflicts: mergeOutdatedFile(item).conflicts.length,
        }
      }),
    }),
    acceptStartingCode: async (params) => {
      const { replaced, saved } = await labService.runSerially(() => acceptStartingCode(params))
      labService.notifyChanged(params.lab)
      await saved
      return { replaced }
    },
  }
}
