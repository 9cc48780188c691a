/** Lets Docker Compose read a generated file. The command `config` needs no Docker daemon. */

import { execFileSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import type { ProjectManifest } from '../../app/content/project/create-manifest.ts'
import { formatCompose } from '../../app/content/project/format-compose.ts'
import { listServers } from '../../app/content/project/list-servers.ts'
import type { LabDeployment } from '../../app/model/protocol/lab-deployment.ts'
import { requires } from '../support/prerequisites.ts'
import { createTestFolder, writeFiles } from '../support/temporary-files.ts'

const compose = path.join(process.env.ORRERY_COMPOSE ?? '', 'bin', 'docker-compose')

const values = ['2026-01-01', '2026-01-01T10:00:00+02:00', '1_000', '0X1F', '010', '1e3', 'no', '~']
const env = Object.fromEntries(values.map((value, index) => [`VALUE_${index}`, value]))

test.runIf(requires(existsSync(compose), 'Compose'))(
  'Compose keeps every value, and a variable moves a port',
  () => {
    const instance = { name: 'report', service: 'report', command: values, portOffset: 0, env }
    const manifest = { env: { SHARED: 'a b' }, instances: [instance] } as unknown as ProjectManifest
    const servers = listServers(new Set(['pg', 'kafkajs']), { partitions: {} } as LabDeployment)
    const cwd = createTestFolder('orrery-compose-')
    writeFiles(cwd, {
      'compose.yaml': formatCompose('project', manifest, servers),
      '.env': 'KAFKA_PUBLISHED_PORT=15000\nREPORT_PUBLISHED_PORT=15001\n',
    })
    const output = execFileSync(compose, ['config', '--format', 'json'], { cwd, encoding: 'utf8' })
    expect(JSON.parse(output).services).toMatchObject({
      report: {
        command: ['node', ...values],
        environment: { ...env, SHARED: 'a b' },
        ports: [{ host_ip: '127.0.0.1', published: '15001' }],
      },
      'postgres.server': { ports: [{ published: '5432' }] },
      'kafka.server': {
        environment: { KAFKA_ADVERTISED_LISTENERS: expect.stringContaining('127.0.0.1:15000,') },
        ports: [{ published: '15000', target: 9092 }],
      },
    })
  },
)
