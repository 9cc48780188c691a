/**
 * Connects kafkajs to the simulation. The edits change where its sockets lead and what the trace
 * records, and they refuse the features that the broker lacks.
 */
import { applyPackageEdits, type PackageEdit } from './package-edits.ts'

const hooks = "require('orrery:client-hooks')"
const socket = "require('orrery:kafka-socket')"
const warnings = "require('orrery:warnings')"

/** These timers would fill the trace of an idle client. */
const filesWithTimers = [
  'consumer/index.js',
  'network/connection.js',
  'network/requestQueue/index.js',
  'retry/index.js',
  'utils/lock.js',
  'utils/sleep.js',
  'utils/waitFor.js',
]
const untracedTimers = `const { setTimeout, clearTimeout, setInterval, clearInterval } = ${hooks}; $&`

const edits: readonly PackageEdit[] = [
  ['network/socketFactory.js', "require('net')", socket],
  ['network/socketFactory.js', "require('tls')", `${socket}.tls`],
  // A request times out long before TCP keep-alive would notice a failure.
  ['network/socketFactory.js', 'socket.setKeepAlive(true, KEEP_ALIVE_DELAY)', ''],
  ...filesWithTimers.map((file): PackageEdit => [file, 'module.exports = ', untracedTimers]),
  // Without this, an idle connection checks its empty queue once per millisecond.
  [
    'network/requestQueue/index.js',
    'scheduleCheckPendingRequests() {',
    '$& if (this.pending.length === 0) return;',
  ],
  // A request can wait in a queue, so it remembers the context that created it.
  [
    'network/connection.js',
    'const entry = {',
    `const frame = ${hooks}.tag(requestPayload.buffer); $&`,
  ],
  ['network/connection.js', 'socket.write(requestPayload.buffer,', 'socket.write(frame,'],
  [
    'network/connection.js',
    'correlationId, resolve, reject }',
    `correlationId, resolve, reject: (error) => {
      if (error.name === 'KafkaJSRequestTimeoutError') this.socket.tracer.onRequestTimeout(correlationId)
      reject(error)
    } }`,
  ],
  [
    'consumer/index.js',
    'const start = async onCrash',
    `eachMessage &&= ${socket}.traceHandler(groupId, eachMessage)
    eachBatch &&= ${socket}.traceHandler(groupId, eachBatch); $&`,
  ],
  // A lab has no passwords, so its broker accepts every client.
  ['index.js', 'this[PRIVATE.OFFSETS] = new Map()', 'sasl = undefined; $&'],
  [
    'producer/index.js',
    'const transaction = async () => {',
    `$& ${warnings}.refuse('A Kafka transaction', 'Use an idempotent consumer or a transactional outbox');`,
  ],
  [
    'producer/messageProducer.js',
    'if (idempotent && acks !== -1)',
    `if (compression) ${warnings}.refuse('The compression of Kafka records', 'Remove the compression option'); $&`,
  ],
  // Every connection tests whether the broker has SaslAuthenticate.
  [
    'protocol/requests/index.js',
    'if (!version || version.maxVersion == null) {',
    `$& if (apiKey !== apiKeys.SaslAuthenticate)
      ${warnings}.refuse('The Kafka API ' + findApiName(apiKey), 'The admin client can create topics, describe topics and groups, delete records, and read and set offsets');`,
  ],
]

/** Returns null for a file that needs no change. */
export const patchKafkajs = (source: string, id: string): string | null =>
  applyPackageEdits('kafkajs/src', edits, source, id)
