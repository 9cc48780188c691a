/** The same amqplib program in the simulation, and on plain Node.js with a private RabbitMQ. */
import os from 'node:os'
import path from 'node:path'
import amqp from 'amqplib'
import type { LabFiles } from '../app/model/protocol/run-types.ts'
import { readMachineInfo } from '../app/simulation/supervisor/machine-info.ts'
import { PrivateRabbitMq } from '../workers/servers/infrastructure/private-rabbitmq.ts'
import { findRabbitMqPrograms } from '../workers/servers/interprocess/find-programs.ts'
import { createTraceHash } from '../workers/simulation/simulation-runner.ts'
import {
  createBenchmarkRunner,
  measureCpuMs,
  measureInterleaved,
  measureRunCpuMs,
} from './measure.ts'
import type { Sample } from './suites.ts'

/** Publishes 1,000 messages, each after the confirmation of the last, and acknowledges them. */
const program = `async (amqp, url) => {
  const connection = await amqp.connect(url, { noDelay: true })
  const publisher = await connection.createConfirmChannel()
  const consumer = await connection.createChannel()
  const { queue } = await consumer.assertQueue('', { exclusive: true })
  const done = new Promise((resolve) =>
    consumer.consume(queue, (message) => {
      consumer.ack(message)
      if (JSON.parse(message.content.toString()).n === 1000) resolve()
    }),
  )
  for (let n = 1; n <= 1000; n++) {
    publisher.sendToQueue(queue, Buffer.from(JSON.stringify({ n })))
    await publisher.waitForConfirms()
  }
  await done
  await connection.close()
}`

/** The run fails unless the service's top-level code finishes. */
const lab: LabFiles = {
  id: 'amqplib',
  files: {
    'lab.ts': `import { lab, scenario } from 'orrery'
export default lab({
  services: { app: {} },
  links: [{ from: '*', to: 'broker', latencyMs: 1 }],
  scenarios: { messages: scenario({ title: 'Messages', about: 'No load.', endMs: 10_000, load: [] }) },
})`,
    'checks.ts': 'export default []\n',
    'services/app.ts': `import amqp from 'amqplib'\nawait (${program})(amqp, 'amqp://rabbitmq')`,
  },
}

export async function measure(): Promise<Sample> {
  const host = await createBenchmarkRunner()
  const simulate = () =>
    measureRunCpuMs(host, lab, 'messages', { rows: 100_000, hash: createTraceHash() })
  const machine = readMachineInfo(process.env, path.delimiter, os.tmpdir())
  const programs = findRabbitMqPrograms(machine)
  if (programs === null) return measureInterleaved({ amqplib: simulate })
  const broker = await PrivateRabbitMq.create(programs, machine.temporary)
  try {
    await broker.start()
    const runProgram = new Function(`return ${program}`)()
    return await measureInterleaved({
      amqplib: simulate,
      'amqplib-node': () => measureCpuMs(() => runProgram(amqp, broker.url)),
    })
  } finally {
    await broker.remove()
  }
}
