/** Load generators: who calls, how often, with what. */
import type { Chance, Load } from '../../sdk/orrery.d.ts'
import { Kind } from '../../trace/format.ts'
import type { Distribution } from '../metrics/metrics.ts'
import { copy } from '../network/clone-payload.ts'
import { Random, streams } from '../random.ts'
import type { RunRecorder } from '../recording/recorder.ts'
import type { Caller, CallFailure } from '../rpc/call-types.ts'
import { receive } from '../rpc/handle-request.ts'
import { type CallRun, send, watch } from '../rpc/send-request.ts'
import { Act } from '../scheduler/action-codes.ts'
import type { Event } from '../scheduler/event.ts'

/** A run with loads. */
interface LoadRun extends CallRun {
  /** Who varies the order of messages; null when nobody does. */
  readonly orders: object | null
}

/** A load in a run: a lane that calls and waits. */
export class LoadSource implements Caller {
  readonly #run: LoadRun
  readonly spec: Load
  readonly lane: number
  readonly random: Random
  readonly chance: Chance
  readonly #latency: Distribution
  readonly #name: number
  readonly #startUs: number
  readonly #untilUs: number
  readonly #timeoutUs: number
  #made = 0

  constructor(run: LoadRun, spec: Load, lane: number, index: number, endUs: number) {
    this.#run = run
    this.spec = spec
    this.lane = lane
    this.random = new Random(run.seed, streams.load + index)
    this.chance = chanceOf(this.random)
    this.#latency = run.metrics.distribution(`${spec.from ?? 'clients'}.${spec.method}`, 'latency')
    this.#name = run.recorder.nameOf(spec.method)
    this.#startUs = Math.round((spec.startMs ?? 0) * 1000)
    this.#untilUs = Math.min(endUs, Math.round((spec.untilMs ?? endUs / 1000) * 1000))
    this.#timeoutUs = spec.timeoutMs === undefined ? -1 : Math.round(spec.timeoutMs * 1000)
  }

  /** Schedules the first arrivals. */
  begin(): void {
    const { shape } = this.spec
    if (shape === 'closed') {
      for (let user = 0; user < this.spec.users; user++) this.#next(this.#think())
    } else if (shape === 'burst') this.#at(this.#startUs)
    else if (shape === 'constant') this.#at(this.#startUs + Math.round(1e6 / this.spec.rate))
    else this.#next(this.#gap(this.#startUs))
  }

  #think(): number {
    return this.random.exponentialInteger(this.spec.thinkMs * 1000)
  }

  /** Time to the next independent arrival at `now`, µs. */
  #gap(now: number): number {
    if (this.spec.shape === 'poisson') return this.random.exponentialInteger(1e6 / this.spec.rate)
    const { fromRate, toRate } = this.spec
    const share = Math.max(0, (now - this.#startUs) / (this.#untilUs - this.#startUs))
    const rate = fromRate + (toRate - fromRate) * Math.min(1, share)
    return rate <= 0 ? 100_000 : this.random.exponentialInteger(1e6 / rate)
  }

  #next(gapUs: number): void {
    this.#at(Math.max(this.#run.now, this.#startUs) + gapUs)
  }

  #at(time: number): void {
    if (time <= this.#untilUs) this.#run.agenda.add(time, Act.arrival, null, this, null, 0, 0)
  }

  /** Event: requests arrive now. */
  arrive(): boolean {
    const { spec } = this
    const { shape } = spec
    if (this.#exhausted) return false
    if (shape === 'constant')
      this.#at(this.#startUs + Math.round(((this.#made + 2) * 1e6) / spec.rate))
    else if (shape === 'poisson' || shape === 'ramp') this.#next(this.#gap(this.#run.now))
    else if (shape === 'burst' && spec.everyMs > 0) this.#at(this.#run.now + spec.everyMs * 1000)
    // Several at one instant are still several events: each must be drained before the next.
    const more = shape === 'burst' ? spec.size - 1 : 0
    for (let i = 0; i < more; i++) {
      this.#run.agenda.add(this.#run.now, Act.arrival, null, this, 'further', 0, 0)
    }
    return this.one()
  }

  get #exhausted(): boolean {
    return this.spec.count !== undefined && this.#made >= this.spec.count
  }

  /** One request. */
  one(): boolean {
    const { spec } = this
    const run = this.#run
    if (this.#exhausted) return false
    const n = ++this.#made
    const call = run.calls.take()
    call.load = this
    call.fromLane = this.lane
    call.method = spec.method
    call.name = this.#name
    call.payload = spec.payload === undefined ? { n } : copy(spec.payload(n, this.chance))
    call.sentAt = run.now
    call.to = run.deployment.callee(spec.to)
    const { network } = run
    const to = call.to?.lane ?? 0
    const isUp = call.to?.instance.alive && !call.to.instance.paused
    // Where orders are varied a request is a message like others, and may be overtaken.
    const isInline = isUp && run.orders === null && network.isPlain(this.lane, to)
    const atTheDoor = isInline && network.passes(run.now, this.lane, to)
    if (atTheDoor) run.messageLog?.inline(this.lane, to, 1)
    const kind = atTheDoor ? Kind.arrive : Kind.send
    const row = run.record(kind, this.lane, to, call.name, 0, 0, 0, n)
    const bytes = run.payload(call.payload)
    call.sentRow = row
    call.request = row
    if (run.recorder.truncated) run.lateRequests.begins(call)
    if (!atTheDoor) {
      send(run, call, spec.to, bytes, this.#timeoutUs)
      return false
    }
    if (this.#timeoutUs >= 0) watch(run, call, this.#timeoutUs)
    call.atTheDoor = true
    const { instance } = call.to!
    run.enter(instance, row, row)
    return receive(run, call, instance, row)
  }

  /** The outcome of one request is known. */
  settled(tookUs: number, failure: CallFailure | null): void {
    this.#latency.step.record(tookUs)
    if (failure !== null)
      this.#run.metrics.count(`${this.spec.from ?? 'clients'}.${this.spec.method}.failed`, 1)
    if (this.spec.shape === 'closed' && !this.#exhausted) this.#next(this.#think())
  }
}

/** A lane for each load; loads of one name share theirs. */
export function lanesOfLoads(recorder: RunRecorder, loads: readonly Load[]): number[] {
  const lanes = new Map<string, number>()
  return loads.map((load) => {
    const name = load.from ?? 'clients'
    const lane =
      lanes.get(name) ?? recorder.lane({ name, service: name, kind: 'load', ...placeOf(load) })
    lanes.set(name, lane)
    return lane
  })
}

const placeOf = ({ place }: Load) => (place === undefined ? {} : { place })

/** Event: a load's next arrival, or a further request of its burst. */
export function onArrival(_run: LoadRun, event: Event): boolean {
  const source = event.subject as LoadSource
  return event.value === 'further' ? source.one() : source.arrive()
}

/** Draws for payload functions and services. */
export function chanceOf(random: Random): Chance {
  return {
    integer: (low, high) => low + random.below(high - low + 1),
    pick: (from) => from[random.below(from.length)]!,
    exponential: (mean) => random.exponential() * mean,
    chance: (probability) => random.chance(probability),
  }
}
