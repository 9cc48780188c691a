/** An M/M/1 queue modeled in simjs, the library that the engine is compared with. */
import { createRequire } from 'node:module'

export const customers = 120_000
/** Utilisation 0.8: one arrival a millisecond on average, 0.8 ms of service. */
export const arrivalMs = 1
export const serviceMs = 0.8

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

/** Customers use a facility: two events each, no messages. Classes are made once, as JIT likes. */
export function facility({ Sim, Entity, Facility }: Simjs): () => void {
  let server: unknown
  let served = 0
  let took = 0
  class Arrivals extends Entity {
    left = customers
    start() {
      if (this.left-- === 0) return
      const began = this.time()
      this.useFacility(server, exponential(serviceMs)).done(() => {
        served++
        took += this.time() - began
      })
      this.setTimer(exponential(arrivalMs)).done(() => this.start())
    }
  }
  return () => {
    server = new Facility('server')
    served = 0
    const sim = new Sim()
    sim.addEntity(Arrivals)
    sim.simulate(1e12)
    if (served !== customers || !(took > 0)) throw new Error(`simjs served ${served}`)
  }
}

/** A client sends to a server that uses a facility and sends back: four events each. */
export function messages({ Sim, Entity, Facility }: Simjs): () => void {
  let server: unknown
  let station: unknown
  let answered = 0
  let took = 0
  interface Order {
    from: unknown
    began: number
  }
  class Server extends Entity {
    start() {}
    onMessage(_from: unknown, order: Order) {
      this.useFacility(server, exponential(serviceMs)).done(() => this.send(order, 0, order.from))
    }
  }
  class Client extends Entity {
    left = customers
    start() {
      if (this.left-- === 0) return
      this.send({ from: this, began: this.time() }, 0, station)
      this.setTimer(exponential(arrivalMs)).done(() => this.start())
    }
    onMessage(_from: unknown, order: Order) {
      answered++
      took += this.time() - order.began
    }
  }
  return () => {
    server = new Facility('server')
    answered = 0
    const sim = new Sim()
    station = sim.addEntity(Server)
    sim.addEntity(Client)
    sim.simulate(1e12)
    if (answered !== customers || !(took > 0)) throw new Error(`simjs answered ${answered}`)
  }
}

/** simjs is made for a page and tells its names only to a window. */
export function loadSimjs(): Simjs {
  const page = globalThis as { window?: { Sim?: Simjs } }
  page.window = {}
  createRequire(import.meta.url)('simjs')
  const { Sim } = page.window
  delete page.window
  if (Sim === undefined) throw new Error('simjs did not tell its names')
  return Sim
}
