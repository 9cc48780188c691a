/** Compares the current rules with RabbitMQ 4, because the system's server is often older. */

import { writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, describe, vi } from 'vitest'
import { readMachineInfo } from '../../app/simulation/supervisor/machine-info.ts'
import { PrivateRabbitMq } from '../../workers/servers/infrastructure/private-rabbitmq.ts'
import { findRabbitMqPrograms } from '../../workers/servers/interprocess/find-programs.ts'
import { requires } from '../support/prerequisites.ts'
import { useAmqpLabs } from './amqp-lab.ts'
import { compareWithRabbitMq } from './compare-with-rabbitmq.ts'

vi.setConfig({ testTimeout: 600_000, hookTimeout: 600_000 })

const machine = readMachineInfo(process.env, path.delimiter, os.tmpdir())
const rabbitmq = process.env.ORRERY_RABBITMQ_4
const programs = rabbitmq ? findRabbitMqPrograms({ ...machine, rabbitmq }) : null

describe.runIf(requires(programs, 'RabbitMQ 4 in ORRERY_RABBITMQ_4'))('RabbitMQ 4', () => {
  let broker: PrivateRabbitMq
  beforeAll(async () => {
    broker = await PrivateRabbitMq.create(programs!, machine.temporary)
    // This is the default from RabbitMQ 4.3 on.
    const setting = 'deprecated_features.permit.transient_nonexcl_queues = false\n'
    writeFileSync(broker.env.RABBITMQ_CONFIG_FILE!, setting)
    await broker.start()
  })
  afterAll(() => broker?.remove())
  compareWithRabbitMq(useAmqpLabs(), () => broker.url)
})
