/** Passes the warm lab processes of one backend to the next one, inside the app's main process. */
import { setTimeout } from 'node:timers/promises'

/**
 * @import { LabProcessCommand, LabProcessReport }
 *   from '../../app/model/protocol/lab-process-messages.ts'
 * @import { LabProcess, LabProcessExit }
 *   from '../../app/simulation/supervisor/lab-process-interface.ts'
 */

/** A larger process would soon be replaced, at a moment that depends on the earlier tests. */
const maxMemoryMb = 600
/** A process whose job takes longer to stop is killed. */
const stopTimeoutMs = 3_000

/**
 * Adds `offset` to each ID of a run in a message.
 * @template {object} Message
 * @param {Message} message
 * @param {number} offset
 * @returns {Message}
 */
function shiftRunIds(message, offset) {
  const { run, of, at } = /** @type {{ run?: number, of?: number, at?: object }} */ (message)
  return {
    ...message,
    ...(typeof run === 'number' && { run: run + offset }),
    ...(typeof of === 'number' && { of: of + offset }),
    ...(at && typeof at === 'object' && { at: shiftRunIds(at, offset) }),
  }
}

class PooledProcess {
  /** @type {LabProcess} */
  #process
  /** @type {{ onReport?(report: LabProcessReport): void, onExit?(exit: LabProcessExit): void }} */
  #listeners = {}
  /** @type {Set<number>} */
  #openRuns = new Set()
  #lastRun = 0
  /** Each supervisor numbers its runs from 1, but a process remembers the earlier ones. */
  #offset = 0
  #isReady = false
  #memoryMb = 0
  hasEnded = false
  jobCount = 0

  /** @param {LabProcess} process */
  constructor(process) {
    this.#process = process
    process.onReport((report) => {
      if (report.type === 'ready') this.#isReady = true
      if (report.type === 'alive') this.#memoryMb = report.memoryMb
      if ('run' in report && /^(done|sweep-done|task-done|described|answered)$/.test(report.type))
        this.#openRuns.delete(report.run)
      this.#listeners.onReport?.(shiftRunIds(report, -this.#offset))
    })
    process.onExit((exit) => {
      this.hasEnded = true
      this.#listeners.onExit?.(exit)
    })
  }

  /**
   * Returns a handle that behaves like that of a new process.
   * @returns {LabProcess}
   */
  lend() {
    const listeners = this.#listeners
    this.#offset = this.#lastRun
    if (this.#isReady) setImmediate(() => listeners.onReport?.({ type: 'ready' }))
    // A handle has no effect after the process has been taken back.
    return {
      send: (command) => listeners === this.#listeners && this.#send(command),
      kill: () => listeners === this.#listeners && this.#kill(),
      onReport: (onReport) => Object.assign(listeners, { onReport }),
      onExit: (onExit) => Object.assign(listeners, { onExit }),
    }
  }

  /** Disconnects the supervisor. Resolves when the process is idle or has been killed. */
  async takeBack() {
    this.#listeners = {}
    for (const run of this.#openRuns) this.#process.send({ type: 'stop', run })
    const endMs = performance.now() + stopTimeoutMs
    while (this.#openRuns.size > 0 && performance.now() < endMs) await setTimeout(20)
    if (this.#openRuns.size > 0 || this.#memoryMb > maxMemoryMb) this.#kill()
  }

  /** @param {LabProcessCommand} command */
  #send(command) {
    const shifted = shiftRunIds(command, this.#offset)
    if (shifted.type !== 'stop' && shifted.type !== 'live') {
      this.#openRuns.add(shifted.run)
      this.#lastRun = Math.max(this.#lastRun, shifted.run)
      this.jobCount++
    }
    this.#process.send(shifted)
  }

  #kill() {
    this.hasEnded = true
    this.#process.kill()
  }
}

export class LabProcessPool {
  /** @type {() => LabProcess} */
  #fork
  /** @type {PooledProcess[]} */
  #idle = []
  /** @type {PooledProcess[]} */
  #lent = []

  /** @param {() => LabProcess} fork */
  constructor(fork) {
    this.#fork = fork
  }

  /** Returns the idle process that has had the most jobs, or a new one. */
  fork() {
    const usable = this.#idle.filter(({ hasEnded }) => !hasEnded)
    const [process = new PooledProcess(this.#fork()), ...others] = usable.toSorted(
      (a, b) => b.jobCount - a.jobCount,
    )
    this.#idle = others
    this.#lent.push(process)
    return process.lend()
  }

  /** Call this just before the supervisor closes, which would kill its processes. */
  async takeBackAll() {
    const processes = this.#lent.splice(0).filter(({ hasEnded }) => !hasEnded)
    await Promise.all(processes.map((process) => process.takeBack()))
    this.#idle.push(...processes)
  }
}
