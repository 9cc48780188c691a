/** Runs service files as ordinary Node.js processes that serve HTTP on 127.0.0.1. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { repositoryRoot } from '../support/source-files.ts'

/** Service code in plain JavaScript, by name. It can use `serve`, `handle`, `log`, and `sleep`. */
export type ServiceSources = Readonly<Record<string, string>>

/** Implements those functions, and resolves a service's name to its port in `fetch`. */
const prelude = `
import { serve as listen } from '@hono/node-server'
import { setTimeout as sleep } from 'node:timers/promises'
const ports = JSON.parse(process.env.PORTS)
const fetch = (url, init) => {
  const { hostname, pathname, search } = new URL(url)
  if (!(hostname in ports)) throw new Error('Unknown service ' + hostname)
  return globalThis.fetch('http://127.0.0.1:' + ports[hostname] + pathname + search, init)
}
const log = (text) => process.send({ text })
const serve = (fetch) => listen({ fetch, port: 0, hostname: '127.0.0.1' }, (it) => process.send(it))
const handle = (_, run) => run().then(() => process.send({ isDone: true }))
`

/**
 * Starts the services in order, so each can call the earlier ones, and returns their log when the
 * handler of the last one has finished. `onLog` can send signals to the processes.
 */
export async function runNodeProcesses(
  services: ServiceSources,
  onLog: (text: string, kill: (service: string, signal: NodeJS.Signals) => void) => void,
): Promise<string[]> {
  const processes = new Map<string, ChildProcess>()
  const ports: Record<string, number> = {}
  const logs: string[] = []
  try {
    for (const [name, source] of Object.entries(services)) {
      const child = spawn(process.execPath, ['--input-type=module', '-e', prelude + source], {
        cwd: repositoryRoot,
        env: { ...process.env, PORTS: JSON.stringify(ports) },
        stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
      })
      processes.set(name, child)
      await new Promise<void>((resolve, reject) => {
        child.on('exit', () => reject(new Error(`${name} exited early.`)))
        child.on('message', ({ text, port }: { text?: string; port?: number }) => {
          if (port !== undefined) ports[name] = port
          if (text === undefined) return resolve()
          logs.push(text)
          onLog(text, (service, signal) => processes.get(service)!.kill(signal))
        })
      })
    }
    return logs
  } finally {
    await Promise.all([...processes.values()].map((it) => it.kill('SIGKILL') && once(it, 'exit')))
  }
}
