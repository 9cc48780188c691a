/** Compares the simulated client and cache with the real client and a private Redis server. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { createClient } from '@redis/client'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { SeededRandom } from '../../app/engine/random.ts'
import { executeCommand } from '../../app/runtime/components/cache/execute-command.ts'
import { Keyspace } from '../../app/runtime/components/cache/keyspace.ts'
import { createRedisClasses } from '../../app/runtime/modules/redis/client.ts'
import { redisMethods } from '../../app/runtime/modules/redis/methods.ts'
import { readRepositoryFile } from '../support/source-files.ts'
import { type ClientCall, createArgumentGenerators, ttlUnitSeconds } from './random-commands.ts'

const installation = process.env.ORRERY_REDIS
if (!installation) {
  process.stderr.write(
    'The comparison with Redis is skipped. Set ORRERY_REDIS to an installation of Redis 8.4 or later.\n',
  )
}

const unorderedMethods = /^(keys|hKeys|hVals|sMembers|sInter|sUnion)$/

/** Removes what can differ between two correct servers. */
function normalize(method: string, reply: unknown): unknown {
  if (reply instanceof Error) return { error: reply.message }
  if (unorderedMethods.test(method)) return (reply as string[]).toSorted()
  if (method === 'scan') return (reply as { keys: string[] }).keys.toSorted()
  if (/^p?ttl$/i.test(method) && Number(reply) >= 0) {
    return Math.round(Number(reply) / ttlUnitSeconds / (method === 'ttl' ? 1 : 1000))
  }
  const round = (key: string, value: unknown) => {
    if (typeof value !== 'number') return value
    return `number ${key.endsWith('itude') ? value.toFixed(9) : value}`
  }
  return JSON.parse(JSON.stringify(reply, round))
}

const invoke = <Result>(target: object, [method, ...args]: ClientCall): Result =>
  Reflect.apply(Reflect.get(target, method), target, args) as Result

/** Executes one call, or several as a transaction. */
async function execute(client: object, calls: ClientCall[]): Promise<unknown> {
  if (calls.length === 1) {
    const reply = await invoke<Promise<unknown>>(client, calls[0]!).catch((error: Error) => error)
    return normalize(calls[0]![0], reply)
  }
  const transaction = invoke<object>(client, ['multi'])
  for (const call of calls) invoke(transaction, call)
  const replies = await invoke<Promise<unknown[]>>(transaction, ['exec']).catch(
    (error: { replies?: unknown[] }) => error.replies,
  )
  return replies?.map((reply, index) => normalize(calls[index]![0], reply)) ?? 'discarded'
}

test('declares, documents, and compares exactly the methods that exist', () => {
  const methods = [...redisMethods.keys()].sort()
  const [commands = ''] =
    /interface Commands \{.*?\n {2}\}/s.exec(readRepositoryFile('app/sdk/clients.d.ts')) ?? []
  expect(commands.match(/(?<=^ {4})\w+(?=\()/gm)?.sort()).toEqual(methods)
  expect([...createArgumentGenerators(new SeededRandom(1, 0)).keys()].sort()).toEqual(methods)
  const manual = readRepositoryFile('docs/components.md')
  expect(methods.filter((method) => !manual.includes(`\`${method}\``))).toEqual([])
})

describe.skipIf(!installation)('a real Redis server', () => {
  let folder: string
  let server: ChildProcess
  let real: { connect(): Promise<unknown>; flushAll(): Promise<unknown>; destroy(): void }

  beforeAll(async () => {
    folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-redis-'))
    const socket = path.join(folder, 'socket')
    const options = ['--port', '0', '--unixsocket', socket, '--save', '', '--dir', folder]
    server = spawn(path.join(installation!, 'bin', 'redis-server'), options, { stdio: 'ignore' })
    await once(server, 'spawn')
    await vi.waitUntil(() => existsSync(socket), { timeout: 60_000 })
    real = createClient({ socket: { path: socket, tls: false } })
    await real.connect()
  })
  afterAll(async () => {
    real?.destroy()
    if (server.kill()) await once(server, 'exit')
    rmSync(folder, { recursive: true })
  })

  test.each([1, 2, 3])('gives the same replies to random commands with seed %i', async (seed) => {
    await real.flushAll()
    const db = new Keyspace(Infinity)
    const { RedisClient } = createRedisClasses()
    const simulated = new RedisClient(async (name, args) =>
      executeCommand(db, Date.now(), name, args),
    )
    await simulated.connect()
    const random = new SeededRandom(seed, 0)
    const generators = createArgumentGenerators(random)
    // Additions are more frequent than other commands, so that the collections are not empty.
    const additions = ['hSet', 'sAdd', 'rPush', 'zAdd', 'zAdd', 'geoAdd', 'geoSearch', 'set']
    const methods = [...generators.keys(), ...additions, ...additions, ...additions]
    const drawCall = (): ClientCall => {
      const method = methods[Math.floor(random.float() * methods.length)]!
      return [method, ...generators.get(method)!()]
    }
    for (let step = 0; step < 2_000; step++) {
      const calls = Array.from({ length: random.chance(0.1) ? 3 : 1 }, drawCall)
      const [actual, expected] = [await execute(simulated, calls), await execute(real, calls)]
      expect(actual, `step ${step}: ${JSON.stringify(calls)}`).toEqual(expected)
    }
    await execute(simulated, [['flushAll']])
    expect(db.usedBytes).toBe(0)
  })
})
