/** `utilityProcess` over Node's fork, with Electron's ways of starting, talking and ending. */
import { type ChildProcess, fork } from 'node:child_process'
import { EventEmitter } from 'node:events'
import os from 'node:os'
import { PassThrough } from 'node:stream'

const alive = new Set<ChildProcess>()
process.once('exit', () => {
  for (const child of alive) child.kill('SIGKILL')
})

interface Options {
  readonly execArgv?: readonly string[]
  readonly env?: NodeJS.ProcessEnv
  readonly stdio?: readonly ('ignore' | 'pipe' | 'inherit')[]
}

class UtilityProcess extends EventEmitter {
  readonly stderr: PassThrough | null
  #child: ChildProcess | null

  constructor(program: string, words: readonly string[], { execArgv = [], env, stdio }: Options) {
    super()
    const errors = stdio?.[2] ?? 'inherit'
    this.stderr = errors === 'pipe' ? new PassThrough() : null
    // Chromium's switches are taken, of which one is for the language; Node's own are not known.
    const flags = execArgv.flatMap((word) => /^--js-flags=(.*)/.exec(word)?.[1]?.split(' ') ?? [])
    const child = fork(program, [...words], {
      execArgv: [...flags, '--require', process.env.ORRERY_PARENT_PORT!],
      // None at all means: like main's own.
      env: env === undefined || Object.keys(env).length === 0 ? process.env : env,
      stdio: ['ignore', stdio?.[1] ?? 'inherit', errors, 'ipc'],
      serialization: 'advanced',
    })
    this.#child = child
    if (this.stderr) child.stderr!.pipe(this.stderr)
    child.on('message', (message) => this.emit('message', message))
    child.once('spawn', () => this.emit('spawn'))
    // Not when all is read, but as soon as it has ended.
    child.once('exit', (code, signal) => {
      this.#child = null
      try {
        this.emit('exit', signal === null ? code : os.constants.signals[signal])
      } finally {
        this.stderr?.removeAllListeners()
      }
    })
    alive.add(child)
    child.once('exit', () => alive.delete(child))
  }

  get pid(): number | undefined {
    return this.#child?.pid
  }

  postMessage(message: unknown): void {
    if (this.#child?.connected) this.#child.send(message as object, () => {})
  }

  kill(): boolean {
    return this.#child?.kill('SIGTERM') ?? false
  }
}

/** Electron's `utilityProcess`. */
export const utilityProcess = {
  fork: (program: string, words: readonly string[] = [], options: Options = {}) =>
    new UtilityProcess(program, words, options),
}
