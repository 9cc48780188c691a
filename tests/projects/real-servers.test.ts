/**
 * Runs the exported labs on plain Node.js with PostgreSQL, RabbitMQ, and Redis. Compose only
 * validates each file, and no test starts a container. kafka.test.ts has the labs that use Kafka.
 */

import { once } from 'node:events'
import { rmSync } from 'node:fs'
import http from 'node:http'
import os from 'node:os'
import path from 'node:path'
import { createClient } from '@redis/client'
import amqp from 'amqplib'
import * as fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { readMachineInfo } from '../../app/simulation/supervisor/machine-info.ts'
import { writeProject } from '../../workers/project-folder.ts'
import {
  findFreePorts,
  isListening,
} from '../../workers/servers/infrastructure/private-rabbitmq.ts'
import { WatchedProcess } from '../../workers/servers/infrastructure/watched-process.ts'
import { findRedisProgram } from '../../workers/servers/interprocess/find-programs.ts'
import { grpcurlFolder } from '../grpc/grpcurl.ts'
import {
  type ExistingServers,
  hasServers,
  serverTestTimeoutMs,
  startExistingServers,
} from '../servers/existing-servers.ts'
import { requires } from '../support/prerequisites.ts'
import { createSuiteFolder, writeFiles } from '../support/temporary-files.ts'
import { editedCode } from './edited-code.ts'
import { expectedEffects, publishers } from './expected-effects.ts'
import { useLabExport } from './export-lab.ts'
import { patience, projectPath, RunningProject } from './running-project.ts'

vi.setConfig({ testTimeout: serverTestTimeoutMs, hookTimeout: serverTestTimeoutMs })

const redisProgram = findRedisProgram(readMachineInfo(process.env, path.delimiter, os.tmpdir()))
const canRun = hasServers && redisProgram !== null

const seed = Number(process.env.ORRERY_SAMPLE_SEED ?? 1)
const shuffle = async <T>(items: T[]): Promise<T[]> =>
  (
    await fc.sample(fc.shuffledSubarray(items, { minLength: items.length }), { seed, numRuns: 1 })
  )[0]!

describe.runIf(requires(canRun, 'PostgreSQL, RabbitMQ, and Redis servers'))(
  'an exported project',
  () => {
    const exportLab = useLabExport()
    const suiteFolder = createSuiteFolder('orrery-projects-')
    const virtualHosts = Array.from({ length: 30 }, (_, index) => `project-${index}`)
    let servers: ExistingServers
    let redis: WatchedProcess
    let redisUrl: string

    beforeAll(async () => {
      const [port] = await findFreePorts(1)
      redis = new WatchedProcess(
        [redisProgram!, '--bind', '127.0.0.1', '--port', `${port}`, '--save', ''],
        {},
      )
      redisUrl = `redis://127.0.0.1:${port}`
      servers = await startExistingServers(process.env.ORRERY_RABBITMQ_4)
      await servers.controlBroker(
        'eval',
        `[begin rabbit_vhost:add(V, <<"test">>), rabbit_auth_backend_internal:set_permissions(
         <<"orrery">>, V, <<".*">>, <<".*">>, <<".*">>, <<"test">>) end
       || V <- [${virtualHosts.map((name) => `<<"${name}">>`)}]].`,
      )
      await vi.waitUntil(() => isListening(port!), patience)
    })
    afterAll(() => Promise.all([servers?.stop(), redis?.kill()]))

    async function sendRedisCommand(...command: string[]): Promise<unknown> {
      const client = await createClient({ url: redisUrl }).connect()
      return client.sendCommand(command).finally(() => client.destroy())
    }

    async function prepare(
      id: string,
      settings: Partial<RunSpec> = {},
      env: NodeJS.ProcessEnv = {},
    ) {
      const exported = await exportLab(id, settings)
      expect(exported.obstacles).toEqual([])
      expect(Object.values(exported.files).join('\n')).not.toMatch(/['"]orrery\b/)
      // With the same path, the projects share the compiled code of their common files.
      const folder = path.join(suiteFolder, 'project')
      rmSync(folder, { recursive: true, force: true })
      writeProject(folder, exported.files)
      await sendRedisCommand('FLUSHALL')
      const virtualHost = exported.servers.includes('RabbitMQ') ? virtualHosts.pop() : ''
      const amqpUrl = `${servers.urls.amqp}/${virtualHost}`
      const project = new RunningProject(folder, {
        POSTGRES_URL: servers.urls.postgres,
        AMQP_URL: amqpUrl,
        REDIS_URL: redisUrl,
        NODE_COMPILE_CACHE: suiteFolder,
        ...env,
      })
      return { project, amqpUrl }
    }

    async function countConsumers(url: string, queue: string): Promise<number> {
      const connection = await amqp.connect(url)
      try {
        const channel = (await connection.createChannel()).on('error', () => {})
        return (await channel.checkQueue(queue)).consumerCount
      } finally {
        await connection.close()
      }
    }

    test('stops and names AMQP_URL if the broker refuses the login', async () => {
      const url = new URL(servers.urls.amqp)
      url.password = 'mistyped'
      const env = { AMQP_URL: url.href, FIRST_PORT: String((await findFreePorts(1))[0]) }
      const { project } = await prepare('transactional-outbox', {}, env)
      await expect(project.run('node support/start.ts shipping')).rejects.toMatchObject({
        code: 1,
        stderr: expect.stringContaining('RabbitMQ refused the login. Set AMQP_URL'),
      })
    })

    test.each(Object.entries(expectedEffects))(
      '%s answers the requests of its README',
      async (id, expected) => {
        const { project, amqpUrl } = await prepare(id)
        await project.checkComposeFile()
        const order = await shuffle(project.instances.filter(({ isOptional }) => !isOptional))
        // The consumers start only after the requests, unless the pattern needs them sooner.
        const late = order.filter(
          ({ portOffset }) => portOffset === undefined && !expected.subscriptions,
        )
        const early = order.filter((instance) => !late.includes(instance))
        await project.start(early.splice(0, early.length / 2))
        await project.start(early)
        for (const queue of expected.subscriptions ?? [])
          await expect.poll(() => countConsumers(amqpUrl, queue), patience).toBeGreaterThan(0)

        const requests = project.listRequests()
        expect(requests).not.toEqual([])
        const responses: string[] = []
        for (const request of requests) responses.push(await project.send(request))
        for (const instance of late) await project.start([instance])

        for (const [service, sql, rows] of expected.tables ?? [])
          await expect.poll(() => project.query(service, sql), patience).toEqual(rows)
        for (const [route, body] of Object.entries(expected.responses ?? {})) {
          const index = requests.findIndex((request) => request.includes(route))
          if (!body.test(responses[index]!))
            await expect.poll(() => project.send(requests[index]!), patience).toMatch(body)
        }
        if (expected.usesCache)
          await vi.waitFor(async () => {
            await project.send(requests.find((request) => !request.includes(' -X '))!)
            expect(await sendRedisCommand('DBSIZE')).toBeGreaterThan(0)
          }, patience)
        expect(project.output).not.toContain('Exited with')
      },
    )

    test('rpc-and-rest translates JSON to RPC', async () => {
      const { project } = await prepare('rpc-and-rest', { scenario: 'translation' })
      await project.start(project.instances)
      const request = project.listRequests().find((it) => it.includes('9007199254740995'))!
      expect(await project.send(request)).toContain('{"invoiceId":"9007199254740995","cents":600}')
    })

    test.runIf(requires(grpcurlFolder, 'grpcurl'))(
      'rpc-and-rest serves gRPC to grpcurl',
      async () => {
        const env = { PATH: `${grpcurlFolder}:${projectPath}` }
        const { project } = await prepare('rpc-and-rest', { scenario: 'revenue' }, env)
        await project.start(project.instances)
        const [transfer, stream] = project.listRequests('grpcurl').map((it) => project.localize(it))
        expect(await project.run(transfer!)).toBe('{}\n')
        const { id, cents } = JSON.parse(/'(.*)'/.exec(transfer!)![1]!)
        await expect(
          project.run(transfer!.replace(/"from":\d/, '"from":42')),
        ).rejects.toMatchObject({
          stderr: expect.stringContaining('Code: NotFound'),
        })
        expect(await project.run(stream!)).toContain(`"id": "${id}",\n  "cents": ${cents}`)
        // The shop reads the same stream over HTTP/1.1.
        const revenue = await project.send(project.listRequests().at(-1)!)
        expect(JSON.parse(revenue).cents).toBeGreaterThanOrEqual(cents)
        await project.stop()
        expect(project.output).toContain('bank | Exited with code 0.')
      },
    )

    test('the triggered function of cqrs receives commands and manual changes', async () => {
      const { project } = await prepare('cqrs', { variant: 'triggered' })
      // The variant has other tables than the project that an earlier test has run.
      await project.dropDatabases()
      await project.start(project.instances.filter(({ isOptional }) => !isOptional))
      for (const request of project.listRequests()) await project.send(request)
      await project.query('reviews', 'update reviews set rating = null where order_id = 3')
      await project.query('reviews', 'delete from reviews where order_id = 6')
      const sql = 'select order_id from product_reviews where rating is null or order_id >= 9000'
      await expect
        .poll(() => project.query('products', sql), patience)
        .toEqual(['3', '6', '9003', '9006'])
      const totals = await project.query(
        'reviews',
        'select count(rating), sum(rating) from reviews',
      )
      expect(
        await project.query('products', 'select sum(reviews), sum(total) from ratings'),
      ).toEqual(totals)
      expect(project.output).not.toContain('Exited with')
    })

    test('runs edited code with fixed addresses, and keeps its data across a restart', async () => {
      const { project } = await prepare('bounded-contexts', { code: editedCode })
      for (const visits of [1, 2]) {
        await project.start(project.instances.filter(({ name }) => `${name}.ts` in editedCode))
        const response = await project.send("curl -i 'http://127.0.0.1:3000/'")
        expect(JSON.parse(response)).toEqual({ visits, greetings: ['hello', 'hello'] })
        await project.stop()
      }
    })

    describe('during a broker alarm', () => {
      const limit = 1_000
      beforeAll(async () => {
        const report =
          "process.on('SIGUSR2', () => { gc(); console.log('heap', process.memoryUsage().heapUsed) })"
        writeFiles(suiteFolder, { 'heap.cjs': `${report}\nconsole.log('pid', process.pid)` })
        await servers.controlBroker('set_vm_memory_high_watermark', 'absolute', '1')
      })

      test.each(Object.entries(publishers))(
        'the memory of %s stays bounded',
        async (id, service) => {
          const NODE_OPTIONS = `--expose-gc --require "${path.join(suiteFolder, 'heap.cjs')}"`
          const { project } = await prepare(id, {}, { NODE_OPTIONS })
          const instance = project.instances.find(({ name }) => name === service)!
          await project.start([instance])
          const [, route, body] = /:\d+(\S+)'.*--data-raw '(.*)'/s.exec(project.listRequests()[0]!)!
          const url = `http://127.0.0.1:${project.getPort(instance.portOffset!)}${route}`
          const statuses: (number | undefined)[] = []
          const agent = new http.Agent({ keepAlive: true, maxFreeSockets: 1 })
          let sent = 0
          const sendAndMeasureMb = async (count: number): Promise<number> => {
            for (const total = sent + count; sent < total;) {
              const batch = Array.from({ length: 250 }, () => {
                const request = http.request(url, { method: 'POST', agent }, (response) =>
                  statuses.push(response.resume().statusCode),
                )
                // The requests that still wait at the end lose their connections.
                return once(request.on('error', () => {}).end(body), 'finish')
              })
              sent += (await Promise.all(batch)).length
            }
            await expect.poll(() => statuses.length, patience).toBeGreaterThanOrEqual(sent - limit)
            const start = project.output.length
            process.kill(Number(/\| pid (\d+)/.exec(project.output)![1]), 'SIGUSR2')
            const bytes = await vi.waitUntil(
              () => /heap (\d+)\n/.exec(project.output.slice(start))?.[1],
              patience,
            )
            return Number(bytes) / 1e6
          }
          const fullMb = await sendAndMeasureMb(1_250)
          const laterMb = await sendAndMeasureMb(1_250)
          agent.destroy()
          process.stdout.write(
            `${id}: ${fullMb.toFixed(0)} MB, and then ${laterMb.toFixed(0)} MB\n`,
          )
          expect(new Set(statuses)).toEqual(new Set([503]))
          expect(laterMb).toBeLessThan(80)
          // Without the limit, each waiting request would add about 18 kB.
          expect(laterMb - fullMb).toBeLessThan(10)
        },
      )
    })
  },
)
