/** Advances a simulation at the speed of a clock, and gives each input its time. */
import type {
  LiveCommand,
  LiveReport,
  UntimedInput,
} from '../../../app/model/protocol/live-types.ts'
import type { LiveInput } from '../../../app/model/sdk/orrery.d.ts'
import type { LiveInputs } from '../../../app/simulation/session/live/live-inputs.ts'
import type { RunSession } from '../../../app/simulation/session/run-session.ts'
import type { SimulationRunner } from '../simulation-runner.ts'
import type { LiveClock } from './live-clock.ts'

const sliceMs = 10
const maxSleepMs = 100
const reportIntervalUs = 500_000

export interface RealTimePorts {
  report(fields: Omit<LiveReport, 'type' | 'run'>): void
  reportProgress(nowUs: number): void
}

/** What differs between a run that a person drives and one with an outside program. */
export interface Pacing {
  /** Is reported as soon as the run accepts commands. */
  readonly ready: NonNullable<LiveReport['ready']>
  onCommand(command: LiveCommand): void
  /** Called before each wait. It can adjust the clock, and returns a further delay in ms. */
  beforeWait(nowUs: number): number
  /** Called after each slice, with the time by which the slice ended later than planned. */
  isOver(lagMs: number): boolean
}

export class RealTimeLoop {
  readonly #runner: SimulationRunner
  readonly #session: RunSession
  readonly #live: LiveInputs
  readonly #clock: LiveClock
  readonly #ports: RealTimePorts
  readonly #inputs: LiveInput[] = []
  #reportedUs = 0

  constructor(
    runner: SimulationRunner,
    session: RunSession,
    clock: LiveClock,
    ports: RealTimePorts,
  ) {
    this.#runner = runner
    this.#session = session
    this.#live = session.live!
    this.#clock = clock
    this.#ports = ports
    this.#live.collectOutput()
  }

  readClock(): number {
    return this.#clock.read(performance.now(), this.#live.nextUs)
  }

  add(untimed: UntimedInput, client?: number): void {
    const input = { ...untimed, atMs: this.readClock() / 1000 }
    this.#inputs.push(input)
    this.#live.add(JSON.stringify(input), client)
  }

  report(atUs: number, fields?: Pick<LiveReport, 'ready' | 'limit' | 'timing'>): void {
    const output = this.#live.takeOutput()
    const hasNews = [this.#inputs, ...Object.values(output)].some(({ length }) => length > 0)
    if (!hasNews && !fields && atUs < this.#reportedUs + reportIntervalUs) return
    this.#reportedUs = atUs
    const times = { atMs: atUs / 1000, sentAtMs: Date.now() }
    this.#ports.report({ ...times, inputs: this.#inputs.splice(0), ...output, ...fields })
  }

  /** A slice ends at a response, so that the client does not wait for unrelated events. */
  #runSlice(drain: () => void): void {
    const { sim } = this.#session
    const live = this.#live
    const untilMs = performance.now() + sliceMs
    while (
      !sim.finished &&
      !this.#clock.isPaused &&
      !live.hasMessages &&
      live.nextUs <= this.readClock() &&
      performance.now() < untilMs
    )
      if (sim.step()) drain()
    const finishedUs = Math.min(this.readClock(), live.nextUs - 1)
    this.report(finishedUs)
    this.#ports.reportProgress(Math.max(finishedUs, sim.now))
    this.#runner.realm.api.leaveLabCode()
  }

  async run(pacing: Pacing): Promise<void> {
    const runner = this.#runner
    const clock = this.#clock
    const drain = await runner.drain()
    runner.current = this.#session
    await new Promise<void>((resolve) => {
      let cancelSlice = (): void => {}
      let dueMs = Number.POSITIVE_INFINITY
      // Microtasks can be drained only from a task, so the slices are callbacks instead of a loop.
      const schedule = (): void => {
        cancelSlice()
        const delayMs = pacing.beforeWait(this.readClock())
        const aheadMs = (this.#live.nextUs - this.readClock()) / 1000
        const waitMs = clock.isPaused ? maxSleepMs : aheadMs / clock.rate
        const sleepMs = waitMs <= 0 ? 0 : Math.min(maxSleepMs, Math.ceil(waitMs)) + delayMs
        dueMs = Math.min(dueMs, performance.now() + sleepMs)
        if (sleepMs === 0) cancelSlice = clearImmediate.bind(null, setImmediate(onDue))
        else cancelSlice = clearTimeout.bind(null, setTimeout(onDue, sleepMs))
      }
      const onDue = (): void => {
        this.#runSlice(drain)
        const lagMs = performance.now() - dueMs
        dueMs = Number.POSITIVE_INFINITY
        if (this.#session.sim.finished || runner.stopping || pacing.isOver(lagMs)) resolve()
        else schedule()
      }
      runner.onLiveCommand = (command) => {
        const wasPaused = clock.isPaused
        this.readClock()
        pacing.onCommand(command)
        if (!wasPaused) schedule()
      }
      this.report(this.readClock(), { ready: pacing.ready })
      schedule()
    })
    runner.onLiveCommand = null
  }
}
