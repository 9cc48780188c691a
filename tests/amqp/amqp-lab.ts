/** Runs small labs whose services use amqplib. */

import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { eventKindNames } from '../../app/model/trace/format.ts'
import type { TraceReader } from '../../app/model/trace/reader.ts'
import { runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'

export interface AmqpLab {
  /** The code of each service. `go` is called on the first one with 1, 2, …, every 100 ms. */
  readonly services: Readonly<Record<string, string>>
  readonly calls?: number
  readonly endMs?: number
  /** Source code for the list of faults and for every service's options. */
  readonly faults?: string
  readonly serviceOptions?: string
  /** Source code for the lab's log topics. */
  readonly topics?: string
  readonly spec?: Partial<RunSpec>
}

function createAmqpSpec(lab: AmqpLab): RunSpec {
  // On threads, a busy computer needs more time to handle the messages.
  const defaultEndMs = lab.spec?.host === 'threads' ? 2_500 : 1_500
  const { services, calls = 3, endMs = defaultEndMs, faults = '' } = lab
  const { serviceOptions = 'restartAfterMs: 100' } = lab
  const names = Object.keys(services)
  const load = `constant({ to: '${names[0]}', method: 'go', rate: 10, count: ${calls}, startMs: 100, payload: (n) => n })`
  const files = {
    'lab.ts': `import { constant, crash, delay, drop, duplicate, lab, partition, pause, restart, scenario, stop } from 'orrery'
export default lab({
  services: { ${names.map((name) => `${name}: { ${serviceOptions} }`).join(', ')} },
  topics: { ${lab.topics ?? ''} },
  links: [{ from: '*', to: 'broker', latencyMs: 1 }],
  scenarios: {
    main: scenario({ title: 'Main', about: 'A test.', endMs: ${endMs}, load: [${calls > 0 ? load : ''}], faults: [${faults}] }),
  },
})`,
    'checks.ts': 'export default []\n',
    ...Object.fromEntries(names.map((name) => [`services/${name}.ts`, services[name]!])),
  }
  const settings = { variant: 'pattern', scenario: 'main', seed: 1, knobs: {} }
  return { lab: { id: 'amqp', files }, ...settings, ...lab.spec }
}

/** Starts a lab process for the test file, and returns the function that runs a lab in it. */
export function useAmqpLabs(): (lab: AmqpLab) => ReturnType<typeof runProgram> {
  return (lab) => runProgram(supervisor, createAmqpSpec(lab))
}

/** Formats the rows of some kinds, or of all, as `instance kind name:line`. */
export function listRows(trace: TraceReader, kinds = '', request?: number): string[] {
  const rows: string[] = []
  for (let row = 1; row <= trace.count; row++) {
    const kind = eventKindNames[trace.kind(row)]!
    if (kinds !== '' && !kinds.split(' ').includes(kind)) continue
    if (request !== undefined && trace.request(row) !== request) continue
    const line = trace.line(row) > 0 ? `:${trace.line(row)}` : ''
    rows.push(`${trace.lane(trace.instance(row)).name} ${kind} ${trace.name(row)}${line}`.trim())
  }
  return rows
}

/** Publishes each call's number on line 8, and responds after the confirmation. */
export const publisher = `import amqp from 'amqplib'
import { handle } from 'orrery'
const connection = await amqp.connect('amqp://user:secret@rabbitmq:5672/shop')
const channel = await connection.createConfirmChannel()
await channel.assertExchange('orders', 'topic')

handle('go', async (n) => {
  channel.publish('orders', 'order.placed', Buffer.from(JSON.stringify({ n })), { persistent: true })
  await channel.waitForConfirms()
})`

/** Logs each message, and acknowledges it on line 12. */
export const consumer = `import amqp from 'amqplib'
import { log, sleep } from 'orrery'
const connection = await amqp.connect('amqp://localhost')
const channel = await connection.createChannel()
await channel.assertExchange('orders', 'topic')
await channel.assertQueue('shipping')
await channel.bindQueue('shipping', 'orders', 'order.*')
await channel.prefetch(1)
await channel.consume('shipping', async (message) => {
  log(JSON.parse(message.content).n + (message.fields.redelivered ? ' again' : ''))
  await sleep(5)
  channel.ack(message)
})`

/** Connects again 100 ms after each failure, and logs what happens. */
export const createReconnectingWorker = (query = ''): string => `import amqp from 'amqplib'
import { handle, log } from 'orrery'
let channel = null
async function connect() {
  try {
    const connection = await amqp.connect('amqp://rabbitmq${query}')
    connection.on('error', (error) => log(error.message))
    connection.on('close', () => setTimeout(connect, 100))
    channel = await connection.createConfirmChannel()
    await channel.assertQueue('jobs')
    await channel.consume('jobs', (message) => { log('got ' + message.content); channel.ack(message) })
    log('connected')
  } catch (error) {
    log(error.message)
    setTimeout(connect, 100)
  }
}
await connect()
handle('go', (n) => {
  channel.sendToQueue('jobs', Buffer.from(String(n)), { persistent: true }, (error) => error && log(error.message))
})`

export const sdkPublisher = `import { exchange, handle, publish } from 'orrery'
await exchange('orders', { type: 'topic' })
handle('go', (n) => publish('orders', { n }, { key: 'order.placed' }))`

export const sdkConsumer = `import { bind, consume, exchange, log, queue } from 'orrery'
await exchange('orders', { type: 'topic' })
await queue('shipping')
await bind('shipping', 'orders', { key: 'order.*' })
consume('shipping', ({ n }) => log(n))`
