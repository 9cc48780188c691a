/** Detects a failing job from the reports of its lab process, or from their absence. */

import type { LabProcessReport } from '../../model/protocol/lab-process-messages.ts'
import type { RunLimits } from '../../model/protocol/run-limits.ts'
import type { RunActivity, RunPosition } from '../../model/protocol/run-types.ts'

export type LabProcessJobKind = 'run' | 'sweep' | 'task' | 'describe'

/**
 * The reason why a job is ended. `silent` means that the main thread has stopped sending
 * heartbeats.
 */
export type WatchdogVerdict = 'hang' | 'silent' | 'memory' | 'limit' | 'start'

/** The interval at which {@link JobWatchdog.tick} should be called. */
export const watchdogTickMs = 100
/**
 * A process that sends nothing for this long is stuck, because its main thread runs no lab code.
 * This timeout uses wall-clock time, because a stuck process cannot report its CPU time.
 */
const heartbeatTimeoutMs = 30_000
/** The heartbeat timeout after a stop request. */
const stoppingHeartbeatTimeoutMs = 2_000
/** The CPU time that a stopping job may use without progress. `maxStopMs` limits its total. */
const stopGraceMs = 300
const maxStopMs = 5_000
/** The memory that a lab's databases and compiled code may use before the service code starts. */
const loadingMemoryAllowanceMb = 600
/** The time within which a process must report `ready`. */
const processStartTimeoutMs = 60_000
/** The CPU time allowed for loading a lab's definition files, which normally takes milliseconds. */
const describeTimeoutMs = 5_000
/** An idle process is charged this fraction of the elapsed time. */
const idleShare = 1 / 8
/**
 * A late tick counts as at most this long, because the computer or this process may have been
 * suspended.
 */
const maxTickMs = 250

/**
 * Monitors one job. Its limits apply to the CPU time of all threads of the process, capped at the
 * elapsed time. The simulation and its databases share one thread, and the other threads are almost
 * idle while that thread is stalled. A process is charged at least {@link idleShare} of the
 * elapsed time, so that one that waits forever is also detected, but later.
 */
export class JobWatchdog {
  readonly #kind: LabProcessJobKind
  readonly #limits: RunLimits
  #ready = false
  #totalMs = 0
  #silentMs = 0
  /**
   * Elapsed time that has not been charged yet. The next heartbeat shows how much of it was CPU
   * time.
   */
  #unchargedMs = 0
  /**
   * The last reported CPU time. `#usedMs` is the part not charged yet, or null if the process
   * reports none.
   */
  #cpuMs = 0
  #usedMs: number | null = 0
  #hasNewHeartbeat = false
  #positionKey = ''
  /** The time charged when the job was asked to stop, or null until then. */
  #stoppedAtMs: number | null = null
  /** The time charged since the last sign of progress. */
  stalledMs = 0
  /** The part of the job's charged time in which the process did not use the CPU. */
  chargedWaitMs = 0
  /** The current activity, if it is not service code. */
  activity: RunActivity | null = null
  /** The last reported position, which remains available after the process exits. */
  at: RunPosition | null = null
  /**
   * The memory baseline. It is the usage before the job, and later the first usage reported after
   * service code starts.
   */
  #baseMb: number | null = null
  #memoryPhase: 'loading' | 'first' | 'running' = 'loading'

  constructor(kind: LabProcessJobKind, limits: RunLimits) {
    this.#kind = kind
    this.#limits = limits
  }

  /** Records that the command was sent. Until then, only process startup is monitored. */
  markStarted(): void {
    this.#ready = true
    this.#totalMs = 0
    this.#silentMs = 0
    this.#unchargedMs = 0
    this.stalledMs = 0
  }

  /** Records a report. Returns a verdict if the report itself shows a failure. */
  onReport(report: LabProcessReport): WatchdogVerdict | null {
    this.#silentMs = 0
    switch (report.type) {
      case 'alive':
        this.#hasNewHeartbeat = true
        this.#usedMs =
          report.cpuMs === undefined ? null : (this.#usedMs ?? 0) + report.cpuMs - this.#cpuMs
        this.#cpuMs = report.cpuMs ?? 0
        if (report.at !== null) this.#updatePosition(report.at)
        return this.#exceedsMemoryLimit(report.memoryMb) ? 'memory' : null
      case 'progress':
        this.stalledMs = 0
        this.activity = report.doing ?? null
        if (report.phase === 'running') this.#endLoading()
        return null
      case 'sweep-progress':
        this.stalledMs = 0
        this.#endLoading()
        return null
      default:
        return null
    }
  }

  /** Advances the watchdog by `elapsedMs` of wall-clock time. */
  tick(elapsedMs: number): WatchdogVerdict | null {
    const countedMs = Math.min(elapsedMs, maxTickMs)
    this.#unchargedMs += countedMs
    this.#silentMs += countedMs
    if (this.#hasNewHeartbeat) return this.#charge()
    if (!this.#ready) return this.#silentMs >= processStartTimeoutMs ? 'start' : null
    return this.#silentMs >=
      (this.#stoppedAtMs === null ? heartbeatTimeoutMs : stoppingHeartbeatTimeoutMs)
      ? 'silent'
      : null
  }

  /** Charges the uncounted elapsed time according to the CPU time that the process used in it. */
  #charge(): WatchdogVerdict | null {
    const unchargedMs = this.#unchargedMs
    const usedMs = Math.min(unchargedMs, this.#usedMs ?? unchargedMs)
    const workedMs = Math.max(usedMs, unchargedMs * idleShare)
    this.chargedWaitMs += workedMs - usedMs
    this.#unchargedMs = 0
    this.#usedMs = 0
    this.#hasNewHeartbeat = false
    this.#totalMs += workedMs
    this.stalledMs += workedMs
    return this.#verdict()
  }

  #verdict(): WatchdogVerdict | null {
    if (!this.#ready) return this.#totalMs >= processStartTimeoutMs ? 'start' : null
    if (this.#stoppedAtMs !== null) {
      const stoppingMs = this.#totalMs - this.#stoppedAtMs
      // A paused live run and a slow check have no events either, but they respond to the request.
      const isUnresponsive = Math.min(this.stalledMs, stoppingMs) >= stopGraceMs
      return isUnresponsive || stoppingMs >= maxStopMs ? 'hang' : null
    }
    if (this.#kind === 'describe') return this.#totalMs >= describeTimeoutMs ? 'hang' : null
    if (this.stalledMs >= this.#limits.stillMs) return 'hang'
    return this.#kind === 'run' && this.#totalMs >= this.#limits.cpuMs ? 'limit' : null
  }

  /** Whether the process is still compiling the code or preparing the databases. */
  get isLoading(): boolean {
    return this.#ready && this.#memoryPhase === 'loading'
  }

  /** Starts the grace period after a stop request. */
  markStopping(): void {
    this.#stoppedAtMs = this.#totalMs
  }

  /** Makes the next heartbeat the baseline for the run's own memory. */
  #endLoading(): void {
    if (this.#memoryPhase === 'loading') this.#memoryPhase = 'first'
  }

  #exceedsMemoryLimit(memoryMb: number): boolean {
    this.#baseMb ??= memoryMb
    if (this.#memoryPhase === 'first') {
      // The baseline is capped so that allocations before the first heartbeat cannot escape the
      // limit.
      this.#baseMb = Math.min(memoryMb, this.#baseMb + loadingMemoryAllowanceMb)
      this.#memoryPhase = 'running'
    }
    const allowedMb =
      this.#limits.memoryMb + (this.#memoryPhase === 'loading' ? loadingMemoryAllowanceMb : 0)
    return memoryMb - this.#baseMb > allowedMb
  }

  #updatePosition(at: RunPosition): void {
    const positionKey = `${at.run} ${at.events} ${at.virtualMs}`
    if (positionKey !== this.#positionKey) this.stalledMs = 0
    this.#positionKey = positionKey
    this.at = at
  }
}
