/**
 * What the first runs would pay for is done before them, while the reader reads; and what has been
 * of no use for long is given back.
 */
import { setFlagsFromString } from 'node:v8'
import { runInNewContext } from 'node:vm'
import { simulate } from './run.ts'
import type { Host } from './simulation-runner.ts'
import { warmLab } from './warm-up-lab.ts'

/** Somebody may read for so long and run then, ms. */
const longMs = 15 * 60_000
/** What was asked meanwhile is heard between two steps, ms. */
const leastPauseMs = 50
/** A process starts with the window, whose text and editor have the processor first, ms. */
const firstPauseMs = 1_200

type Step = () => Promise<void>

/** Has a lab process ready for what it may be asked next. */
export class Readiness {
  readonly #host: Host
  readonly #inTurn: (step: Step) => Promise<void>
  readonly #unusedMs: number
  /** What is still to be done ahead. */
  #steps: Step[]
  #isAtWork = false
  #timer: NodeJS.Timeout | undefined

  /** `inTurn` does a step behind what was asked before it: whoever asks waits for one at most. */
  constructor(host: Host, inTurn: (step: Step) => Promise<void>, unusedMs = longMs) {
    this.#host = host
    this.#inTurn = inTurn
    this.#unusedMs = unusedMs
    const database = () => host.pool.warm()
    const run = (hasDatabase: boolean) => () => warmRun(host, hasDatabase)
    // Most labs with a database have two, and one for their checks.
    this.#steps = [run(false), database, database, database, run(true)]
  }

  /** Something is asked, or will be soon. Answers when all is ready for what comes after it. */
  async asked(): Promise<void> {
    clearTimeout(this.#timer)
    if (this.#isAtWork) return
    this.#isAtWork = true
    // Whoever waits already comes first.
    let pauseMs = firstPauseMs
    while (this.#steps.length > 0) {
      await new Promise((resolve) => setTimeout(resolve, pauseMs))
      await this.#inTurn(async () => {
        const began = performance.now()
        await this.#steps.shift()!().catch((error: unknown) => this.#giveUp(error))
        // Half of the time, so that what the reader does meanwhile has the processor too.
        pauseMs = Math.max(leastPauseMs, performance.now() - began)
      })
    }
    this.#isAtWork = false
    this.#timer = setTimeout(() => void this.#inTurn(() => this.#rest()), this.#unusedMs).unref()
  }

  /** Nobody asked for it, so nobody is told; what is asked next makes itself what it needs. */
  #giveUp(error: unknown): void {
    process.stderr.write(`Nothing more is got ready: ${error}\n`)
    this.#steps = []
    this.#host.pool.close()
  }

  async #rest(): Promise<void> {
    const { pool, checks } = this.#host
    pool.close()
    checks.close()
    collectGarbage()
    this.#steps = [() => pool.warm(), () => pool.warm()]
  }
}

/** A process with nothing to do would not find out by itself that memory is free. */
function collectGarbage(): void {
  setFlagsFromString('--expose-gc')
  const collect = runInNewContext('gc') as () => void
  setFlagsFromString('--no-expose-gc')
  collect()
}

/** A small run nobody sees: code and Postgres have done it all once. */
async function warmRun(host: Host, hasDatabase: boolean): Promise<void> {
  // Somebody was faster, and does not want the databases of that run given back.
  if (host.pool.isUsed) return
  host.stopping = false
  const lab = warmLab(hasDatabase)
  const spec = { lab, variant: 'pattern', scenario: 'warm', seed: 1, knobs: {} }
  await simulate(host, 0, spec, (message) => {
    if (message.type !== 'report' || message.report.type !== 'done') return
    const { error } = message.report.result
    if (error !== null && error.code !== 'stopped') throw new Error(`warming: ${error.message}`)
  })
  host.pool.forget()
}
