/** Confirms the results of the programs on Node.js 26 with PostgreSQL, RabbitMQ, and Redis. */

import os from 'node:os'
import path from 'node:path'
import { createClient } from '@redis/client'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import { readMachineInfo } from '../../app/simulation/supervisor/machine-info.ts'
import {
  findFreePorts,
  isListening,
} from '../../workers/servers/infrastructure/private-rabbitmq.ts'
import { WatchedProcess } from '../../workers/servers/infrastructure/watched-process.ts'
import { findRedisProgram } from '../../workers/servers/interprocess/find-programs.ts'
import {
  type ExistingServers,
  hasServers,
  serverTestTimeoutMs,
  startExistingServers,
} from '../servers/existing-servers.ts'
import { requires } from '../support/prerequisites.ts'
import { blockingPrograms } from './blocking-programs.ts'
import { databasePrograms, overlappingPrograms } from './database-programs.ts'
import { disconnectPrograms } from './disconnect-programs.ts'
import { eventLoopPrograms } from './event-loop-programs.ts'
import { httpPrograms } from './http-programs.ts'
import { usesPackage } from './program-types.ts'
import { runOnNode } from './run-on-node.ts'
import { streamPrograms } from './stream-programs.ts'

const programs = [
  ...overlappingPrograms,
  ...databasePrograms,
  ...eventLoopPrograms,
  ...streamPrograms,
  ...httpPrograms,
  ...disconnectPrograms,
  ...blockingPrograms,
]
const withServers = programs.filter((program) =>
  ['pg', 'amqplib', 'redis'].some((name) => usesPackage(program, name)),
)
const redisProgram = findRedisProgram(readMachineInfo(process.env, path.delimiter, os.tmpdir()))

// The programs depend on real time, so a busy machine can disturb one attempt.
const options = { retry: 1 }

describe('on Node.js', () => {
  const others = programs.filter((program) => !withServers.includes(program))
  test.each(others)('$title', options, async (program) => {
    expect(await runOnNode(program)).toEqual(program.result)
  })
})

describe.runIf(requires(hasServers && redisProgram, 'PostgreSQL, RabbitMQ, and Redis servers'))(
  'with servers',
  () => {
    let servers: ExistingServers
    let redis: WatchedProcess
    let redisUrl: string

    beforeAll(async () => {
      const [port] = await findFreePorts(1)
      const args = ['--bind', '127.0.0.1', '--port', `${port}`, '--save', '']
      redis = new WatchedProcess([redisProgram!, ...args], {})
      redisUrl = `redis://127.0.0.1:${port}`
      servers = await startExistingServers(process.env.ORRERY_RABBITMQ_4)
      await vi.waitUntil(() => isListening(port!), { timeout: serverTestTimeoutMs })
    }, serverTestTimeoutMs)
    afterAll(() => Promise.all([servers?.stop(), redis?.kill()]))

    test.each(withServers)('$title', options, async (program) => {
      const url = servers.formatPostgresUrl('orrery')
      const admin = new pg.Client(url)
      await admin.connect()
      await admin.query('drop schema if exists public cascade; create schema public')
      await admin.end()
      const cache = await createClient({ url: redisUrl }).connect()
      await cache.flushAll()
      cache.destroy()
      const variables = {
        PGHOST: new URL(url).searchParams.get('host')!,
        PGUSER: 'orrery',
        PGDATABASE: 'postgres',
        AMQP_URL: servers.urls.amqp,
        REDIS_URL: redisUrl,
      }
      expect(await runOnNode(program, variables)).toEqual(program.result)
    })
  },
)
