/** With `ORRERY_STRICT=1`, it is an error if other tests would be skipped for lack of a program. */

import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { starterLanguages } from '../../app/content/starters/starter-types.ts'
import { devDependencies } from '../../package.json' with { type: 'json' }
import { redisInstallation } from '../components/redis-server.ts'
import { electronBinary, missingDesktopReason } from '../e2e/electron.ts'
import { installedPostgresBinaries } from '../fixtures/postgres-server.ts'
import { protocProgram } from '../grpc/protoc.ts'
import { hasKafka } from '../kafka/private-kafka.ts'
import { hasClients } from '../live/run-shell.ts'
import { hasServers } from '../servers/existing-servers.ts'
import { requires } from '../support/prerequisites.ts'
import { hasToolchain } from '../support/toolchains.ts'

const isStrict = Boolean(process.env.ORRERY_STRICT)

test.runIf(requires(isStrict, 'ORRERY_STRICT=1'))('every server and client is installed', () => {
  const programs = {
    PostgreSQL: installedPostgresBinaries,
    Redis: redisInstallation,
    RabbitMQ: hasServers,
    'RabbitMQ 4': process.env.ORRERY_RABBITMQ_4,
    Kafka: hasKafka,
    Compose: process.env.ORRERY_COMPOSE,
    protoc: protocProgram,
    grpcurl: process.env.ORRERY_GRPCURL,
    'the clients of live runs': hasClients,
    'Python, Go, and Java for the starters': starterLanguages.every(hasToolchain),
  }
  const missing = Object.entries(programs).filter(([, found]) => !found)
  expect(missing.map(([name]) => name)).toEqual([])
})

test.runIf(requires(isStrict, 'ORRERY_STRICT=1'))(
  'the window tests use the Electron of package.json',
  () => {
    expect(missingDesktopReason).toBeNull()
    const env = { ...process.env, ELECTRON_RUN_AS_NODE: '1' }
    const version = execFileSync(electronBinary!, ['-p', 'process.versions.electron'], { env })
    expect(String(version).trim()).toBe(devDependencies.electron)
  },
)
