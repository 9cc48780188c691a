/** Drives a hub by the clock on the wall, and watches the threads around it. */
import type { Hub } from '../../app/threads/coordinator.ts'
import type { SharedTrace } from '../../app/threads/trace-memory.ts'
import type { Host } from '../simulation/simulation-runner.ts'
import type { Park } from './thread-manager.ts'

/** Messages are heard at least this often, ms. */
const sliceMs = 10
/** Progress is told, and threads are looked after, this often, ms. */
const beatMs = 50
/** Beats that messages of the last turns are waited for. */
const settleBeats = 200

/** The loop of one run. */
export class Driver {
  readonly #host: Host
  readonly #turnMs: number
  #go: () => void = () => {}
  #isQueued = false
  #timer: NodeJS.Timeout | undefined

  /** One turn of a thread's code, or one statement, may take `turnMs` of work. */
  constructor(host: Host, turnMs: number) {
    this.#host = host
    this.#turnMs = turnMs
  }

  /** Something may be due. */
  soon(): void {
    if (this.#isQueued) return
    this.#isQueued = true
    setImmediate(() => {
      this.#isQueued = false
      this.#go()
    })
  }

  /** Resolves when the run has ended, by itself or not. */
  drive(hub: Hub, park: Park, trace: SharedTrace, beat: () => void): Promise<void> {
    return new Promise((resolve, reject) => {
      const watch = new TurnWatch(hub, park, trace, this.#turnMs)
      const beats = setInterval(() => {
        beat()
        watch.look()
        this.soon()
      }, beatMs)
      const end = () => {
        clearInterval(beats)
        clearTimeout(this.#timer)
        this.#go = () => {}
        resolve(watch.settle(() => this.#host.stopping))
      }
      this.#go = () => {
        clearTimeout(this.#timer)
        try {
          const dueUs = hub.pump(sliceMs)
          hub.flush()
          hub.tick()
          if (hub.finished || this.#host.stopping) return end()
          if (dueUs === 0) this.soon()
          else if (dueUs < 1e6 * 1e3)
            this.#timer = setTimeout(() => this.soon(), Math.ceil(dueUs / 1000))
        } catch (error) {
          clearInterval(beats)
          reject(error)
        }
      }
      this.soon()
    })
  }
}

interface Standing {
  steps: number
  forMs: number
}

/** Finds the thread whose code does not come back. */
class TurnWatch {
  readonly #hub: Hub
  readonly #park: Park
  readonly #trace: SharedTrace
  readonly #turnMs: number
  readonly #standing = new Map<number, Standing>()
  #lookedAt = performance.now()
  #cpuMs = 0

  constructor(hub: Hub, park: Park, trace: SharedTrace, turnMs: number) {
    this.#hub = hub
    this.#park = park
    this.#trace = trace
    this.#turnMs = turnMs
  }

  /** Ends the run where a turn has taken too long. */
  look(): void {
    const now = performance.now()
    // A look that comes late says that the machine is busy, not that a thread hangs.
    const { user, system } = process.cpuUsage()
    const cpuMs = (user + system) / 1_000
    // Code that gets no processor is slow, not endless.
    const passedMs = Math.min(now - this.#lookedAt, 2 * beatMs, cpuMs - this.#cpuMs)
    this.#cpuMs = cpuMs
    this.#lookedAt = now
    for (const { lane, instance, service } of this.#park.lives()) {
      if (!this.#isStuck(lane, passedMs)) continue
      const { name, line } = this.#placeOf(lane)
      const handler = name === '' ? 'the top level' : `handler "${name}"`
      const file = `${service}.ts`
      const place = line > 0 ? ` (${file}:${line})` : ''
      const message = `${instance} hung in ${handler}${place}: ${this.#after()}.`
      const where = line > 0 ? { file, line } : {}
      this.#hub.end({ code: 'hang', message, ...where, service, handler: name })
      return
    }
    for (const { thread, name } of this.#park.databases()) {
      if (!this.#isStuck(thread, passedMs)) continue
      const { lane, line } = this.#placeOf(thread)
      const service = this.#hub.recorder.lanes[lane]?.service ?? name
      const file = `${service}.ts`
      const message = `The database of ${service} did not come back from the statement at ${file}:${line}: ${this.#after()}.`
      this.#hub.end({ code: 'hang', message, file, line, service })
      return
    }
  }

  #after(): string {
    const seconds = this.#turnMs / 1_000
    return `after ${seconds} s of processor time it had not come to an end, and was stopped`
  }

  /**
   * Lets the turns end that were under way when the run was over: a loop that never ends must not
   * go unseen because time was up. Resolves when all have ended, or one was found that does not.
   */
  async settle(isStopping: () => boolean): Promise<void> {
    const threads = [...this.#park.lives().map(({ lane }) => lane)]
    threads.push(...this.#park.databases().map(({ thread }) => thread))
    const turns = new Map(threads.map((thread) => [thread, this.#trace.turnsOf(thread)]))
    const isUnderWay = ([thread, turn]: [number, number]) =>
      turn % 2 === 1 && this.#trace.turnsOf(thread) === turn
    const { levers } = this.#hub
    const lanes = this.#park.lives().map(({ lane }) => lane)
    const isLate = () => [...turns].some(isUnderWay) || lanes.some((lane) => levers.isBehind(lane))
    for (let beats = 0; beats < settleBeats || [...turns].some(isUnderWay); beats++) {
      if (!isLate() || this.#hub.problem !== null || isStopping()) break
      await new Promise((resolve) => setTimeout(resolve, beatMs))
      this.look()
      // Time goes on: whoever watches this process must not take it for one that stands still.
      this.#hub.tick()
    }
    // What the last turns said of themselves.
    await new Promise((resolve) => setTimeout(resolve, beatMs))
  }

  #isStuck(thread: number, passedMs: number): boolean {
    const steps = this.#trace.stepsOf(thread)
    const known = this.#standing.get(thread)
    const isResting = this.#trace.turnsOf(thread) % 2 === 0
    if (known === undefined || known.steps !== steps || isResting) {
      this.#standing.set(thread, { steps, forMs: 0 })
      return false
    }
    known.forMs += passedMs
    return known.forMs >= this.#turnMs
  }

  #placeOf(thread: number): { name: string; line: number; lane: number } {
    const [, , lane = 0, name = 0, line = 0] = this.#trace.header(thread)
    this.#trace.readNames()
    return { name: this.#trace.names[name] ?? '', line, lane }
  }
}
