/** The reference's connections to the broker. */
import type { Life } from './life.ts'
import type { Fate } from './network.ts'
import type { ConsumerProgram } from './program.ts'
import type { Reference } from './simulator.ts'

/** One connection of a life, which may have several one after the other. */
export class Connection {
  readonly #run: Reference
  readonly life: Life
  isOpen = true
  #joining: ConsumerProgram[] = []
  /** Told when the connection is given up before the broker has said that it has their message. */
  unconfirmed: (() => void)[] = []
  #brokenAt = Number.POSITIVE_INFINITY

  constructor(run: Reference, life: Life) {
    this.#run = run
    this.life = life
  }

  #cut() {
    return this.#run.network.cut(this.life.name, 'broker', this.#run.now)
  }

  /** Consumes now, or when the cut is over. */
  join(program: ConsumerProgram): void {
    this.#run.broker.queueFor(program, this.life)
    const cut = this.#cut()
    if (this.isOpen && cut === null) {
      this.#run.broker.consume(this, program)
      return
    }
    this.#joining.push(program)
    if (this.isOpen && this.#joining.length === 1) this.connectAt(cut!.until)
  }

  connectAt(time: number): void {
    const run = this.#run
    run.at(time, this.life, () => {
      if (this.life.toBroker !== this) return
      if (!this.isOpen) run.write('connect', this.life.name)
      this.isOpen = true
      const joining = this.#joining
      this.#joining = []
      for (const program of joining) run.broker.consume(this, program)
    })
  }

  /** Notes that something will not arrive, which ends the connection. */
  notes({ brokenAt }: Fate): void {
    if (brokenAt < 0 || brokenAt >= this.#brokenAt) return
    this.#brokenAt = brokenAt
    this.#run.at(brokenAt, null, () => this.giveUp())
  }

  giveUp(): void {
    const { life } = this
    const run = this.#run
    if (!life.alive || life.toBroker !== this || !this.isOpen) return
    run.write('disconnect', life.name)
    const next = new Connection(run, life)
    next.isOpen = false
    life.toBroker = next
    next.#joining = [...run.broker.close(this), ...this.#joining]
    next.connectAt(this.#cut()?.until ?? run.now)
    for (const tell of this.unconfirmed) run.at(run.now, life, tell)
  }
}

/** The connection of a life, made when it is first needed. */
export function connectionOf(run: Reference, life: Life): Connection {
  if (life.toBroker !== null) return life.toBroker
  const connection = new Connection(run, life)
  life.toBroker = connection
  const cut = run.network.cut(life.name, 'broker', run.now)
  if (cut !== null) {
    connection.isOpen = false
    connection.connectAt(cut.until)
  }
  return connection
}
