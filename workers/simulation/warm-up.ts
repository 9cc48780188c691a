/**
 * Performs the setup work of the first runs while the user is reading, and releases resources after
 * a long idle period.
 */
import { collectGarbage } from '../v8-flags.ts'
import type { SimulationRunner } from './simulation-runner.ts'
import { executeSingleRun } from './single-run.ts'
import { createWarmUpLab } from './warm-up-lab.ts'

/** A user may read for this long before starting a run. */
const defaultIdleMs = 15 * 60_000
/** The minimum pause between steps, during which requests are received. */
const minPauseMs = 50
/** The process starts with the window, whose lesson and editor need the CPU first. */
const firstPauseMs = 1_200

type Step = () => Promise<void>

/** Keeps a lab process ready for its next request. */
export class WarmUpScheduler {
  readonly #runner: SimulationRunner
  readonly #enqueue: (step: Step) => Promise<void>
  readonly #idleMs: number
  /** The remaining warm-up steps. */
  #steps: Step[]
  #isRunning = false
  #timer: NodeJS.Timeout | undefined

  /** `enqueue` runs a step after earlier requests, so a request waits for at most one step. */
  constructor(
    runner: SimulationRunner,
    enqueue: (step: Step) => Promise<void>,
    idleMs = defaultIdleMs,
  ) {
    this.#runner = runner
    this.#enqueue = enqueue
    this.#idleMs = idleMs
    const run = (hasDatabase: boolean) => () => executeWarmUpRun(runner, hasDatabase)
    // A real run that came first has started the databases that it needs.
    const database = async () => (runner.pool.isUsed ? undefined : runner.pool.warm())
    // Each database takes about 20 MB, so the preparation of a lab starts any beyond the second.
    this.#steps = [run(false), database, run(true), database]
  }

  /** Signals a current or expected request. Resolves when the warm-up has finished. */
  async notifyActivity(): Promise<void> {
    clearTimeout(this.#timer)
    if (this.#isRunning) return
    this.#isRunning = true
    // The initial pause lets pending requests run first.
    let pauseMs = firstPauseMs
    while (this.#steps.length > 0) {
      await new Promise((resolve) => setTimeout(resolve, pauseMs))
      await this.#enqueue(async () => {
        const startMs = performance.now()
        await this.#steps.shift()!().catch((error: unknown) => this.#abort(error))
        // Work at most half of the time, which leaves CPU for the user's actions.
        pauseMs = Math.max(minPauseMs, performance.now() - startMs)
      })
    }
    this.#isRunning = false
    this.#timer = setTimeout(
      () => void this.#enqueue(() => this.#releaseResources()),
      this.#idleMs,
    ).unref()
  }

  /** A warm-up failure is only logged. The next request creates whatever it needs. */
  #abort(error: unknown): void {
    process.stderr.write(`Warm-up failed and was canceled: ${error}\n`)
    this.#steps = []
    this.#runner.pool.close()
  }

  async #releaseResources(): Promise<void> {
    const { pool, checks } = this.#runner
    pool.close()
    checks.close()
    collectGarbage()
    this.#steps = [() => pool.warm()]
  }
}

/** Executes a small hidden run to warm up the JIT compiler and PostgreSQL. */
async function executeWarmUpRun(runner: SimulationRunner, hasDatabase: boolean): Promise<void> {
  // A real run came first, and its prepared databases must not be discarded.
  if (runner.pool.isUsed) return
  runner.stopping = false
  const lab = createWarmUpLab(hasDatabase)
  const spec = { lab, variant: 'pattern', scenario: 'warm', seed: 1, knobs: {} }
  await executeSingleRun(runner, 0, spec, (message) => {
    if (message.type !== 'report' || message.report.type !== 'done') return
    const { error } = message.report.result
    if (error !== null && error.code !== 'stopped')
      throw new Error(`The warm-up run failed: ${error.message}`)
  })
  runner.pool.discardPrepared()
}
