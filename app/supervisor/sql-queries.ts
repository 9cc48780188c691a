/**
 * Questions to finished runs: put to the process that holds the run, beside whatever that is doing.
 * A run whose process is gone, or has let go of it, is made again: it is a function of its spec.
 */

import type { Done, RunSpec } from '../protocol/run.ts'
import type { Answered, SqlAnswer, SqlQuestion } from '../protocol/sql-query.ts'
import type { LabProcess } from './ports.ts'

/** What questions need of the supervisor. */
export interface QuestionPorts {
  /** A number no other work has. */
  readonly next: () => number
  /** The process a finished run was made in, if it is still there. */
  readonly holder: (run: number) => LabProcess | null
  readonly make: (spec: RunSpec) => Promise<Done>
}

/** A run that is lost over its own question this often is not made again for it. */
const mostTries = 3

interface Waiting {
  readonly process: LabProcess
  readonly told: (answer: SqlAnswer | null) => void
}

/** An answer that is only a sentence. */
export function onlyProblem(message: string, at = 0): SqlAnswer {
  return { columns: [], rows: [], tag: '', at, notes: [], problem: { message }, tookMs: 0 }
}

/** Questions under way, and which runs stand in for lost ones. */
export class Questions {
  readonly #ports: QuestionPorts
  readonly #waiting = new Map<number, Waiting>()
  /** A run → the one last made in its place. */
  readonly #standIns = new Map<number, number>()
  readonly #making = new Map<number, Promise<number>>()

  constructor(ports: QuestionPorts) {
    this.#ports = ports
  }

  /** Asks; never rejects. `spec` is what run `of` was made with. */
  async ask(of: number, spec: RunSpec, question: SqlQuestion): Promise<SqlAnswer> {
    for (let tries = 1; ; tries++) {
      const answer = await this.#put(this.#standIns.get(of) ?? of, question)
      if (answer !== null) return answer
      if (tries === mostTries) break
      await this.#makeAgain(of, spec)
    }
    return onlyProblem('The run cannot be asked: its process was lost each time it was tried.')
  }

  /** A process has answered. */
  heard({ run, answer }: Answered): void {
    this.#waiting.get(run)?.told(answer)
    this.#waiting.delete(run)
  }

  /** A process is gone, and with it the runs it held. */
  lost(process: LabProcess): void {
    for (const [run, waiting] of this.#waiting) {
      if (waiting.process !== process) continue
      this.#waiting.delete(run)
      waiting.told(null)
    }
  }

  #put(of: number, question: SqlQuestion): Promise<SqlAnswer | null> {
    const process = this.#ports.holder(of)
    if (process === null) return Promise.resolve(null)
    const run = this.#ports.next()
    return new Promise((told) => {
      this.#waiting.set(run, { process, told })
      process.send({ type: 'query', run, of, question })
    })
  }

  async #makeAgain(of: number, spec: RunSpec): Promise<void> {
    let making = this.#making.get(of)
    if (making === undefined) {
      making = this.#ports.make(spec).then(({ run }) => run)
      this.#making.set(of, making)
    }
    this.#standIns.set(of, await making)
    this.#making.delete(of)
  }
}
