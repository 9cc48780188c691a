/** Implements Electron's `utilityProcess` with Node's `fork`. */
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

  constructor(program: string, args: readonly string[], { execArgv = [], env, stdio }: Options) {
    super()
    const errors = stdio?.[2] ?? 'inherit'
    this.stderr = errors === 'pipe' ? new PassThrough() : null
    // Electron accepts Chromium flags, of which `--js-flags` configures V8. It ignores Node flags.
    const flags = execArgv.flatMap((arg) => /^--js-flags=(.*)/.exec(arg)?.[1]?.split(' ') ?? [])
    const child = fork(program, [...args], {
      execArgv: [...flags, '--require', process.env.ORRERY_PARENT_PORT!],
      // A missing or empty environment means that the child inherits the parent's.
      env: env === undefined || Object.keys(env).length === 0 ? process.env : env,
      stdio: ['ignore', stdio?.[1] ?? 'inherit', errors, 'ipc'],
      serialization: 'advanced',
    })
    this.#child = child
    if (this.stderr) child.stderr!.pipe(this.stderr)
    child.on('message', (message) => this.emit('message', message))
    child.once('spawn', () => this.emit('spawn'))
    // Electron emits `exit` as soon as the process ends, even if output is still unread.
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
  fork: (program: string, args: readonly string[] = [], options: Options = {}) =>
    new UtilityProcess(program, args, options),
}
