/**
 * The comparison that the window shows: the run of the panes (A) with another (B), which is a kept
 * run or is made now, of other code on the same schedule. The one home of what was chosen, of what
 * was found, and of the line that is looked at.
 */
import type { Params } from '../../app/contract/api.ts'
import { createStore, type Store } from '../create-store.ts'
import { type Frames, windowFrames } from '../current-run/frames.ts'
import { endedOf } from '../current-run/run-state.ts'
import { RunStore, runStore } from '../current-run/run-store.ts'
import { t } from '../i18n/translate.ts'
import { type KeptRuns, keptRuns } from '../run-history/finished-runs.ts'
import { measuredReason } from '../run-settings/threads-notice.ts'
import { client } from '../store/client.ts'
import { labStore } from '../store/lab.ts'
import { signatureOf } from '../store/settings.ts'
import { type Files, mine } from '../store/variant-files.ts'
import { type Comparable, comparing, type Found } from './compute-comparison.ts'

/** What the shown run is compared with. */
export type Choice =
  | { readonly kind: 'variant'; readonly variant: string }
  | { readonly kind: 'kept'; readonly id: number }

/** State of the comparison. */
export interface CompareState {
  readonly choice: Choice | null
  /** `waiting`: the shown run has not ended; `same`: B would be the shown run itself. */
  readonly phase: 'none' | 'waiting' | 'running' | 'aligning' | 'same' | 'failed' | 'done'
  readonly found: Found | null
  /** Why there is nothing to show. */
  readonly problem: string | null
  /** A line that was chosen, as long as the cursor stays at its row of A. */
  readonly chosen: { readonly line: number; readonly row: number } | null
}

/** Whom a comparison asks. */
export interface ComparisonPorts {
  /** The shown run. */
  readonly runs: RunStore
  /** Where B is made, if it has to be. */
  readonly other: RunStore
  readonly kept: KeptRuns
  readonly frames: Frames
  /** The reader's own files as they are now. */
  readonly edits: () => Files
}

/** Time a frame may spend on comparing, ms. */
const budgetMs = 6

const nothing = { found: null, problem: null, chosen: null } as const

/** Keeps what is compared up to date with what is shown and chosen. */
export class Comparison {
  readonly store: Store<CompareState> = createStore<CompareState>({
    choice: null,
    phase: 'none',
    ...nothing,
  })
  readonly #ports: ComparisonPorts
  /** What was last looked at: the same is not compared again. */
  #a: unknown = null
  #choice: Choice | null = null
  #wanted: Params<'startRun'> | null = null
  #work: Generator<undefined, Found> | null = null

  constructor(ports: ComparisonPorts) {
    this.#ports = ports
  }

  get state(): CompareState {
    return this.store.get()
  }

  /** Follows the shown run, until the returned function is called. */
  follow(): () => void {
    const { runs, other } = this.#ports
    const stops = [runs.subscribe(() => this.#look()), other.subscribe(() => this.#lookAtOther())]
    this.#look()
    this.#lookAtOther()
    return () => {
      for (const stop of stops) stop()
    }
  }

  /** Compares with another run; null ends the comparison. */
  choose(choice: Choice | null): void {
    this.store.set({ choice })
    this.#look()
  }

  #look(): void {
    const { choice } = this.state
    const a = this.#shown()?.result ?? null
    if (a === this.#a && choice === this.#choice) return
    this.#a = a
    this.#choice = choice
    this.#stop()
    if (choice === null) this.store.set({ phase: 'none', ...nothing })
    else this.#begin(choice)
  }

  #stop(): void {
    this.#work = null
    if (this.#wanted === null) return
    this.#wanted = null
    void this.#ports.other.stop()
  }

  #begin(choice: Choice): void {
    const a = this.#shown()
    if (a === null) {
      this.store.set({ phase: 'waiting', ...nothing })
      return
    }
    if (a.result.host === 'threads') {
      this.store.set({ phase: 'failed', ...nothing, problem: measuredReason() })
      return
    }
    const { kept } = this.#ports
    const wanted = choice.kind === 'variant' ? this.#specOf(a, choice.variant) : null
    const b = wanted === null ? kept.get((choice as { id: number }).id) : this.#madeOf(wanted)
    if (wanted !== null && signatureOf(wanted) === signatureOf(a.spec)) {
      // The shown run became what it was compared with.
      this.store.set({ phase: 'same', ...nothing })
    } else if (b?.result.host === 'threads') {
      this.store.set({ phase: 'failed', ...nothing, problem: measuredReason() })
    } else if (b !== undefined) this.#compare(a, b)
    else if (wanted === null) this.store.set({ choice: null, phase: 'none', ...nothing })
    else this.#make(wanted)
  }

  #specOf({ spec }: Comparable, variant: string): Params<'startRun'> {
    return withVariant(spec, variant, this.#ports.edits())
  }

  /** A kept run of that code and schedule. */
  #madeOf(wanted: Params<'startRun'>): Comparable | undefined {
    const signature = signatureOf(wanted)
    return this.#ports.kept.state.runs.find(
      ({ spec }) => signatureOf(spec) === signature && spec.exercise === wanted.exercise,
    )
  }

  #make(wanted: Params<'startRun'>): void {
    this.#wanted = wanted
    this.store.set({ phase: 'running', ...nothing })
    void this.#ports.other.start(wanted)
  }

  #shown(): Comparable | null {
    const { state } = this.#ports.runs
    const { phase, spec, result } = state
    // While a run begins, the one before it is still in sight, and is no answer to its settings.
    const hasEnded = phase === 'done' || phase === 'failed'
    return hasEnded && spec && result ? { ...endedOf(state), spec, result } : null
  }

  #lookAtOther(): void {
    const { other, kept } = this.#ports
    const { phase, spec, problem, result } = other.state
    if (this.#wanted === null || spec !== this.#wanted) return
    if (phase !== 'done' && phase !== 'failed') return
    this.#wanted = null
    const a = this.#shown()
    const b = kept.add(other.state)
    if (a === null || b === null || b.readings.trace.count === 0) {
      const sentence = problem?.message ?? result?.error?.message ?? t('compare.theOtherRunDid')
      this.store.set({ phase: 'failed', ...nothing, problem: sentence })
    } else this.#compare(a, b)
  }

  #compare(a: Comparable, b: Comparable): void {
    const work = comparing(a, b)
    this.#work = work
    this.store.set({ phase: 'aligning', ...nothing })
    const frame = (nowMs: number) => {
      // Another comparison has taken its place.
      if (this.#work !== work) return
      const { frames } = this.#ports
      for (;;) {
        const step = work.next()
        if (step.done) {
          this.store.set({ phase: 'done', found: step.value })
          return
        }
        if (frames.nowMs() - nowMs > budgetMs) break
      }
      frames.next(frame)
    }
    this.#ports.frames.next(frame)
  }

  // ---- lines -----------------------------------------------------------------------------

  /** The line that is looked at: the chosen one, else that of the cursor; −1 before the first. */
  lineAt(cursorRow: number): number {
    const { found, chosen } = this.state
    if (found === null) return -1
    if (chosen !== null && chosen.row === cursorRow) return chosen.line
    return cursorRow === 0 ? -1 : found.alignment.lineOfA(cursorRow)
  }

  /** Looks at a line; the shared clock goes to where A is then. */
  go(line: number): void {
    const { found } = this.state
    const { runs } = this.#ports
    if (found === null || line < 0) return
    const row = found.alignment.rowAUpTo(line)
    runs.pause()
    runs.seek(row)
    this.store.set({ chosen: { line, row } })
  }

  /** To the first event in which the runs part. */
  goToParting(): void {
    const { found } = this.state
    if (found === null || found.divergence === null) return
    const { row } = found.divergence
    const { alignment, a, b } = found
    const lines = [
      ...(row <= a.readings.trace.count ? [alignment.lineOfA(row)] : []),
      ...(row <= b.readings.trace.count ? [alignment.lineOfB(row)] : []),
    ]
    this.go(Math.min(...lines))
  }

  /** To the next line that differs, or the last one before. */
  goToDifference(direction: 1 | -1): void {
    const { found } = this.state
    if (found === null) return
    const line = this.lineAt(this.#ports.runs.state.cursorRow)
    const { alignment } = found
    this.go(direction === 1 ? alignment.nextParting(line) : alignment.partingBefore(line))
  }
}

/** The same schedule with other code. */
export function withVariant(
  spec: Params<'startRun'>,
  variant: string,
  edits: Files,
): Params<'startRun'> {
  const { code: _, base: __, ...schedule } = spec
  return variant === mine ? { ...schedule, variant, code: { ...edits } } : { ...schedule, variant }
}

/** The window's comparison. */
export const comparison = new Comparison({
  runs: runStore,
  other: new RunStore({ client, frames: windowFrames }),
  kept: keptRuns,
  frames: windowFrames,
  edits: () => labStore.get().edits,
})
