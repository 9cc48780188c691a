import { createReplay, type Replay } from '../../../app/analysis/replay/replay-format.ts'
import {
  addLab,
  recordFinishedRun,
  type SavedLab,
  type WrittenReplay,
  writeReplay,
} from '../../../app/analysis/replay/write-replay.ts'
import { parseNote } from '../../../app/model/lab/parse-note.ts'
import type { LabFiles, RunSpec } from '../../../app/model/protocol/run-types.ts'
import { version as appVersion } from '../../../package.json' with { type: 'json' }
import { repeatWithPlaceholders } from '../../live/redaction/repeat-with-placeholders.ts'
import { type FinishedRun, redactSettings } from '../../live/redaction/run-redactor.ts'
import { cliCommandPrefix } from '../program-name.ts'
import { type CliCommandContext, InvalidLabError } from '../resolve-run-arguments.ts'
import { quoteShellArg } from '../shell-quoting.ts'
import { formatReplayCommand } from './run-report.ts'
import { privateFileMode, writeFileFromChunks } from './write-file.ts'

export type FinishedCliRun = FinishedRun

export async function describeSavedLab(
  { supervisor }: CliCommandContext,
  lab: LabFiles,
): Promise<SavedLab> {
  const { lab: description, error } = await supervisor.describe(lab)
  if (description === null) throw new InvalidLabError(error!, lab)
  const note = parseNote(lab.files['note.md'] ?? '')
  const title = note.ok ? note.value.title : lab.id
  return { id: lab.id, title, description, kind: lab.folder === undefined ? 'shipped' : 'custom' }
}

/** Returns the replay file of a run, or the reason why there is none. */
export async function writeRunAsReplay(
  context: CliCommandContext,
  run: FinishedCliRun,
): Promise<WrittenReplay | string> {
  const { spec, trace, done } = await repeatWithPlaceholders(
    context.supervisor,
    redactSettings(run),
  )
  const created = createReplay(spec, { ...done.result, batches: done.batches })
  if (typeof created === 'string') return created
  const replay = addLab(created, spec, await describeSavedLab(context, spec.lab))
  return writeReplay({ ...replay, ...(await recordFinishedRun(spec, trace, done)), appVersion })
}

export function formatSavedReplay(
  file: string,
  { lab, liveRecording }: RunSpec,
  { replay, hasReplaced }: { readonly replay: Replay; readonly hasReplaced: boolean },
): string {
  const notes = [
    replay.rows.length > 0 ? 'events included' : 'events omitted because the trace is too large',
    ...(replay.files === undefined ? ['code omitted because the lab is too large'] : []),
    ...(hasReplaced ? ['replaced the existing file'] : []),
  ]
  const saved = `saved        ${file} (${notes.join('; ')})`
  // The statements of a program count as code, and the user has just run them.
  if (liveRecording?.program !== undefined)
    return `${saved}\nreplay       ${cliCommandPrefix} replay ${quoteShellArg(file)} --approve-code`
  if (lab.folder === undefined) return saved
  return `${saved}\nreplay       ${formatReplayCommand(file, lab)}`
}

/** Saves a run as a replay file, unless a sweep has found none. Returns a status message. */
export async function saveReplayFile(
  context: CliCommandContext,
  file: string,
  run: FinishedCliRun | undefined,
): Promise<string> {
  if (run === undefined) return `${file} was not written because no check failed.`
  const written = await writeRunAsReplay(context, run)
  if (typeof written === 'string') return `${file} was not written: ${written}`
  const hasReplaced = await writeFileFromChunks(file, [written.text], privateFileMode)
  return formatSavedReplay(file, run.spec, { replay: written.replay, hasReplaced })
}
