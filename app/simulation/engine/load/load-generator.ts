import type { Chance, Load } from '../../../model/sdk/orrery.d.ts'
import { EventKind } from '../../../model/trace/format.ts'
import { safeToString } from '../../../model/trace/text/safe-to-string.ts'
import type { MetricDistribution } from '../metrics/metrics.ts'
import { clonePayload } from '../network/clone-payload.ts'
import { randomStreamIds, SeededRandom } from '../random.ts'
import type { RunRecorder } from '../recording/recorder.ts'
import { createHangUp } from '../rpc/abort-call.ts'
import type { CallFailure, LoadGeneratorCaller, ResponseListener } from '../rpc/call-types.ts'
import { receiveRequest } from '../rpc/handle-request.ts'
import { type RpcContext, scheduleCallTimeout, sendRpcRequest } from '../rpc/send-request.ts'
import { ScheduledActionCode } from '../scheduler/event-action-codes.ts'
import type { ScheduledEvent } from '../scheduler/scheduled-event.ts'
import { formatHex32 } from './format-hex.ts'

/** The parts of a simulation that load generators use. */
interface LoadContext extends RpcContext {
  /** The delivery reorderer, or null if the run does not reorder deliveries. */
  readonly orders: object | null
}

/** Generates the requests of one load and records their outcomes. */
export class LoadGenerator implements LoadGeneratorCaller {
  readonly #run: LoadContext
  readonly spec: Load
  readonly lane: number
  readonly random: SeededRandom
  readonly chance: Chance
  readonly #latency: MetricDistribution
  readonly #name: number
  readonly #startUs: number
  readonly #untilUs: number
  readonly #timeoutUs: number
  /** Called after the row with the outcome of a request has been recorded. */
  onSettled: ((failure: CallFailure | null, result: unknown) => void) | null = null
  responseListener: ResponseListener | undefined
  #sentCount = 0
  /**
   * The scheduled time of the latest arrival. On a real-time host an arrival fires late, which must
   * not delay the following ones or push the last one past the end of the load.
   */
  #dueUs = 0

  constructor(run: LoadContext, spec: Load, lane: number, index: number, endUs: number) {
    this.#run = run
    this.spec = spec
    this.lane = lane
    this.random = new SeededRandom(run.seed, randomStreamIds.load + index)
    this.chance = createRandomChoiceApi(this.random)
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
      for (let user = 0; user < this.spec.users; user++) this.#scheduleAfter(this.#drawThinkTime())
    } else if (shape === 'burst') this.#scheduleAt(this.#startUs)
    else if (shape === 'constant')
      this.#scheduleAt(this.#startUs + Math.round(1e6 / this.spec.rate))
    else this.#scheduleAfter(this.#drawGap(this.#startUs))
  }

  #drawThinkTime(): number {
    return this.random.exponentialInteger(this.spec.thinkMs * 1000)
  }

  /** Draws the time in µs from `now` to the next arrival of a Poisson or ramp load. */
  #drawGap(now: number): number {
    if (this.spec.shape === 'poisson') return this.random.exponentialInteger(1e6 / this.spec.rate)
    const { fromRate, toRate } = this.spec
    const share = Math.max(0, (now - this.#startUs) / (this.#untilUs - this.#startUs))
    const rate = fromRate + (toRate - fromRate) * Math.min(1, share)
    return rate <= 0 ? 100_000 : this.random.exponentialInteger(1e6 / rate)
  }

  #scheduleAfter(gapUs: number): void {
    this.#scheduleAt(Math.max(this.#run.now, this.#startUs) + gapUs)
  }

  #scheduleAt(time: number): void {
    this.#dueUs = time
    if (time <= this.#untilUs)
      this.#run.scheduler.add(time, ScheduledActionCode.arrival, null, this, null, 0, 0)
  }

  /** Handles an arrival and schedules the next one. */
  arrive(): boolean {
    const { spec } = this
    const { shape } = spec
    if (this.#exhausted) return false
    if (shape === 'constant')
      this.#scheduleAt(this.#startUs + Math.round(((this.#sentCount + 2) * 1e6) / spec.rate))
    else if (shape === 'poisson' || shape === 'ramp')
      this.#scheduleAt(this.#dueUs + this.#drawGap(this.#dueUs))
    else if (shape === 'burst' && spec.everyMs > 0)
      this.#scheduleAt(this.#dueUs + spec.everyMs * 1000)
    // Each request in a burst gets its own event, so that microtasks drain between requests.
    const extraRequests = shape === 'burst' ? spec.size - 1 : 0
    for (let i = 0; i < extraRequests; i++) {
      this.#run.scheduler.add(
        this.#run.now,
        ScheduledActionCode.arrival,
        null,
        this,
        'further',
        0,
        0,
      )
    }
    return this.sendOneRequest()
  }

  get #exhausted(): boolean {
    if (this.#run.holds?.hasEnded(this.spec.method, this.#run.now)) return true
    return this.spec.count !== undefined && this.#sentCount >= this.spec.count
  }

  sendOneRequest(): boolean {
    const { spec } = this
    const run = this.#run
    if (this.#exhausted) return false
    const n = ++this.#sentCount
    let payload: unknown
    try {
      payload = spec.payload === undefined ? { n } : clonePayload(spec.payload(n, this.chance))
    } catch (error) {
      const reason = safeToString((error as Error | null | undefined)?.message ?? error)
      const message = `Request ${n} of the load for '${spec.method}' could not be created: ${reason}`
      run.end({ code: 'lab', message, file: 'lab.ts', event: run.recorder.count })
      return false
    }
    const holdUs = run.holds?.take('start', run.recorder.count + 1) ?? 0
    if (holdUs === 0) return this.#send(n, payload)
    const send = () => this.#send(n, payload)
    run.scheduler.add(run.now + holdUs, ScheduledActionCode.callback, null, send, null, 0, 0)
    return false
  }

  #send(n: number, payload: unknown): boolean {
    const { spec } = this
    const run = this.#run
    const call = run.calls.take()
    call.load = this
    call.fromLane = this.lane
    call.method = spec.method
    call.name = this.#name
    call.payload = payload
    call.sentAt = run.now
    call.to = run.deployment.selectCallee(spec.to, run.recorder.lanes[this.lane]!.place)
    const { network } = run
    const to = call.to?.lane ?? 0
    const isUp =
      call.to?.instance.alive && !call.to.instance.paused && !call.to.instance.isHttpServerClosed
    // When deliveries are reordered, a request must travel as a message so that it can be
    // overtaken.
    const isInline = isUp && run.orders === null && network.isIdealLink(this.lane, to)
    const isDirect = isInline && network.trySendInline(run.now, this.lane, to)
    if (isDirect) run.messageLog?.inline(this.lane, to, 1)
    const kind = isDirect ? EventKind.arrive : EventKind.send
    const row = run.record(kind, this.lane, to, call.name, 0, 0, 0, n)
    const bytes = run.payload(call.payload)
    call.sentRow = row
    call.request = row
    this.responseListener?.onSent(createHangUp(run, call))
    if (run.recorder.truncated) run.lateRequests.recordStart(call)
    if (!isDirect) {
      sendRpcRequest(run, call, spec.to, bytes, this.#timeoutUs)
      return false
    }
    if (this.#timeoutUs >= 0) scheduleCallTimeout(run, call, this.#timeoutUs)
    call.isInline = true
    const { instance } = call.to!
    run.enter(instance, row, row)
    return receiveRequest(run, call, instance, row)
  }

  /** Records the outcome of a request. */
  settled(latencyUs: number, failure: CallFailure | null, request: number, result?: unknown): void {
    this.onSettled?.(failure, result)
    this.#latency.record(latencyUs, request, failure !== null)
    if (failure !== null)
      this.#run.metrics.count(`${this.spec.from ?? 'clients'}.${this.spec.method}.failed`, 1)
    if (this.spec.shape === 'closed' && !this.#exhausted) this.#scheduleAfter(this.#drawThinkTime())
  }
}

/** Creates a lane for each load. Loads with the same name share a lane. */
export function createLoadGeneratorLanes(recorder: RunRecorder, loads: readonly Load[]): number[] {
  const lanes = new Map<string, number>()
  return loads.map((load) => {
    const name = load.from ?? 'clients'
    const lane =
      lanes.get(name) ??
      recorder.lane({ name, service: name, kind: 'load', ...getPlaceField(load) })
    lanes.set(name, lane)
    return lane
  })
}

const getPlaceField = ({ place }: Load) => (place === undefined ? {} : { place })

/** Handles a load's next arrival or an additional request in a burst. */
export function handleLoadGeneratorArrival(_run: LoadContext, event: ScheduledEvent): boolean {
  const source = event.subject as LoadGenerator
  return event.value === 'further' ? source.sendOneRequest() : source.arrive()
}

/** Creates the `Chance` API that payload functions and services use. */
export function createRandomChoiceApi(random: SeededRandom): Chance {
  return {
    integer: (low, high) => low + random.below(high - low + 1),
    pick: (from) => from[random.below(from.length)]!,
    exponential: (mean) => random.exponential() * mean,
    chance: (probability) => random.chance(probability),
    id: (prefix) => `${prefix}-${formatHex32(random.bits())}${formatHex32(random.bits())}`,
  }
}
