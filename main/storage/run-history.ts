/** `history.jsonl`: the runs that the reader made, each as what makes it again. */
import path from 'node:path'
import { fail } from '../../app/contract/errors.ts'
import { isPastEntry, type PastEntry, type PastRun } from '../../app/contract/history.ts'
import { type Replay, writeReplay } from '../../app/replay/replay.ts'
import { Writer } from './atomic-writer.ts'
import type { Say } from './json-file.ts'
import { Lines } from './jsonl-file.ts'

/** Beyond this the oldest go: a year of study, or a month with much code of one's own. */
const most = { entries: 1_000, characters: 2_000_000 }

/** What is told of a run besides what makes it. */
export type Told = Pick<PastRun, 'title' | 'verdict' | 'failed'>

/** The runs of all days. */
export class History {
  readonly #lines: Lines<PastEntry>

  constructor(folder: string, writer = new Writer(), say?: Say) {
    const entry = { called: 'The runs of other days', isValid: isPastEntry }
    this.#lines = new Lines(path.join(folder, 'history.jsonl'), entry, writer, say)
  }

  /** Keeps a run; the same one made before is forgotten. */
  keep(replay: Replay, told: Told): Promise<void> {
    // What a run is compared by on its way is larger than all that makes it.
    const run = JSON.parse(writeReplay({ ...replay, rows: [], batches: [] }))
    const at = new Date().toISOString()
    const made = JSON.stringify(run)
    return this.#lines.addLast(
      { at, ...told, run },
      (one) => one.at === at || JSON.stringify(one.run) === made,
      most,
    )
  }

  /** Of one lab or of all, the last first. */
  list(lab?: string, atMost = Number.POSITIVE_INFINITY): PastRun[] {
    const entries = this.#lines.all().filter(({ run }) => lab === undefined || run.lab === lab)
    return entries
      .reverse()
      .slice(0, atMost)
      .map(({ run, ...entry }) => ({
        ...entry,
        lab: run.lab,
        variant: String(run.variant ?? ''),
        edited: run.code !== undefined,
        fingerprint: String(run.fingerprint),
      }))
  }

  /** The run of that time as a replay file's text. Throws `not-found`. */
  text(at: string): string {
    const entry = this.#lines.all().find((one) => one.at === at)
    if (entry === undefined) throw fail('not-found', 'This run is no longer in the history.')
    return JSON.stringify(entry.run)
  }

  /** Resolves when everything is on the disk that can be. */
  flush(): Promise<void> {
    return this.#lines.flush()
  }

  /** The same before it returns. */
  flushNow(): void {
    this.#lines.flushNow()
  }
}
