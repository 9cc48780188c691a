/**
 * A minimal second implementation of the engine's semantics. It uses callbacks instead of promises,
 * finds the next event by linear search, has no pools, and shares only the PRNG with the engine.
 */

import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { randomStreamIds, SeededRandom } from '../../app/simulation/engine/random.ts'
import { ReferenceBroker } from './broker.ts'
import { ReferenceDatabase } from './database.ts'
import { ReferenceInstance, type ReferenceReplica } from './instance.ts'
import { ReferenceNetwork, referenceConnectionTimeoutUs } from './network.ts'
import type { RandomProgram, RandomProgramStep } from './program.ts'

type Task = () => void
/** The instance that owns an event, or null for an engine event. */
type Owner = ReferenceInstance | null

/** A call in flight. */
export interface ReferenceCall {
  readonly from: Owner
  readonly fromName: string
  readonly place: ReferenceReplica | null
  readonly method: string
  /** Whether a load started the call inline, without the network. The reply then ends it. */
  readonly isInline: boolean
  /** Whether the caller knows the outcome or has timed out. */
  isSettled: boolean
  readonly done: (failure: string) => void
  /** When the request gets through and whether it was abandoned. A duplicate shares this state. */
  readonly way: { leaves: number; isOver: boolean }
}

/** Runs a program and records one line per event. */
export class ReferenceSimulator {
  readonly lines: string[] = []
  readonly replicas = new Map<string, ReferenceReplica[]>()
  readonly broker = new ReferenceBroker(this)
  /** At most one service has a database. */
  readonly database: ReferenceDatabase
  readonly network: ReferenceNetwork
  readonly #program: RandomProgram
  readonly #turns = new Map<string, number>()
  #events: { time: number; order: number; owner: Owner; task: Task }[] = []
  #order = 0
  now = 0

  constructor(program: RandomProgram) {
    this.#program = program
    this.database = new ReferenceDatabase(this, program.seed)
    this.network = new ReferenceNetwork(
      this,
      program,
      new SeededRandom(program.seed, randomStreamIds.network),
    )
    for (const service of program.services) {
      const replicas = Array.from({ length: service.replicas }, (_, index): ReferenceReplica => {
        const name = service.replicas === 1 ? service.name : `${service.name}#${index + 1}`
        return { name, service, instance: new ReferenceInstance(this, name, service) }
      })
      this.replicas.set(service.name, replicas)
    }
    for (const replicas of this.replicas.values()) {
      for (const { instance } of replicas) this.at(0, instance, () => instance.boot())
    }
    for (const fault of program.faults) this.#scheduleFault(fault)
    for (const { atMs, service, method } of program.arrivals)
      this.at(atMs * 1000, null, () => this.#arrive(service, method))
  }

  /** Runs the program to its end and returns the recorded lines. */
  run(): readonly string[] {
    for (;;) {
      let next = this.#events[0]
      for (const event of this.#events) {
        if (event.time < next!.time || (event.time === next!.time && event.order < next!.order))
          next = event
      }
      if (next === undefined) return this.lines
      this.#events = this.#events.filter((event) => event !== next)
      this.now = next.time
      const { owner, task } = next
      if (owner?.alive && owner.pauses.length > 0) owner.deferred.push({ owner, task, call: null })
      else if (owner === null || owner.alive) task()
    }
  }

  #scheduleFault(fault: Fault): void {
    switch (fault.kind) {
      case 'crash':
        if ('atMs' in fault.when) {
          this.at(fault.when.atMs * 1000, null, () => {
            for (const replica of this.replicas.get(fault.target)!) this.#crash(replica)
          })
        }
        break
      case 'pause':
        this.at(fault.fromMs * 1000, null, () => {
          for (const { instance } of this.replicas.get(fault.target)!) {
            instance.pauses.push(fault)
            if (instance.pauses.length === 1) this.write('pause', instance.name)
          }
        })
        this.at(fault.untilMs * 1000, null, () => {
          for (const { instance } of this.replicas.get(fault.target)!)
            this.#unpause(instance, fault)
        })
        break
      case 'slow':
        this.at(fault.fromMs * 1000, null, () => this.#slow(fault, fault.factor, 'slow'))
        this.at(fault.untilMs * 1000, null, () => this.#slow(fault, 1 / fault.factor, 'unslow'))
        break
      case 'partition':
        this.at(fault.fromMs * 1000, null, () => {
          this.network.recordPartitionEvent('partition', fault)
          this.at(this.now + referenceConnectionTimeoutUs, null, () =>
            this.#breakTimedOutConnections(fault.fromMs * 1000),
          )
        })
        this.at(fault.untilMs * 1000, null, () => this.network.recordPartitionEvent('heal', fault))
        break
    }
  }

  #slow({ target }: { target: string }, by: number, text: string): void {
    for (const { instance } of this.replicas.get(target)!) {
      instance.slowness *= by
      this.write(text, instance.name)
    }
  }

  #unpause(instance: ReferenceInstance, fault: Fault): void {
    if (!instance.pauses.includes(fault)) return
    instance.pauses = instance.pauses.filter((other) => other !== fault)
    if (instance.pauses.length > 0) return
    this.write('unpause', instance.name)
    for (const { owner, task } of instance.deferred.splice(0)) this.at(this.now, owner, task)
  }

  /** Breaks the connections across a partition that has lasted since `begun`. */
  #breakTimedOutConnections(begun: number): void {
    for (const { name, instance } of [...this.replicas.values()].flat()) {
      if (!instance.alive) continue
      const deferredCalls = instance.deferred.flatMap(({ call }) => (call === null ? [] : [call]))
      for (const call of [...instance.calls, ...deferredCalls]) {
        if (!call.isSettled && this.network.breaks(name, call.fromName, begun))
          this.at(this.now, call.from, () => this.settle(call, 'lost'))
      }
      if (instance.brokerConnection !== null && this.network.breaks(name, 'broker', begun))
        instance.brokerConnection.disconnect()
    }
  }

  at(time: number, owner: Owner, task: Task): void {
    const event = { time, order: this.#order++, owner, task }
    if (time <= this.#program.endMs * 1000) this.#events.push(event)
  }

  write(kind: string, lane: string, text = ''): void {
    this.lines.push(`${this.now} ${kind} ${lane} ${text}`.trimEnd())
  }

  get hasNetwork(): boolean {
    return this.#program.latencyMs[1] > 0
  }

  #pick(service: string): ReferenceReplica | null {
    const replicas = this.replicas.get(service)!
    if (replicas.length === 1) return replicas[0]!
    for (let tried = 0; tried < replicas.length; tried++) {
      const turn = (this.#turns.get(service) ?? 0) % replicas.length
      this.#turns.set(service, turn + 1)
      if (replicas[turn]!.instance.alive) return replicas[turn]!
    }
    return null
  }

  #arrive(service: string, method: string): void {
    const replica = this.#pick(service)
    const isInline =
      !this.hasNetwork && replica?.instance.alive === true && replica.instance.pauses.length === 0
    this.write(isInline ? 'arrive' : 'send', 'clients', method)
    const done = (failure: string) => {
      if (!isInline || failure === 'lost')
        this.write(failure === '' ? 'resume' : 'reject', 'clients', method)
    }
    const who = { from: null, fromName: 'clients', place: replica, method }
    const way = { leaves: 0, isOver: false }
    const call = { ...who, isInline, isSettled: false, done, way }
    if (isInline) replica.instance.receive(call)
    else this.#sendRequest(call)
  }

  /** Makes a call between services. `done` receives the failure code, or '' on success. */
  call(
    from: ReferenceInstance,
    step: Extract<RandomProgramStep, { do: 'call' }>,
    done: (failure: string) => void,
  ): void {
    const replica = this.#pick(step.service)
    this.write('send', from.name, step.method)
    const { method } = step
    const onOutcome = (failure: string) => {
      this.write(failure === '' ? 'resume' : 'reject', from.name, method)
      done(failure)
    }
    const who = { from, fromName: from.name, place: replica, method }
    const way = { leaves: 0, isOver: false }
    const call = { ...who, isInline: false, isSettled: false, done: onOutcome, way }
    from.outgoingCalls.push(call)
    const onTimeout = () => {
      if (!call.isSettled) this.abandon(call)
      this.settle(call, 'timeout')
    }
    if (step.timeoutMs > 0) this.at(this.now + step.timeoutMs * 1000, from, onTimeout)
    this.#sendRequest(call)
  }

  /** Passes the outcome to the caller, at most once. */
  settle(call: ReferenceCall, failure: string): void {
    if (call.isSettled) return
    call.isSettled = true
    call.done(failure)
  }

  /** Drops a request that has not gotten through yet. */
  abandon({ way, fromName, method }: ReferenceCall): void {
    if (way.isOver || way.leaves <= this.now) return
    way.isOver = true
    this.write('drop', fromName, method)
  }

  #sendRequest(call: ReferenceCall): void {
    const { place: replica, fromName, method } = call
    if (replica === null) {
      this.bounce(call, fromName, 'refused')
      return
    }
    const { arrivals, brokenAt, leaves } = this.network.send(fromName, replica.name, method, 'new')
    call.way.leaves = leaves
    const [first, second] = arrivals
    const breaks = () => {
      this.abandon(call)
      this.settle(call, 'lost')
    }
    if (brokenAt >= 0) this.at(brokenAt, call.from, breaks)
    if (first !== undefined) this.at(first, null, () => this.#receive(call, replica))
    // The response to a duplicate is discarded.
    const duplicate = { ...call, from: null, isSettled: true }
    if (second !== undefined) this.at(second, null, () => this.#receive(duplicate, replica))
  }

  #receive(call: ReferenceCall, replica: ReferenceReplica): void {
    if (call.way.isOver) return
    const { instance, name } = replica
    if (!instance.alive) this.bounce(call, name, 'refused')
    else if (instance.pauses.length > 0) {
      // The paused process has accepted the connection, so a crash breaks it.
      const task = () =>
        instance.alive ? this.#receive(call, replica) : this.bounce(call, name, 'lost')
      instance.deferred.push({ owner: null, task, call })
    } else {
      this.write('receive', name, call.method)
      instance.receive(call)
    }
  }

  /** A failure notification travels like a message but is not counted as one. */
  bounce(call: ReferenceCall, by: string, failure: string): void {
    const { at, isBroken } = this.network.sendNotification(by, call.fromName)
    this.at(at, call.from, () => this.settle(call, isBroken ? 'lost' : failure))
  }

  #crash(replica: ReferenceReplica): void {
    const { instance, name, service } = replica
    if (!instance.alive) return
    instance.alive = false
    this.write('crash', name)
    for (const call of instance.outgoingCalls) this.abandon(call)
    for (const call of instance.calls) if (!call.isSettled) this.bounce(call, name, 'lost')
    for (const { call } of instance.deferred)
      if (call !== null && !call.isSettled) this.bounce(call, name, 'lost')
    instance.deferred = []
    this.at(this.network.sendNotification(name, 'broker').at, null, () =>
      this.broker.close(instance.brokerConnection),
    )
    if (instance.isConnected) this.database.close(instance)
    if (service.restartAfterMs < 0) return
    this.at(this.now + service.restartAfterMs * 1000, null, () => {
      if (replica.instance.alive) return
      this.write('restart', name)
      const next = new ReferenceInstance(this, name, service)
      next.slowness = instance.slowness
      replica.instance = next
      this.at(this.now, next, () => next.boot())
    })
  }
}
