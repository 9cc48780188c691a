/** A private Redis server on a Unix socket, which a test can pause, kill, and start again. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'

export const redisInstallation = process.env.ORRERY_REDIS

export class RedisServer {
  readonly #folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-redis-'))
  readonly socket = path.join(this.#folder, 'socket')
  #process: ChildProcess | undefined

  start(): Promise<void> {
    const args = ['--port', '0', '--unixsocket', this.socket, '--save', '', '--dir', this.#folder]
    // This makes an idle server notice the timeouts of blocking commands sooner.
    args.push('--hz', '500')
    const child = spawn(path.join(redisInstallation!, 'bin', 'redis-server'), args)
    this.#process = child
    return new Promise((resolve, reject) => {
      let output = ''
      child.on('error', reject).on('exit', () => reject(new Error(`Redis exited: ${output}`)))
      child.stdout.on('data', (text) => {
        output += text
        if (/ready to accept/i.test(output)) resolve()
      })
    })
  }
  pause(): void {
    this.#process!.kill('SIGSTOP')
  }
  resume(): void {
    this.#process!.kill('SIGCONT')
  }
  async kill(): Promise<void> {
    if (this.#process?.kill('SIGKILL')) await once(this.#process, 'exit')
  }
  async remove(): Promise<void> {
    await this.kill()
    rmSync(this.#folder, { recursive: true })
  }
}
