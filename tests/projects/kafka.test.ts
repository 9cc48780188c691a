/** Runs the exported labs that use Kafka against a private server. */

import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest'
import { writeProject } from '../../workers/project-folder.ts'
import { installedPostgresBinaries } from '../fixtures/postgres-server.ts'
import { hasKafka, PrivateKafka } from '../kafka/private-kafka.ts'
import { Client } from '../kafka/programs/client.ts'
import { serverTestTimeoutMs, startExistingPostgres } from '../servers/existing-servers.ts'
import { requires } from '../support/prerequisites.ts'
import { createTestFolder } from '../support/temporary-files.ts'
import { useLabExport } from './export-lab.ts'
import { patience, RunningProject } from './running-project.ts'

vi.setConfig({ testTimeout: serverTestTimeoutMs, hookTimeout: serverTestTimeoutMs })

const canRun = hasKafka && installedPostgresBinaries !== null

describe.runIf(requires(canRun, 'Apache Kafka and a PostgreSQL server'))(
  'an exported project',
  () => {
    const exportLab = useLabExport()
    let kafka: PrivateKafka
    let postgres: Awaited<ReturnType<typeof startExistingPostgres>>

    beforeAll(async () => {
      postgres = await startExistingPostgres()
      kafka = await PrivateKafka.start()
    })
    afterAll(() => Promise.all([kafka?.stop(), postgres?.stop()]))

    /** Starts the project, and sends the requests of its README. */
    async function start(id: string): Promise<RunningProject> {
      const { obstacles, files } = await exportLab(id)
      expect(obstacles).toEqual([])
      const folder = createTestFolder('orrery-project-')
      writeProject(folder, files)
      const POSTGRES_URL = postgres.formatPostgresUrl('tester')
      const project = new RunningProject(folder, { POSTGRES_URL, KAFKA_BROKERS: kafka.address })
      await project.checkComposeFile()
      await project.start(project.instances.filter(({ isOptional }) => !isOptional))
      expect(project.listRequests()).not.toEqual([])
      for (const request of project.listRequests()) await project.send(request)
      return project
    }

    test('partitioned-log applies the movements, and a later group reads them too', async () => {
      const project = await start('partitioned-log')
      const readAccounts = () => project.query('ledger', 'select id, balance from accounts')
      await expect.poll(readAccounts, patience).toEqual(['Ada 150'])
      await project.start(project.instances.filter(({ name }) => name === 'audit'))
      const readTotals = () => project.query('audit', 'select branch, amount from totals')
      await expect.poll(readTotals, patience).toEqual(['harbor 150'])
      expect(project.output).not.toContain('Exited with')
    })

    test('stream-windows publishes its results, and repeats an alert with its ID after a crash', async () => {
      const project = await start('stream-windows')
      const client = new Client(kafka.address, 'alerts', async () => {})
      onTestFinished(() => client.close())
      const consumer = await client.subscribe()
      await consumer.subscribe({
        topics: ['reports', 'sessions', 'side-output'],
        fromBeginning: true,
      })
      const results: { topic: string; id: string; value: object }[] = []
      await client.consume(consumer, {
        async eachMessage({ topic, message: { key, value, headers } }) {
          if (String(key) !== 'lathe') return
          results.push({ topic, id: String(headers!.id), value: JSON.parse(String(value)) })
        },
      })
      const read = (name: string) => () => results.filter(({ topic }) => topic === name)
      const record = (event: object): Promise<string> =>
        project.send(`curl -i http://127.0.0.1:3000/events --data-raw '${JSON.stringify(event)}'`)
      const spike = (atMs: number) => ({ type: 'spike', id: `s-${atMs}`, machine: 'lathe', atMs })

      // The second spike is sent twice, and the last one is late.
      for (const atMs of [59_700, 59_800, 59_800, 59_900, 60_000, 60_100, 60_200, 50_000])
        await record(spike(atMs))
      await record({ type: 'heartbeat', atMs: 80_000 })
      await expect
        .poll(read('reports'), patience)
        .toMatchObject([3, 6, 3].map((count) => ({ value: { count } })))
      await expect
        .poll(read('sessions'), patience)
        .toMatchObject([{ value: { fromMs: 59_700, toMs: 60_200, count: 6 } }])
      await expect
        .poll(read('side-output'), patience)
        .toMatchObject(Array(3).fill({ value: { id: 's-50000', reason: 'late' } }))
      await expect.poll(read('alerts'), patience).toMatchObject([{ value: { spikeId: 's-60200' } }])
      expect(project.output).not.toContain('Exited with')

      const [alert] = read('alerts')()
      expect(alert!.id).toMatch(/^guard-\d+-0$/)
      process.kill(Number(/guard \| Starting as process (\d+)/.exec(project.output)![1]), 'SIGKILL')
      await expect.poll(read('alerts'), patience).toEqual([alert, alert])
    })
  },
)
