/** Runs each service of a program as a process of Node.js 26, on loopback ports. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import net from 'node:net'
import { findFreePorts } from '../../workers/servers/infrastructure/private-rabbitmq.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { type ProductionProgram, programPrelude } from './program-types.ts'

const prelude = `${programPrelude}
  import { Server as LoopbackServer } from 'node:net'
  const { listen: listenAnywhere } = LoopbackServer.prototype
  LoopbackServer.prototype.listen = function (port, ...rest) {
    return listenAnywhere.call(this, Number(port), '127.0.0.1', rest.find((it) => typeof it === 'function'))
  }
  const work = async (ms, { blocking } = {}) => {
    if (!blocking) return delay(ms)
    for (const end = Date.now() + ms; Date.now() < end; );
  }
  await fetch('data:,');`

const epilogue = `
  process.on('message', async () => process.send({ value: await run() }))
  setTimeout(() => process.send({}), 50)`

const patienceMs = 40_000

/** Forwards connections to the port of a URL until `hold` is called. */
async function startProxy(target: string) {
  const url = new URL(target)
  const port = Number(url.port)
  const sockets: net.Socket[] = []
  const server = net.createServer((client) => {
    const upstream = net.connect(port, '127.0.0.1')
    sockets.push(client, upstream)
    client.on('error', () => {}).pipe(upstream)
    upstream.on('error', () => {}).pipe(client)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  url.port = String((server.address() as net.AddressInfo).port)
  return {
    url: url.href.replace(/\/$/, ''),
    hold: (): void => {
      for (const socket of sockets) socket.unpipe().pause()
    },
    close: (): void => {
      for (const socket of sockets) socket.destroy()
      server.close()
    },
  }
}

/** `serverVariables` has the addresses of the servers that the program needs. */
export async function runOnNode(
  { services, fault }: ProductionProgram,
  serverVariables: Readonly<Record<string, string>> = {},
): Promise<unknown> {
  const names = Object.keys(services)
  const ports = await findFreePorts(names.length)
  const env: Record<string, string> = { ...serverVariables, NODE_ENV: 'production' }
  for (const [index, name] of names.entries())
    env[`${name.toUpperCase()}_URL`] = `http://127.0.0.1:${ports[index]}`
  const variable = fault?.target === 'broker' ? 'AMQP_URL' : `${fault?.target.toUpperCase()}_URL`
  const proxy = fault?.kind === 'partition' ? await startProxy(env[variable]!) : null
  if (proxy !== null) env[variable] = proxy.url
  const children = new Map<string, ChildProcess>()
  const receive = (child: ChildProcess): Promise<{ value?: unknown }> =>
    new Promise((resolve, reject) => {
      setTimeout(reject, patienceMs, new Error('A service did not answer.')).unref()
      child.once('message', resolve).once('exit', () => reject(new Error('A service exited.')))
    })
  try {
    for (const [index, name] of names.entries()) {
      // The package `redis` only re-exports this one, which the repository has.
      const source = services[name]!.replace("from 'redis'", "from '@redis/client'")
      const code = prelude + source + epilogue
      const child = spawn(process.execPath, ['--input-type=module', '-e', code], {
        cwd: repositoryRoot,
        env: { ...env, PORT: String(ports[index]) },
        stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
      })
      children.set(name, child)
      await receive(child)
    }
    const applyFault = (): unknown => (proxy ? proxy.hold() : children.get(fault!.target)!.kill(9))
    if (fault?.atMs === 0) applyFault()
    else if (fault) setTimeout(applyFault, fault.atMs)
    children.get('api')!.send({})
    return (await receive(children.get('api')!)).value
  } finally {
    await Promise.all([...children.values()].map((it) => it.kill('SIGKILL') && once(it, 'exit')))
    proxy?.close()
  }
}
