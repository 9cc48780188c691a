import { type ChildProcess, spawnSync } from 'node:child_process'
import { EventEmitter, once } from 'node:events'

/** A process that a test started, with its output and its exit code. */
export class TestProcess {
  readonly child: ChildProcess
  /** Resolves with the exit code, or with null if a signal ended the process. */
  readonly ended: Promise<number | null>
  /** Everything that the process has written to stdout and stderr. */
  output = ''
  readonly #events = new EventEmitter()

  constructor(child: ChildProcess) {
    this.child = child
    this.ended = new Promise((resolve) => child.once('close', resolve))
    child.once('error', (error) => this.#append(error.message))
    for (const stream of [child.stdout, child.stderr])
      stream?.on('data', (bytes: Buffer) => this.#append(bytes.toString()))
  }

  get isRunning(): boolean {
    return this.child.exitCode === null && this.child.signalCode === null
  }

  /** Waits until the output matches the pattern, and returns the first group or the whole match. */
  waitForOutput(pattern: RegExp): Promise<string> {
    return new Promise((resolve, reject) => {
      const checkOutput = () => {
        const match = pattern.exec(this.output)
        if (match) resolve(match[1] ?? match[0])
      }
      this.#events.on('output', checkOutput)
      void this.ended.then((code) =>
        reject(
          new Error(`The process exited with ${code} before it wrote ${pattern}: ${this.output}`),
        ),
      )
      checkOutput()
    })
  }

  /** Sends SIGTERM and waits for the process to end. */
  stop(): Promise<number | null> {
    this.child.kill('SIGTERM')
    return this.ended
  }

  /** Kills a process that leads a process group, together with the other members of that group. */
  async kill(): Promise<void> {
    const { pid } = this.child
    if (pid === undefined || !this.isRunning) return
    const exited = once(this.child, 'exit')
    if (process.platform === 'win32') spawnSync('taskkill', ['/pid', String(pid), '/t', '/f'])
    else process.kill(-pid, 'SIGKILL')
    await exited
  }

  #append(text: string): void {
    this.output += text
    this.#events.emit('output')
  }
}
