/** `replay`: a run that somebody kept, made again here: the same, or where it is another. */
import { readFileSync, statSync } from 'node:fs'
import { textOfFile } from '../../../app/formats/decode-text.ts'
import { toJson } from '../../../app/formats/json.ts'
import type { RunResult } from '../../../app/protocol/run.ts'
import { readReplay } from '../../../app/replay/parse-replay.ts'
import { labHasChanged, type Replay, replayCharacters, specOf } from '../../../app/replay/replay.ts'
import { unpackedRows } from '../../../app/replay/rows-codec.ts'
import { type Verdict, verdictOf, verdictText } from '../../../app/replay/verdict.ts'
import { reasonOf } from '../../../app/replay/version-changes.ts'
import type { TraceReader } from '../../../app/trace/reader.ts'
import { laneWidthOf, rowText } from '../../../app/trace/text/format-trace.ts'
import { UsageError } from '../args/parse.ts'
import type { Request } from '../args/request.ts'
import { problemLine, titleLine } from '../output/run-report.ts'
import { grouped } from '../output/table.ts'
import type { Terminal } from '../output/terminal.ts'
import { type Bench, findLab } from '../resolve-run.ts'
import { follow } from './run.ts'

/** Rows shown before the divergence, and of each side from it on. */
const before = 4
const after = 4

interface Replayed {
  readonly file: string
  readonly replay: Replay
  readonly expected: TraceReader | null
  readonly trace: TraceReader
  readonly result: RunResult
  readonly verdict: Verdict
  readonly labChanged: boolean
  /** What the simulation has learnt since, if that is why the runs part. */
  readonly reason: string | null
}

/** Runs it, prints, and answers the exit code: 0 for the same run, 1 for another or none. */
export async function replay(
  bench: Bench,
  { file, json }: Extract<Request, { command: 'replay' }>,
): Promise<number> {
  const { terminal } = bench
  const kept = readReplayFile(file)
  const lab = findLab(bench.folder, kept.lab)
  const spec = told(file, specOf(kept, lab))
  const expected = told(file, await unpackedRows(kept.rows))
  tellAboutCode(terminal, file, kept)
  if (!json) await terminal.print(titleLine(terminal, lab.id, spec))
  const { trace, done } = await follow(bench, spec, true)
  const { result, batches = [] } = done
  if (result.fingerprint === '') {
    terminal.tell(terminal.style('red', result.error ? problemLine(result.error) : 'It broke off.'))
    return 1
  }
  const verdict = verdictOf(kept, expected, { ...result, batches, trace })
  const labChanged = labHasChanged(kept, lab)
  const reason = reasonOf(kept, expected, verdict)
  const replayed = { file, replay: kept, expected, trace, result, verdict, labChanged, reason }
  await terminal.print(...(json ? [toJson(asJson(replayed))] : lines(terminal, replayed)))
  return verdict.kind === 'identical' ? 0 : 1
}

/** Prints a notice on stderr if a replay contains code. Naming the file is consent to run it. */
export function tellAboutCode(terminal: Terminal, file: string, { code }: Replay): void {
  const names = Object.keys(code)
  if (names.length === 0) return
  const notice =
    `Notice: ${file} contains code (${names.join(', ')}), and this command runs it. ` +
    'The code can do anything that your own programs can do.'
  terminal.tell(terminal.style('yellow', notice))
}

/** A value; throws the sentence that is there instead as a {@link UsageError}. */
export function told<T>(file: string, value: T | string): T {
  if (typeof value === 'string') throw new UsageError(`${file}: ${value}`)
  return value
}

/** What a replay file says. Throws a {@link UsageError} for one that can't be read. */
export function readReplayFile(file: string): Replay {
  let text: string
  try {
    // A character takes up to four bytes; whatever is longer need not be read to be refused.
    if (statSync(file).size > 4 * replayCharacters) throw new Error('it is too long for a replay')
    text = textOfFile(readFileSync(file)) ?? ''
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    if (code === 'ENOENT') throw new UsageError(`There is no file ${file}.`)
    if (code === 'EISDIR') throw new UsageError(`${file} is a folder; replay takes a file.`)
    throw new UsageError(`${file} can't be read: ${message}.`)
  }
  return told(file, readReplay(text))
}

function lines(terminal: Terminal, replayed: Replayed): string[] {
  const { verdict, result, replay, labChanged, reason } = replayed
  const text = verdictText(verdict, grouped)
  const changed = terminal.style(
    'yellow',
    `The lab ${replay.lab} is not the one this was made with: its files have changed since.`,
  )
  if (verdict.kind === 'identical') {
    return [
      terminal.style('green', `✓ ${text}`),
      ...(labChanged ? [changed] : []),
      `fingerprint  ${result.fingerprint}`,
    ]
  }
  const fields = verdict.fields.length > 0 ? `: ${verdict.fields.join(', ')}` : ''
  return [
    terminal.style('red', `✗ ${text}${fields}`),
    ...(reason === null ? [] : [reason]),
    ...(labChanged ? [changed] : []),
    ...sides(terminal, replayed, verdict),
    '',
    `expected     ${replay.fingerprint}, ${grouped(replay.events)} events`,
    `here         ${result.fingerprint}, ${grouped(result.events)} events`,
  ]
}

/** What both have in common right before, then each side: − as it was, + as it is here. */
function sides(
  terminal: Terminal,
  { expected, trace }: Replayed,
  { event, until }: Extract<Verdict, { kind: 'diverged' }>,
): string[] {
  if (event !== until || expected === null) {
    return [
      terminal.style(
        'dim',
        'The file does not tell which it is, so that this side alone can be shown:',
      ),
      ...rows(trace, event, event + after - 1, 8).map((line) => `  ${line}`),
    ]
  }
  const width = Math.max(laneWidthOf(expected), laneWidthOf(trace))
  const side = (mark: '−' | '+', of: TraceReader) => {
    const shown = rows(of, event, event + after - 1, width)
    const texts = shown.length > 0 ? shown : ['the run had ended']
    return texts.map((line, i) => {
      const text = `${mark} ${line}`
      return i > 0
        ? terminal.style('dim', text)
        : terminal.style(mark === '−' ? 'red' : 'green', text)
    })
  }
  return [
    '',
    terminal.style('bold', 'What happened: − as it was kept, + as it is here'),
    ...rows(trace, event - before, event - 1, width).map((line) => `  ${line}`),
    ...side('−', expected),
    ...side('+', trace),
  ]
}

/** Rows as numbered lines, as far as there are such. */
function rows(trace: TraceReader, from: number, to: number, width: number): string[] {
  const found: string[] = []
  for (let row = Math.max(1, from); row <= Math.min(to, trace.count); row++) {
    found.push(`${grouped(row).padStart(9)} ${rowText(trace, row, width)}`)
  }
  return found
}

function asJson(replayed: Replayed) {
  const { file, replay, expected, trace, result, verdict, labChanged, reason } = replayed
  const { lab, variant, scenario, seed, fingerprint, events } = replay
  const at = verdict.kind === 'diverged' ? verdict : null
  const line = (of: TraceReader | null) =>
    of === null || at === null || at.event !== at.until || at.event > of.count
      ? null
      : rowText(of, at.event, 0).trim()
  return {
    ...{ file, lab, variant, scenario, seed, labChanged },
    verdict: verdict.kind,
    event: at?.event ?? null,
    until: at?.until ?? null,
    fields: at?.fields ?? [],
    reason,
    expected: { fingerprint, events, row: line(expected) },
    actual: { fingerprint: result.fingerprint, events: result.events, row: line(trace) },
  }
}
