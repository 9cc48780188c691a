/** The work that release dce8cdc63 stored survives a change to a lab's comments and formatting. */
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { getResourcePath } from '../../workers/content-paths.ts'
import { encodeLabArchive, getLabArchivePath, readLabArchive } from '../../workers/lab-archive.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { openDataFolder, ReleaseSamples, writeDataFolder } from './release-samples.ts'

const samples = new ReleaseSamples('dce8cdc63')
const lab = 'retry'
const exercise = 'cap-the-wait'
const shipped = path.join(repositoryRoot, 'patterns')
const archive = readLabArchive(shipped, lab)
const released = archive.find(({ revision }) => revision === 2) ?? {
  revision: 2,
  simulation: 6,
  files: readLabFiles(shipped, lab).files,
}

/** Rewords every comment, also in the patches, and moves and reformats the code. */
function reformat(name: string, text: string): string {
  const reworded = text.replaceAll('// ', '// Note: ').replaceAll("from 'orrery'", 'from "orrery";')
  return name.endsWith('.ts') ? `/* A new header. */\n\n${reworded}` : reworded
}

function openReformattedLab(isArchived: boolean) {
  const files = Object.entries(released.files).map(([name, text]) => {
    return [`patterns/${lab}/${name}`, reformat(name, text)]
  })
  const root = writeDataFolder(Object.fromEntries(files))
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  const patterns = path.join(root, 'patterns')
  const revisions = [...(isArchived ? [released] : []), archive.at(-1)!]
  mkdirSync(getResourcePath(patterns, 'archives'), { recursive: true })
  writeFileSync(getLabArchivePath(patterns, lab), encodeLabArchive(revisions))
  cpSync(getResourcePath(shipped, 'glossary.md'), getResourcePath(patterns, 'glossary.md'))
  return openDataFolder(samples.stored, patterns)
}

test.each([
  ['in the same revision', false, 2],
  ['in a new revision', true, 3],
])(
  'edits, answers, solved marks, approvals, and replays remain %s',
  async (_, isArchived, revision) => {
    const { call, repeatReplay, notices } = openReformattedLab(isArchived)
    const opened = await call('openLab', { lab })
    expect(opened).toMatchObject({
      revisions: { revision, archived: false },
      edits: samples.listFiles('workspace/retry@2'),
      summary: { solved: [exercise] },
      needsConsent: false,
    })
    expect(opened.solvedElsewhere).toEqual({})
    expect(opened.exerciseCode?.find((code) => code.exercise === exercise)?.edits).toEqual(
      samples.listFiles(`answers/retry@2/${exercise}`),
    )
    const { replay, result } = await repeatReplay(samples.read('exercise-answer.orrery'))
    expect(replay.lab).toBe(lab)
    expect(result).toMatchObject({ error: null, fingerprint: replay.fingerprint })
    expect(notices).toEqual([])
  },
)
