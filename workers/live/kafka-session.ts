/** Passes the requests of a Kafka client that has logged in to the run, one at a time. */
import type { Socket } from 'node:net'
import {
  type KafkaApiName,
  KafkaErrorCode,
  type KafkaResponse,
} from '../../app/simulation/engine/kafka/kafka-apis.ts'
import {
  createKafkaCall,
  decodeKafkaResponse,
  encodeKafkaCall,
  encodeKafkaResponse,
  type KafkaCall,
} from '../../app/simulation/engine/kafka/kafka-frames.ts'
import { readAssignment } from '../../app/simulation/engine/kafka/member-assignment.ts'
import { encodeRecordBatch } from '../../app/simulation/engine/kafka/record-batch.ts'
import {
  type KafkaMessage,
  packKafkaRequest,
} from '../../app/simulation/session/live/kafka-messages.ts'
import type { InputGate, WriteData } from './input-gate.ts'
import { addChecksum, readProducedBatch } from './kafka-batches.ts'
import { IdleRequests } from './kafka-idle-requests.ts'
import { transactionAdvice } from './kafka-refused-apis.ts'

/** Null stands for a request that has no response. */
type Response = KafkaResponse<KafkaApiName> | null

/** Kafka gives this error to a user who may not use transactions, and no client retries it. */
const transactionError = KafkaErrorCode.transactionalIdAuthorizationFailed
const transactionRefusal = `Kafka transactions are not available in Orrery. ${transactionAdvice}`

export class KafkaSession {
  readonly #socket: Socket
  readonly #gate: InputGate
  readonly #write: WriteData
  readonly #idleRequests: IdleRequests
  /** Settles when all requests so far have been answered. */
  #queue: Promise<void> = Promise.resolve()
  #onResponse = (_frame: Buffer): void => {}

  /** `onOutage` is called if the broker is down. */
  constructor(socket: Socket, gate: InputGate, onOutage: () => void) {
    this.#socket = socket
    this.#gate = gate
    this.#idleRequests = new IdleRequests((member) =>
      this.enqueue(() => this.#forward(createKafkaCall('leaveGroup', member)).then(() => null)),
    )
    socket.on('close', () => this.#idleRequests.close())
    this.#write = gate.connect<KafkaMessage>(socket, 'kafka', 'broker', {
      onMessage: (message) => {
        if (message.kind === 'response') this.#onResponse(Buffer.from(message.bytes, 'latin1'))
        else this.#idleRequests.receive(message)
      },
      onEnd(_reason, code) {
        if (code === 'ECONNREFUSED') onOutage()
        socket.end()
      },
    }).write
  }

  /** As in Kafka, a request waits until the previous one has been answered. */
  enqueue(respond: () => Promise<Uint8Array | null> | Uint8Array): Promise<void> {
    this.#queue = this.#queue.then(async () => {
      const frame = await respond()
      if (frame !== null && this.#socket.writable) this.#socket.write(frame)
    })
    return this.#queue
  }

  execute(call: KafkaCall): Promise<void> {
    return this.enqueue(async () => {
      const response = await this.#answer(call)
      return response && encodeKafkaResponse(call, response)
    })
  }

  async #answer(call: KafkaCall): Promise<Response> {
    // The run knows no ports, so the listener names itself as the broker.
    const address = { host: this.#socket.localAddress ?? '', port: this.#socket.localPort ?? 0 }
    switch (call.api) {
      case 'produce':
        return this.#produce(call)
      case 'fetch':
        return this.#fetch(call)
      case 'offsetCommit':
        return this.#idleRequests.answerCommit(call.request) ?? this.#commit(call)
      case 'heartbeat':
        if (this.#idleRequests.answerHeartbeat(call.request)) return { error: KafkaErrorCode.none }
        return this.#forward(call)
      case 'joinGroup':
      case 'leaveGroup':
        this.#idleRequests.endMembership(call.request.groupId)
        return this.#forward(call)
      case 'syncGroup':
        return this.#synchronize(call)
      case 'metadata': {
        const response = await this.#forward(call)
        return { ...response, brokers: response.brokers.map((node) => ({ ...node, ...address })) }
      }
      case 'findCoordinator':
        return { ...(await this.#forward(call)), ...address }
      case 'initProducerId':
        if (call.request.transactionalId === null) return this.#forward(call)
        this.#gate.notify(transactionRefusal)
        return { error: transactionError, producerId: -1, epoch: -1 }
      default:
        return this.#forward(call)
    }
  }

  #send(call: KafkaCall): void {
    this.#write({ kafkaRequest: packKafkaRequest(encodeKafkaCall(call)) })
  }

  /** The promise never settles if the connection ends first. */
  async #forward<Call extends KafkaCall>(call: Call): Promise<KafkaResponse<Call['api']>> {
    const frame = await new Promise<Buffer>((resolve) => {
      this.#onResponse = resolve
      this.#send(call)
    })
    return decodeKafkaResponse<Call['api']>(call, frame)
  }

  /** Only valid batches enter the run, without compression. */
  async #produce(call: KafkaCall<'produce'>): Promise<Response> {
    const accepted: typeof call.request.partitions = []
    const refused: KafkaResponse<'produce'>['partitions'] = []
    for (const { batch, ...target } of call.request.partitions) {
      const decoded = readProducedBatch(batch)
      if ('error' in decoded) {
        refused.push({ ...target, error: decoded.error, offset: -1, logStartOffset: -1 })
        if (decoded.notice !== undefined) this.#gate.notify(decoded.notice)
      } else accepted.push({ ...target, batch: encodeRecordBatch(0, decoded) })
    }
    const admitted = { ...call, request: { ...call.request, partitions: accepted } }
    if (call.request.acks === 0) {
      if (accepted.length > 0) this.#send(admitted)
      // Without a response, Kafka can report an error only by closing the connection.
      if (refused.length > 0) this.#socket.end()
      return null
    }
    const { partitions = [] } = accepted.length > 0 ? await this.#forward(admitted) : {}
    // A response lists each topic once.
    const results = [...partitions, ...refused]
    const topics = new Set(results.map(({ topic }) => topic))
    return { partitions: [...topics].flatMap((name) => results.filter((it) => it.topic === name)) }
  }

  async #fetch(call: KafkaCall<'fetch'>): Promise<Response> {
    const { request } = call
    const deadlineMs = performance.now() + request.maxWaitMs
    this.#gate.program?.onConsumer()
    // The first fetch from a topic makes the run report its bounds.
    if (!this.#idleRequests.hasBounds(request)) {
      const first = await this.#forwardFetch(call, 0)
      if (first.partitions.some(({ error, batch }) => error !== 0 || batch.length > 0)) return first
    }
    const empty = await this.#idleRequests.answerFetch(request)
    return empty ?? this.#forwardFetch(call, deadlineMs - performance.now())
  }

  async #forwardFetch(call: KafkaCall<'fetch'>, waitMs: number): Promise<KafkaResponse<'fetch'>> {
    const maxWaitMs = Math.max(0, Math.round(waitMs))
    const response = await this.#forward({ ...call, request: { ...call.request, maxWaitMs } })
    for (const { batch } of response.partitions) addChecksum(batch)
    return response
  }

  async #commit(call: KafkaCall<'offsetCommit'>): Promise<Response> {
    const response = await this.#forward(call)
    this.#idleRequests.noteCommit(call.request, response)
    return response
  }

  async #synchronize(call: KafkaCall<'syncGroup'>): Promise<Response> {
    const response = await this.#forward(call)
    const hasNoPartitions = readAssignment(response.assignment).length === 0
    if (response.error === KafkaErrorCode.none && hasNoPartitions) this.#gate.program?.onConsumer()
    return response
  }
}
