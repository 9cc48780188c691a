/** Decides from a lab process's reports, and their absence, whether its work has gone wrong. */

import type { Limits } from '../protocol/limits.ts'
import type { Report } from '../protocol/messages.ts'
import type { Doing, RunPosition } from '../protocol/run.ts'

/** What a process was asked to do. */
export type JobKind = 'run' | 'sweep' | 'judge' | 'describe'

/** Why work is taken away from a process. `silent`: its main thread answers no more. */
export type Verdict = 'hang' | 'silent' | 'memory' | 'limit' | 'start'

/** How often {@link Watch.tick} is meant to be called, in ms. */
export const tickMs = 100
/**
 * A process that says nothing for so long is stuck: its main thread evaluates no code of anybody's.
 * Only here real time counts, since nobody is left to tell the other.
 */
export const silenceMs = 30_000
/** The same once it was asked to stop. */
const deafMs = 2_000
/** Work that a job asked to stop may do without a sign that it goes on, and in all, ms. */
export const stopGraceMs = 300
const longestStopMs = 5_000
/** What a lab's databases and its compiled code may take before a run's own code begins, MB. */
export const loadingMb = 600
/** A process that has not said `ready` by then will not: ms of work. */
export const startMs = 60_000
/** Reading a lab's own files is a matter of milliseconds; allowed, in ms of work. */
export const describeMs = 5_000
/** A wait without any work counts this share of its time. */
const idleShare = 1 / 8
/** A tick that comes later counts as if it had been in time: the computer slept, or we did. */
const longestTickMs = 250

/**
 * Follows one job. What counts against it is work: the processor time of its process, all threads
 * together and at most what really passed. The simulation and its databases share one thread, and
 * while they stand still the others have next to nothing to do. So a busy or slow computer accuses
 * nobody; and a process that waits for what never comes, and uses no processor at all, is found out
 * too, only later.
 */
export class Watch {
  readonly #kind: JobKind
  readonly #limits: Limits
  #ready = false
  #totalMs = 0
  #silentMs = 0
  /** Real time that is not counted yet: the next heartbeat tells how much of it was work. */
  #openMs = 0
  /** Processor time as last told, and what came since time was last counted; null: not told. */
  #cpuMs = 0
  #usedMs: number | null = 0
  #isHeard = false
  #mark = ''
  /** Work there had been when it was asked to end; null until then. */
  #stoppedAtMs: number | null = null
  /** Work since the last sign that the job goes on, ms. */
  stillMs = 0
  /** What the present phase is at, where that is no service's code. */
  doing: Doing | null = null
  /** Where the work is, as last heard; stays when the process dies. */
  at: RunPosition | null = null
  /** Resident memory as last heard, MB. */
  memoryMb = 0
  /** Held before the work; once its own code runs, what the process was first heard to hold. */
  #baseMb: number | null = null
  #memoryOf: 'loading' | 'first' | 'running' = 'loading'

  constructor(kind: JobKind, limits: Limits) {
    this.#kind = kind
    this.#limits = limits
  }

  /** The command went out; before that only the start is watched. */
  started(): void {
    this.#ready = true
    this.#totalMs = 0
    this.#silentMs = 0
    this.#openMs = 0
    this.stillMs = 0
  }

  /** Takes note of a report; answers a verdict if the report itself calls for one. */
  heard(report: Report): Verdict | null {
    this.#silentMs = 0
    switch (report.type) {
      case 'alive':
        this.#isHeard = true
        this.#usedMs =
          report.cpuMs === undefined ? null : (this.#usedMs ?? 0) + report.cpuMs - this.#cpuMs
        this.#cpuMs = report.cpuMs ?? 0
        this.memoryMb = report.memoryMb
        if (report.at !== null) this.#moved(report.at)
        return this.#isTooMuch(report.memoryMb) ? 'memory' : null
      case 'progress':
        this.stillMs = 0
        this.doing = report.doing ?? null
        if (report.phase === 'running') this.#loaded()
        return null
      case 'sweep-progress':
        this.stillMs = 0
        this.#loaded()
        return null
      default:
        return null
    }
  }

  /** Lets `elapsedMs` of real time pass. */
  tick(elapsedMs: number): Verdict | null {
    const countedMs = Math.min(elapsedMs, longestTickMs)
    this.#openMs += countedMs
    this.#silentMs += countedMs
    if (this.#isHeard) return this.#count()
    if (!this.#ready) return this.#silentMs >= startMs ? 'start' : null
    return this.#silentMs >= (this.#stoppedAtMs === null ? silenceMs : deafMs) ? 'silent' : null
  }

  /** Counts the time since the last heartbeat but one by what the process has worked in it. */
  #count(): Verdict | null {
    const openMs = this.#openMs
    const workedMs = Math.max(Math.min(openMs, this.#usedMs ?? openMs), openMs * idleShare)
    this.#openMs = 0
    this.#usedMs = 0
    this.#isHeard = false
    this.#totalMs += workedMs
    this.stillMs += workedMs
    return this.#verdict()
  }

  #verdict(): Verdict | null {
    if (!this.#ready) return this.#totalMs >= startMs ? 'start' : null
    if (this.#stoppedAtMs !== null) {
      const isDeaf = this.stillMs >= stopGraceMs
      return isDeaf || this.#totalMs - this.#stoppedAtMs >= longestStopMs ? 'hang' : null
    }
    if (this.#kind === 'describe') return this.#totalMs >= describeMs ? 'hang' : null
    if (this.stillMs >= this.#limits.stillMs) return 'hang'
    return this.#kind === 'run' && this.#totalMs >= this.#limits.cpuMs ? 'limit' : null
  }

  /** The work was asked to end: it may take a moment, or go on with what it has for a little. */
  stopped(): void {
    this.#stoppedAtMs = this.#totalMs
  }

  /** From here on memory is the run's own: over what the next heartbeat says. */
  #loaded(): void {
    if (this.#memoryOf === 'loading') this.#memoryOf = 'first'
  }

  #isTooMuch(memoryMb: number): boolean {
    this.#baseMb ??= memoryMb
    if (this.#memoryOf === 'first') {
      // Whatever was allocated until it was heard is not let through without end.
      this.#baseMb = Math.min(memoryMb, this.#baseMb + loadingMb)
      this.#memoryOf = 'running'
    }
    const allowedMb = this.#limits.memoryMb + (this.#memoryOf === 'loading' ? loadingMb : 0)
    return memoryMb - this.#baseMb > allowedMb
  }

  #moved(at: RunPosition): void {
    const mark = `${at.run} ${at.events} ${at.virtualMs}`
    if (mark !== this.#mark) this.stillMs = 0
    this.#mark = mark
    this.at = at
  }
}
