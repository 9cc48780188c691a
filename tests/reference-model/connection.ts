import type { ReferenceInstance } from './instance.ts'
import type { ReferenceSendOutcome } from './network.ts'
import type { ConsumerProgram } from './program.ts'
import type { ReferenceSimulator } from './simulator.ts'

/** A broker connection in the reference model. An instance gets a new one after each disconnect. */
export class ReferenceBrokerConnection {
  readonly #run: ReferenceSimulator
  readonly instance: ReferenceInstance
  isOpen = true
  #joining: ConsumerProgram[] = []
  /** Callbacks that fail the unconfirmed publishes if the connection breaks. */
  unconfirmed: (() => void)[] = []
  #brokenAt = Number.POSITIVE_INFINITY

  constructor(run: ReferenceSimulator, instance: ReferenceInstance) {
    this.#run = run
    this.instance = instance
  }

  #findPartition() {
    return this.#run.network.findPartition(this.instance.name, 'broker', this.#run.now)
  }

  /** Starts consuming now, or when the partition heals. */
  join(program: ConsumerProgram): void {
    this.#run.broker.queueFor(program, this.instance)
    const partition = this.#findPartition()
    if (this.isOpen && partition === null) {
      this.#run.broker.consume(this, program)
      return
    }
    this.#joining.push(program)
    if (this.isOpen && this.#joining.length === 1) this.connectAt(partition!.until)
  }

  connectAt(time: number): void {
    const run = this.#run
    run.at(time, this.instance, () => {
      if (this.instance.brokerConnection !== this) return
      if (!this.isOpen) run.write('connect', this.instance.name)
      this.isOpen = true
      const joining = this.#joining
      this.#joining = []
      for (const program of joining) run.broker.consume(this, program)
    })
  }

  /** Schedules a disconnect if the message cannot get through. */
  checkDelivery({ brokenAt }: ReferenceSendOutcome): void {
    if (brokenAt < 0 || brokenAt >= this.#brokenAt) return
    this.#brokenAt = brokenAt
    this.#run.at(brokenAt, null, () => this.disconnect())
  }

  disconnect(): void {
    const { instance } = this
    const run = this.#run
    if (!instance.alive || instance.brokerConnection !== this || !this.isOpen) return
    run.write('disconnect', instance.name)
    const next = new ReferenceBrokerConnection(run, instance)
    next.isOpen = false
    instance.brokerConnection = next
    next.#joining = [...run.broker.close(this), ...this.#joining]
    next.connectAt(this.#findPartition()?.until ?? run.now)
    for (const fail of this.unconfirmed) run.at(run.now, instance, fail)
  }
}

/** Returns an instance's connection, creating it on first use. */
export function getReferenceConnection(
  run: ReferenceSimulator,
  instance: ReferenceInstance,
): ReferenceBrokerConnection {
  if (instance.brokerConnection !== null) return instance.brokerConnection
  const connection = new ReferenceBrokerConnection(run, instance)
  instance.brokerConnection = connection
  const partition = run.network.findPartition(instance.name, 'broker', run.now)
  if (partition !== null) {
    connection.isOpen = false
    connection.connectAt(partition.until)
  }
  return connection
}
