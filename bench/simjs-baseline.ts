/** An M/M/1 queue modeled in simjs, the library that the engine is compared with. */
import { createRequire } from 'node:module'

export const benchmarkCustomerCount = 120_000
/** The utilization is 0.8: on average, one arrival per millisecond and 0.8 ms of service. */
export const meanInterarrivalMs = 1
export const meanServiceTimeMs = 0.8

interface SimjsEntity {
  time(): number
  setTimer(ms: number): { done(then: () => void): void }
  useFacility(facility: unknown, ms: number): { done(then: () => void): void }
  send(message: unknown, delayMs: number, to: unknown): void
}
interface Simjs {
  Sim: new () => {
    addEntity(entity: unknown): unknown
    simulate(endMs: number): void
  }
  Entity: new () => SimjsEntity
  Facility: new (name: string) => unknown
}

const exponential = (mean: number) => -Math.log(1 - Math.random()) * mean

/**
 * Models customers that use a facility, with two events each and no messages. The classes are
 * created once so that the JIT can optimize them.
 */
export function createSimjsFacilityJob({ Sim, Entity, Facility }: Simjs): () => void {
  let server: unknown
  let served = 0
  let totalLatencyMs = 0
  class Arrivals extends Entity {
    left = benchmarkCustomerCount
    start() {
      if (this.left-- === 0) return
      const startTime = this.time()
      this.useFacility(server, exponential(meanServiceTimeMs)).done(() => {
        served++
        totalLatencyMs += this.time() - startTime
      })
      this.setTimer(exponential(meanInterarrivalMs)).done(() => this.start())
    }
  }
  return () => {
    server = new Facility('server')
    served = 0
    const sim = new Sim()
    sim.addEntity(Arrivals)
    sim.simulate(1e12)
    if (served !== benchmarkCustomerCount || !(totalLatencyMs > 0))
      throw new Error(`simjs served ${served} of ${benchmarkCustomerCount} customers`)
  }
}

/**
 * Models a client that sends requests to a server, which uses a facility and responds. Each request
 * takes four events.
 */
export function createSimjsMessagingJob({ Sim, Entity, Facility }: Simjs): () => void {
  let server: unknown
  let serverEntity: unknown
  let responses = 0
  let totalLatencyMs = 0
  interface Order {
    from: unknown
    startTime: number
  }
  class Server extends Entity {
    start() {}
    onMessage(_from: unknown, order: Order) {
      this.useFacility(server, exponential(meanServiceTimeMs)).done(() =>
        this.send(order, 0, order.from),
      )
    }
  }
  class Client extends Entity {
    left = benchmarkCustomerCount
    start() {
      if (this.left-- === 0) return
      this.send({ from: this, startTime: this.time() }, 0, serverEntity)
      this.setTimer(exponential(meanInterarrivalMs)).done(() => this.start())
    }
    onMessage(_from: unknown, order: Order) {
      responses++
      totalLatencyMs += this.time() - order.startTime
    }
  }
  return () => {
    server = new Facility('server')
    responses = 0
    const sim = new Sim()
    serverEntity = sim.addEntity(Server)
    sim.addEntity(Client)
    sim.simulate(1e12)
    if (responses !== benchmarkCustomerCount || !(totalLatencyMs > 0))
      throw new Error(`simjs completed ${responses} of ${benchmarkCustomerCount} requests`)
  }
}

/** Loads simjs, which is written for browsers and exports only to `window`. */
export function loadSimjs(): Simjs {
  const page = globalThis as { window?: { Sim?: Simjs } }
  page.window = {}
  createRequire(import.meta.url)('simjs')
  const { Sim } = page.window
  delete page.window
  if (Sim === undefined) throw new Error('simjs did not define window.Sim')
  return Sim
}
