/** A minimal stand-in for the engine, in which tests run compiled code and observe its calls. */
import { Script } from 'node:vm'
import {
  consoleMethods,
  lineTrackedDbMethods,
  lineTrackedFunctionNames,
} from '../../app/model/protocol/compiled-module.ts'
import type { RunProblem } from '../../app/model/protocol/run-types.ts'
import { exponentiate } from '../../app/simulation/math/power.ts'
import { createSdkCoroutineVariants } from '../../app/simulation/platform/sdk/coroutine-variants.ts'
import { compileService } from '../compile.ts'

/** A recorded call to the line-tracking variant of an SDK function. */
export interface RecordedSdkCall {
  readonly sdkFunction: string
  readonly line: number
  readonly args: readonly unknown[]
}
type Handler = (payload: unknown) => unknown
type Task = { atMs: number; request: number; run: () => void }

/** Thrown by {@link CompiledServiceHarness.start} if the source does not compile. */
class HarnessCompileError extends Error {
  readonly problem: RunProblem
  constructor(problem: RunProblem) {
    super(problem.message)
    this.problem = problem
  }
}

/** Runs one service in virtual time. Each event restores the request that scheduled it. */
export class CompiledServiceHarness {
  readonly recordedCalls: RecordedSdkCall[] = []
  /** The first argument of each `log` call, and the request that was current. */
  readonly logged: [value: unknown, request: number][] = []
  readonly errors: string[] = []
  readonly handlers = new Map<string, Handler>()
  /** Set to false to observe the behavior without context restoration. */
  restoring = true
  /** Set to true to simulate a crash, after which no await resumes. */
  isCrashed = false
  maxTurns = 1000
  maxAwaits = 100
  nowMs = 0
  request = 0
  #turns = 0
  #awaits = 0
  #tasks: Task[] = []

  /** Compiles and starts a service, and resolves when the startup event has finished. */
  async start(source: string, file = 'order.ts'): Promise<void> {
    const result = compileService(file, source)
    if (!result.ok) throw new HarnessCompileError(result.problem)
    const { code, imports } = result.module
    const bindings = new Map<string, unknown>(Object.entries(this.#guards()))
    for (const word of lineTrackedFunctionNames)
      bindings.set(`$${word}`, this.#createTrackedFunction(word))
    const adapters = createSdkCoroutineVariants(Object.fromEntries(bindings))
    for (const [name, word] of Object.entries(adapters)) bindings.set(name, word)
    bindings.set('console', this.#console())
    for (const { name, as } of imports)
      bindings.set(as, name === 'db' ? this.#database() : this.#createFunction(name))
    const head = `(async function(${[...bindings.keys()].join()}){'use strict';`
    const body = new Script(`${head}${code}\n})`, { filename: file }).runInThisContext()
    await this.#event(() => {
      body(...bindings.values()).catch((error: Error) => this.errors.push(error.message))
    })
  }

  /** Sends requests 1 to `count` to `method`, 1 ms apart. Each request's payload is its number. */
  async sendRequests(count: number, method: string): Promise<void> {
    for (let n = 1; n <= count; n++) {
      this.#tasks.push({ atMs: this.nowMs + n, request: n, run: () => this.#invoke(method, n) })
    }
    await this.settle()
  }

  /** Runs scheduled events until none remain. */
  async settle(): Promise<void> {
    while (this.#tasks.length > 0) {
      this.#tasks.sort((a, b) => a.atMs - b.atMs)
      const task = this.#tasks.shift()!
      this.nowMs = task.atMs
      this.request = task.request
      await this.#event(task.run)
    }
  }

  async #event(run: () => void): Promise<void> {
    this.#turns = this.#awaits = 0
    run()
    // All microtasks run before the next macrotask, so this waits for the event to finish.
    await new Promise((resolve) => setImmediate(resolve))
  }

  #invoke(method: string, payload: unknown): void {
    const fail = (error: unknown) => this.errors.push((error as Error).message)
    try {
      Promise.resolve(this.handlers.get(method)!(payload)).catch(fail)
    } catch (error) {
      fail(error)
    }
  }

  #schedule(ms: number, run: () => void): void {
    this.#tasks.push({ atMs: this.nowMs + ms, request: this.request, run })
  }

  #guards() {
    return {
      $g: () => this.request,
      $r: (value: unknown, context: number) => {
        if (this.restoring) this.request = context
        return value
      },
      $s: (context: number) => {
        if (this.restoring) this.request = context
      },
      $b: (target: unknown) => target,
      $$pow: exponentiate,
      $w: (value: unknown, line: number) => {
        this.#awaits += 1
        if (this.#awaits === this.maxAwaits + 1) this.errors.push(`endless awaits at line ${line}`)
        return this.isCrashed || this.#awaits > this.maxAwaits ? new Promise(() => {}) : value
      },
      $t: (line: number) => {
        this.#turns += 1
        if (this.#turns > this.maxTurns) throw new RangeError(`endless loop at line ${line}`)
      },
    }
  }

  #createFunction(name: string) {
    const implementation = this.#implementations[name]
    return (...args: unknown[]) => implementation?.(...args)
  }

  #createTrackedFunction(sdkFunction: string) {
    const implementation = this.#createFunction(sdkFunction)
    return (line: number, ...args: unknown[]) => {
      this.recordedCalls.push({ sdkFunction, line, args })
      return implementation(...args)
    }
  }

  #console(): object {
    const createEntry = (name: string) => [`$${name}`, this.#createTrackedFunction(name)] as const
    return Object.fromEntries(consoleMethods.map(createEntry))
  }

  #database(): object {
    const connection: Record<string, unknown> = {}
    for (const method of lineTrackedDbMethods) {
      const run = (...args: unknown[]) => {
        if (method === 'transaction') return (args[0] as Handler)(connection)
        return this.#implementations.sleep!(1)
      }
      connection[method] = run
      connection[`$${method}`] = (line: number, ...args: unknown[]) => {
        this.recordedCalls.push({ sdkFunction: method, line, args })
        return run(...args)
      }
    }
    return connection
  }

  readonly #implementations: Record<string, (...args: unknown[]) => unknown> = {
    handle: (method, handler) => this.handlers.set(String(method), handler as Handler),
    log: (value) => {
      this.logged.push([value, this.request])
    },
    sleep: (ms) => new Promise<void>((resolve) => this.#schedule(Number(ms), resolve)),
    call: (_service, method, ms) =>
      new Promise((resolve, reject) => {
        const fail = () => reject(new Error('no'))
        this.#schedule(Number(ms), method === 'bad' ? fail : () => resolve(ms))
      }),
    setTimeout: (task, ms) => this.#schedule(Number(ms ?? 0), task as () => void),
  }
}
