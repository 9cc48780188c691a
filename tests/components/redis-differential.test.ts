/** Compares the simulated client and cache with the real client and a private Redis server. */

import { EventEmitter } from 'node:events'
import path from 'node:path'
import { createClient } from '@redis/client'
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { SeededRandom } from '../../app/simulation/engine/random.ts'
import { Blocked } from '../../app/simulation/platform/components/cache/command-arguments.ts'
import { CommandExecutor } from '../../app/simulation/platform/components/cache/command-executor.ts'
import { Keyspace } from '../../app/simulation/platform/components/cache/keyspace.ts'
import { CacheSession } from '../../app/simulation/platform/components/cache/session-commands.ts'
import { createRedisClientClass } from '../../app/simulation/platform/modules/redis/client.ts'
import type { ClientConnection } from '../../app/simulation/platform/modules/redis/client-connection.ts'
import { encodeMethodCall } from '../../app/simulation/platform/modules/redis/encode-command.ts'
import { createRedisErrors } from '../../app/simulation/platform/modules/redis/errors.ts'
import { redisMethods } from '../../app/simulation/platform/modules/redis/methods.ts'
import { nodeHostFunctions } from '../../workers/simulation/host-functions.ts'
import { createLuaScriptRunner } from '../../workers/simulation/lua/script-runner.ts'
import { requires } from '../support/prerequisites.ts'
import { readRepositoryFile, repositoryRoot } from '../support/source-files.ts'
import { luaScripts } from './lua-scripts.ts'
import { type ClientCall, createArgumentGenerators, ttlUnitSeconds } from './random-commands.ts'
import { RedisServer, redisInstallation } from './redis-server.ts'

const runLua = createLuaScriptRunner(path.join(repositoryRoot, 'out/libraries/lua.wasm'))

const createKeyspace = (seed = 1) => new Keyspace(Infinity, new SeededRandom(seed, 0), () => {})

const createExecutor = (db: Keyspace) =>
  new CommandExecutor(db, { ...nodeHostFunctions, runLua, drawSeed: () => 1 })

/** Creates a simulated client whose commands reach the cache without a network. */
function createSimulatedClient(db = createKeyspace(), executor = createExecutor(db)): object {
  const session = new CacheSession(1, () => {})
  const connection: Partial<ClientConnection> = {
    findObstacle: () => null,
    send: async (name, args) => {
      const reply = executor.execute(session, Date.now() * 1000, name, args)
      // Without another client, a blocking command times out.
      return reply instanceof Blocked ? null : reply
    },
  }
  const Client = createRedisClientClass(
    EventEmitter,
    createRedisErrors(),
    () => connection as ClientConnection,
  )
  return new Client({ url: 'redis://cache' })
}

/** Returns a call that sends the same command through a script or `sendCommand`, in lowercase. */
function sendIndirectly(call: ClientCall, usesScript: boolean): ClientCall {
  const [method, ...given] = call
  if (
    unorderedMethods.test(method) ||
    /scan|ttl|time|script|eval|xPendingRange|xInfoConsumers/i.test(method)
  )
    return call
  const { command, args } = encodeMethodCall(method, given)
  const words = [command, ...args].map((word) => word.toLowerCase())
  if (!usesScript) return ['sendCommand', words]
  // Redis has other messages for a wrong number of arguments in a script.
  const script =
    "local r = redis.pcall(unpack(ARGV)) return type(r) == 'table' and r.err and 'error' or { type(r), r }"
  return ['eval', script, { arguments: words }]
}

/** Two real servers return these in different orders, which a separate test compares. */
const unorderedMethods = /^(keys|sUnion)$/

/** Removes what can differ between two correct servers. */
function normalize(method: string, reply: unknown): unknown {
  if (reply instanceof Error) return { error: reply.message }
  if (unorderedMethods.test(method)) return (reply as string[]).toSorted()
  if (method === 'time') return (reply as string[]).map((part) => typeof part)
  if (method === 'scan') return (reply as { keys: string[] }).keys.toSorted()
  if (/^p?ttl$/i.test(method) && Number(reply) >= 0) {
    return Math.round(Number(reply) / ttlUnitSeconds / (method === 'ttl' ? 1 : 1000))
  }
  // The last digits of a coordinate differ, and a script receives it as a string.
  const round = (key: string, value: unknown) => {
    if (/^(idle|inactive|millisecondsSince)/.test(key)) return Number(value) >= 0
    const isCoordinate = typeof value !== 'object' && /^-?\d+\.\d{10,}(e-\d+)?$/.test(`${value}`)
    if (isCoordinate) return `${typeof value} ${Number(value).toFixed(9)}`
    return typeof value === 'number' ? `number ${value}` : value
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

/** Returns a function that draws one call or the calls of a transaction. */
function createCallGenerator(random: SeededRandom, filter: RegExp): () => ClientCall[] {
  const generators = createArgumentGenerators(random)
  // Additions are more frequent than other commands, so that the collections are not empty.
  const additions = ['hSet', 'sAdd', 'rPush', 'zAdd', 'zAdd', 'geoAdd', 'geoSearch', 'set']
  additions.push('xAdd', 'xGroupCreate', 'xReadGroup')
  const methods = [...generators.keys(), ...additions, ...additions, ...additions].filter((name) =>
    filter.test(name),
  )
  const drawCall = (): ClientCall => {
    const method = methods[Math.floor(random.float() * methods.length)]!
    return [method, ...generators.get(method)!()]
  }
  return () => {
    const calls = Array.from({ length: random.chance(0.1) ? 3 : 1 }, drawCall)
    if (calls.length === 1 && random.chance(0.4))
      calls[0] = sendIndirectly(calls[0]!, random.chance(0.5))
    return calls
  }
}

test.each([
  [Infinity, /./],
  [600, /./],
  [Infinity, /^x/],
  [Infinity, /^s(Add|Pop)$/],
])(
  'a standby has the keys of a primary with %d bytes after the methods %s',
  async (max, filter) => {
    const primary = new Keyspace(max, new SeededRandom(1, 0), () => {})
    const standby = createKeyspace(2)
    const [executor, replayer] = [createExecutor(primary), createExecutor(standby)]
    executor.onWrite = (write) => replayer.replay(write)
    const client = createSimulatedClient(primary, executor)
    const drawCalls = createCallGenerator(new SeededRandom(1, 0), filter)
    for (let step = 0; step < 1_500; step++) {
      const calls = drawCalls()
      await execute(client, calls)
      expect(standby.storedEntries, JSON.stringify(calls)).toEqual(primary.storedEntries)
    }
  },
)

test('declares and compares exactly the methods that exist', () => {
  const methods = [...redisMethods.keys()].sort()
  const [commands = ''] =
    /interface Commands \{.*?\n {2}\}/s.exec(readRepositoryFile('app/model/sdk/clients.d.ts')) ?? []
  expect(commands.match(/(?<=^ {4})\w+(?=\()/gm)?.sort()).toEqual(methods)
  expect([...createArgumentGenerators(new SeededRandom(1, 0)).keys()].sort()).toEqual(methods)
})

describe.runIf(requires(redisInstallation, 'a Redis server'))('a real Redis server', () => {
  let server: RedisServer
  let real: { flushAll(): Promise<unknown>; scriptFlush(): Promise<unknown>; destroy(): void }

  beforeAll(async () => {
    server = new RedisServer()
    await server.start()
    real = await createClient({ socket: { path: server.socket, tls: false } }).connect()
  })
  afterAll(() => {
    real?.destroy()
    return server.remove()
  })

  test('gives the same results for Lua scripts, including their numbers and errors', async () => {
    const simulated = createSimulatedClient()
    for (const script of luaScripts) {
      const call: ClientCall = ['eval', script, { keys: ['k'], arguments: ['1767225600123'] }]
      expect.soft(await execute(simulated, [call]), script).toEqual(await execute(real, [call]))
    }
  })

  test('has a fixed order exactly where two real servers agree', async () => {
    const otherServer = new RedisServer()
    onTestFinished(() => otherServer.remove())
    await otherServer.start()
    const other = await createClient({ socket: { path: otherServer.socket, tls: false } }).connect()
    const clients = [
      real,
      other,
      ...[1, 2].map((seed) => createSimulatedClient(createKeyspace(seed))),
    ]
    const reads: ClientCall[] = [
      ['sMembers', 's'],
      ['sInter', ['s', 's']],
      ['sUnion', ['s', 't']],
      ['hKeys', 'h'],
      ['keys', '*'],
      ['scan', '0', { COUNT: 25 }],
    ]
    for (const length of [30, 127, 128, 511, 512]) {
      for (const last of ['-1', 'x', 'é'.repeat(32), 'é'.repeat(33)]) {
        const names = [...Array.from({ length }, (_, i) => String((i * 389) % 1009)), last]
        const pairs = names.map((name) => [name, '1'])
        for (const client of clients) {
          await execute(client, [
            ['flushAll'],
            ['sAdd', 's', names],
            ['hSet', 'h', pairs],
            ['mSet', pairs],
            ['sRem', 's', '0'],
          ])
        }
        for (const read of reads) {
          const replies = await Promise.all(clients.map((client) => invoke(client, read)))
          const [a, b, c, d] = replies.map((reply) => JSON.stringify(reply))
          expect(c === d ? c : 'varies', `${read} of ${length} and ${last}`).toBe(
            a === b ? a : 'varies',
          )
        }
      }
    }
    other.destroy()
  })

  test.each([
    [1, /./],
    [2, /./],
    [3, /^[^x]/],
    [4, /^x/],
    [5, /^x|^del$/],
  ])(
    'gives the same replies to random commands with seed %i and methods %s',
    async (seed, filter) => {
      await real.flushAll()
      await real.scriptFlush()
      const db = createKeyspace()
      const simulated = createSimulatedClient(db)
      const random = new SeededRandom(seed, 0)
      const drawCalls = createCallGenerator(random, filter)
      for (let step = 0; step < 2_000; step++) {
        const calls = drawCalls()
        // An empty transaction reveals whether the call counts as a change of its key.
        const isWatched = typeof calls[0]![1] === 'string' && random.chance(0.5)
        const observe = async (client: object) => [
          isWatched && (await execute(client, [['watch', calls[0]![1]]])),
          await execute(client, calls),
          isWatched && (await execute(client, [])),
        ]
        const [actual, expected] = [await observe(simulated), await observe(real)]
        expect(actual, `step ${step}: ${JSON.stringify(calls)}`).toEqual(expected)
      }
      await execute(simulated, [['flushAll']])
      expect(db.usedBytes).toBe(0)
    },
  )
})
