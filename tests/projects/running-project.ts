/** Runs an exported project as its README says, on private servers. */
import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { randomInt } from 'node:crypto'
import { once } from 'node:events'
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs'
import net from 'node:net'
import path from 'node:path'
import { promisify } from 'node:util'
import pg from 'pg'
import { expect, onTestFailed, onTestFinished, vi } from 'vitest'
import type { ProjectInstance } from '../../app/content/project/create-manifest.ts'
import { isListening } from '../../workers/servers/infrastructure/private-rabbitmq.ts'
import { repositoryRoot } from '../support/source-files.ts'

const composeFolder = path.join(process.env.ORRERY_COMPOSE ?? '/usr/local', 'bin')
/** Has Node.js, npm, Compose, and the system's programs. */
export const projectPath = `${path.dirname(process.execPath)}:${composeFolder}:/usr/bin:/bin`
/** Allows for a very busy machine. */
export const patience = { timeout: 90_000, interval: 250 }

const execute = promisify(execFile)

export interface ServerVariables extends NodeJS.ProcessEnv {
  readonly POSTGRES_URL: string
}

/** These ports are below the range from which the system assigns those of clients. */
async function findFreeRange(count: number): Promise<number> {
  const first = randomInt(10_000, 30_000)
  const servers = Array.from({ length: count }, (_, i) =>
    net.createServer().listen(first + i, '127.0.0.1'),
  )
  const results = await Promise.allSettled(servers.map((server) => once(server, 'listening')))
  await Promise.all(servers.map((server) => once(server.close(), 'close')))
  return results.every(({ status }) => status === 'fulfilled') ? first : findFreeRange(count)
}

export class RunningProject {
  readonly instances: readonly ProjectInstance[]
  output = ''
  readonly #folder: string
  readonly #env: ServerVariables
  readonly #launchers: ChildProcess[] = []

  constructor(folder: string, variables: ServerVariables) {
    this.#folder = folder
    this.#env = { PATH: projectPath, HOME: folder, ...variables }
    this.instances = JSON.parse(this.#read('services.json')).instances
    this.#linkDependencies()
    onTestFinished(() => this.stop())
    onTestFailed(() => void process.stderr.write(this.output.slice(-4_000)))
  }

  #read(file: string): string {
    return readFileSync(path.join(this.#folder, file), 'utf8')
  }

  /** Replaces `npm install`, so a service can import only what `package.json` pins. */
  #linkDependencies(): void {
    for (const [name, version] of Object.entries(
      JSON.parse(this.#read('package.json')).dependencies,
    )) {
      const link = path.join(this.#folder, 'node_modules', name)
      // The package `redis` adds only the commands of modules to this client.
      const installed = name === 'redis' ? '@redis/client' : name
      mkdirSync(path.dirname(link), { recursive: true })
      symlinkSync(path.join(repositoryRoot, 'node_modules', installed), link)
      expect(JSON.parse(this.#read(`node_modules/${name}/package.json`)).version).toBe(version)
    }
  }

  getPort(offset: number): number {
    return Number(this.#env.FIRST_PORT) + offset
  }

  async run(command: string): Promise<string> {
    const options = { cwd: this.#folder, env: this.#env, timeout: patience.timeout }
    return (await execute('sh', ['-c', command], options)).stdout
  }

  async checkComposeFile(): Promise<void> {
    const config = await this.run('docker-compose --profile optional config --format json')
    const services: Record<string, { ports?: { host_ip: string }[] }> = JSON.parse(config).services
    for (const { name } of this.instances) expect(Object.keys(services)).toContain(name)
    const ports = Object.values(services).flatMap((service) => service.ports ?? [])
    expect(new Set(ports.map((port) => port.host_ip))).toEqual(new Set(['127.0.0.1']))
  }

  /** Runs the script of `npm start`, and waits for the ports of these instances. */
  async start(instances: readonly ProjectInstance[]): Promise<void> {
    if (instances.length === 0) return
    this.#env.FIRST_PORT ??= String(await findFreeRange(this.instances.length))
    const [program, ...args] = JSON.parse(this.#read('package.json')).scripts.start.split(' ')
    const names = instances.map(({ name }) => name)
    const launcher = spawn(program, [...args, ...names], { cwd: this.#folder, env: this.#env })
    this.#launchers.push(launcher)
    for (const stream of [launcher.stdout, launcher.stderr])
      stream.on('data', (chunk) => (this.output += chunk))
    for (const { name, portOffset } of instances) {
      await expect.poll(() => this.output, patience).toContain(`${name} | Starting`)
      if (portOffset === undefined) continue
      await expect.poll(() => isListening(this.getPort(portOffset)), patience).toBe(true)
    }
  }

  async stop(): Promise<void> {
    const running = this.#launchers.splice(0).filter((launcher) => launcher.kill())
    await Promise.all(running.map((launcher) => once(launcher, 'close')))
  }

  listRequests(program = 'curl'): string[] {
    return (
      this.#read('README.md').match(new RegExp(String.raw`^${program} (?:.*\\\n)*.*`, 'gm')) ?? []
    )
  }

  /** Replaces the default port in a command of the README. */
  localize(command: string): string {
    return command.replace(
      /(?<=127\.0\.0\.1:)\d+/,
      (port) => `${this.getPort(Number(port) - 3000)}`,
    )
  }

  /** Returns the body. A request is repeated until it succeeds, as the labs' timeouts are short. */
  send(command: string): Promise<string> {
    const local = this.localize(command)
    return vi.waitFor(async () => {
      const response = await this.run(local)
      expect(response, command).toMatch(/^HTTP\/1.1 2/)
      return response.slice(response.indexOf('\r\n\r\n') + 4)
    }, patience)
  }

  async dropDatabases(): Promise<void> {
    const client = new pg.Client({ connectionString: this.#env.POSTGRES_URL })
    await client.connect()
    try {
      for (const name of new Set(this.instances.flatMap(({ database }) => database ?? [])))
        await client.query(`drop database if exists ${pg.escapeIdentifier(name)} with (force)`)
    } finally {
      await client.end()
    }
  }

  /** Returns the sorted rows, each with spaces between its values. */
  async query(service: string, text: string): Promise<string[]> {
    const { database, env } = this.instances.find((instance) => instance.service === service)!
    const url = new URL(this.#env.POSTGRES_URL)
    url.pathname = database!
    const client = new pg.Client({ connectionString: url.href, options: env.PGOPTIONS })
    await client.connect()
    try {
      const { rows } = await client.query({ text, rowMode: 'array' })
      return rows.map((row) => row.join(' ')).sort()
    } finally {
      await client.end()
    }
  }
}
