/** Prints what a replay has recorded, without running it. */
import type { RecordedOutcome } from '../../../app/analysis/replay/recording.ts'
import type { Replay } from '../../../app/analysis/replay/replay-format.ts'
import { isCheckViolated } from '../../../app/model/protocol/run-types.ts'
import { TraceReader } from '../../../app/model/trace/reader.ts'
import { escapeControlCharacters } from './input-report.ts'
import { formatChecksSection } from './run-report.ts'
import { formatStorySection } from './story-report.ts'
import { groupDigits } from './table.ts'
import type { Terminal } from './terminal.ts'

/** Returns no lines if the file has no verdicts. `trace` is null if it has no events. */
export function formatRecording(
  terminal: Terminal,
  replay: Replay,
  trace: TraceReader | null,
): string[] {
  if (replay.outcome === undefined) return []
  const { checks, error, histories } = escapeTexts(replay.outcome)
  const failed = checks.find(isCheckViolated)
  const history = Object.entries(histories).find(([id]) => id === failed?.id)?.[1]
  const version = replay.appVersion === undefined ? '' : ` by Orrery ${replay.appVersion}`
  return [
    '',
    terminal.style('bold', `The original run, as recorded${version}`),
    `  ${groupDigits(replay.events)} events`,
    ...(error === null ? [] : [terminal.style('red', `  ${error.message}`)]),
    ...formatChecksSection(terminal, trace ?? new TraceReader(), { result: { checks } }),
    ...(history === undefined ? [] : formatStorySection(terminal, history)),
    '',
  ]
}

/** The file is untrusted, so its texts must not control the terminal. */
function escapeTexts(outcome: RecordedOutcome): RecordedOutcome {
  const escapeValue = (value: unknown): unknown => {
    if (typeof value === 'string') return value.split('\n').map(escapeControlCharacters).join('\n')
    if (Array.isArray(value)) return value.map(escapeValue)
    if (typeof value !== 'object' || value === null) return value
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, escapeValue(item)]))
  }
  return escapeValue(outcome) as RecordedOutcome
}
