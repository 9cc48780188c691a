/** Verifies that every advertised import loads, and that unsupported APIs fail with a reason. */

import { expect, test } from 'vitest'
import { builtinModules, findBuiltinModule } from '../../app/model/protocol/builtin-modules.ts'
import { bundledPackages, listPackageSpecifiers } from '../../app/model/sdk/libraries.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { createProgramSpec, runProgram } from './run-program.ts'

const specifiers = [
  ...bundledPackages.flatMap(listPackageSpecifiers),
  ...Object.keys(builtinModules).filter((name) => !findBuiltinModule(name)!.isInternal),
  ...['node:buffer', 'node:events'],
]
const run = (service: string, host: 'simulation' | 'threads' = 'simulation', endMs?: number) => {
  const app = `import { handle, log } from 'orrery'; handle('go', () => {});${service}`
  return runProgram(supervisor, { ...createProgramSpec({ 'app.ts': app }, undefined, endMs), host })
}

test.each(['simulation', 'threads'] as const)('loads every specifier (%s)', async (host) => {
  // Real threads refuse a service that uses WebSockets or Kafka.
  const supported = specifiers.filter(
    (name) => host === 'simulation' || !/^(ws|kafkajs)$/.test(name),
  )
  const lines = supported.map(
    (specifier, i) => `import * as module${i} from '${specifier}'
      // dotenv/config has only a side effect.
      if (Reflect.ownKeys(module${i}.default ?? module${i}).length > 0 || ${specifier === 'dotenv/config'}) log('${specifier}')`,
  )
  // On threads, loading takes real time.
  const { result, texts } = await run(lines.join('\n'), host, 6_000)
  expect(result).toMatchObject({ error: null, uncaught: [] })
  expect(texts).toEqual(supported)
})

test('runs timers, ticks, hashes, and random values of libraries on threads', async () => {
  const service = `import { setTimeout } from 'node:timers/promises'
    import DataLoader from 'dataloader'
    import pRetry from 'p-retry'
    import { v5, v7, version } from 'uuid'
    const loader = new DataLoader(async (keys) => keys.map(() => keys.length))
    log(await Promise.all([loader.load(1), loader.load(2)]).then(String))
    log(await pRetry((n) => (n < 2 ? Promise.reject(new Error()) : n), { minTimeout: 1 }))
    log(await setTimeout(1, version(v7())))
    log(v5('example.com', v5.DNS))`
  const { result, texts } = await run(service, 'threads')
  expect(result).toMatchObject({ error: null, uncaught: [] })
  expect(texts).toEqual(['2,2', '2', '7', 'cfbff0d1-9375-5685-968c-48ce8b15ae17'])
})

test.each([
  [
    "import { createSign } from 'node:crypto'; createSign('sha256')",
    "`createSign` from 'node:crypto' is not available in the simulation. Only hashes, HMAC,",
  ],
  [
    "import { createHash } from 'node:crypto'; createHash('sha3-256')",
    "The hash algorithm 'sha3-256' is not available in the simulation. Use one of: md5, sha1,",
  ],
  [
    "import { X509Certificate } from 'node:crypto'; log(X509Certificate)",
    "'node:crypto' has no 'X509Certificate', although it does in Node.js.",
  ],
  [
    "import { RateLimiterClusterMaster as Master } from 'rate-limiter-flexible'; new Master()",
    "from 'node:cluster' is not available in the simulation. Increase the `replicas`",
  ],
  [
    "import { generateKeyPair } from 'jose'; await generateKeyPair('RS256')",
    'is not available in the simulation. Use HMAC',
  ],
  ["import assert from 'node:assert'; assert.deepStrictEqual([1], [2])", 'to be deeply equal to'],
])('explains the failure of %s', async (service, message) => {
  const { result } = await run(service)
  expect(result.error).toMatchObject({ message: expect.stringContaining(message), line: 1 })
})
