/** Runs a server and a client as Node.js processes, with a proxy that can hold back all traffic. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { type AddressInfo, connect, createServer, type Socket } from 'node:net'
import { onTestFinished } from 'vitest'
import { repositoryRoot } from '../support/source-files.ts'

const prelude = `import { setTimeout as sleep } from 'node:timers/promises'
const log = (...values) => process.send({ text: JSON.stringify(values) })
const port = 0
const announce = (address) => process.send(address)
const fault = (step) => new Promise((resolve) => process.once('message', resolve).send({ step }))
const settle = () => fault('settle')
`

interface Report {
  readonly text?: string
  readonly step?: 'kill' | 'partition' | 'heal' | 'settle'
}

function start(source: string, logs: string[]): ChildProcess {
  const args = ['--input-type=module', '-e', prelude + source]
  const child = spawn(process.execPath, args, {
    cwd: repositoryRoot,
    env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  })
  onTestFinished(() => void child.kill('SIGKILL'))
  return child.on('message', ({ text }: Report) => text && logs.push(text))
}

/** Resolves when the client has exited. The server's log can still grow after that. */
export async function runOnNode(serverSource: string, clientSource: string) {
  const logs = { server: [] as string[], client: [] as string[] }
  const server = start(serverSource, logs.server)
  const [{ port }] = await once(server, 'message')
  let held: (() => void)[] | null = null
  const forward = (from: Socket, to: Socket): void => {
    const pass = (task: () => void) => (held === null ? task() : held.push(task))
    from.on('data', (data) => pass(() => to.write(data)))
    from.on('error', () => {}).on('close', () => pass(() => to.end()))
    onTestFinished(() => void from.destroy())
  }
  const proxy = createServer((socket) => {
    const upstream = connect(port, '127.0.0.1')
    forward(socket, upstream)
    forward(upstream, socket)
  }).listen(0, '127.0.0.1')
  onTestFinished(() => void proxy.close())
  await once(proxy, 'listening')

  const origin = `const origin = 'ws://127.0.0.1:${(proxy.address() as AddressInfo).port}'`
  const client = start(`${origin}\n${clientSource}\nawait settle()\nprocess.exit()`, logs.client)
  const count = (lines: string[], event: string): number =>
    lines.filter((line) => line.startsWith(`["${event}"`)).length
  /** Whether the server has yet to see an opening or a closure that the client has seen. */
  const isServerBehind = (): boolean =>
    count(logs.server, 'connection') < count(logs.client, 'open') ||
    count(logs.server, 'close') < Math.min(count(logs.client, 'open'), count(logs.client, 'close'))
  client.on('message', async ({ step }: Report) => {
    if (step === undefined) return
    while (held === null && !server.killed && isServerBehind()) await once(server, 'message')
    if (step === 'partition') held = []
    else if (step === 'heal') {
      for (const task of held ?? []) task()
      held = null
    } else if (step === 'kill') {
      proxy.close()
      server.kill('SIGKILL')
    }
    client.send({})
  })
  await once(client, 'exit')
  return logs
}
