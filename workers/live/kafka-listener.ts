/** Serves the broker of a live run to Kafka clients. The login stays here, and is not recorded. */
import { createServer, type Server, type Socket } from 'node:net'
import { kafkaApis } from '../../app/simulation/engine/kafka/kafka-apis.ts'
import {
  decodeKafkaCall,
  decodeRequestHeader,
  type RequestHeader,
} from '../../app/simulation/engine/kafka/kafka-frames.ts'
import type { InputGate } from './input-gate.ts'
import { isSupportedVersion, KafkaLogin, listApiVersions, loginRefusal } from './kafka-handshake.ts'
import { type RefusedApi, refusedApis } from './kafka-refused-apis.ts'
import { KafkaSession } from './kafka-session.ts'
import { maxPendingBytes, readFrames } from './read-frames.ts'

/** A request can have a full batch for each of several partitions. */
const maxRequestBytes = 8 << 20
/**
 * After the broker has refused a connection, new ones are closed for this long before their login.
 * A client that has logged in resets its backoff, so its attempts would fill the recording.
 */
const outageMs = 500

export function createKafkaListener(gate: InputGate): Server {
  let outageEndMs = 0
  return createServer((socket) => {
    if (performance.now() < outageEndMs) return void socket.destroy()
    serveKafka(socket, gate, () => {
      outageEndMs = performance.now() + outageMs
    })
  })
}

function serveKafka(socket: Socket, gate: InputGate, onOutage: () => void): void {
  const login = new KafkaLogin(socket, gate)
  let session: KafkaSession | undefined
  let queuedBytes = 0

  /** Kafka also closes the connection if it cannot read a request. */
  function refuse(reason: string): void {
    gate.notify(login.isDone ? `A Kafka client was disconnected. ${reason}` : loginRefusal)
    socket.end()
  }

  function execute(session: KafkaSession, header: RequestHeader, frame: Buffer): Promise<void> {
    if (header.key === kafkaApis.apiVersions.key)
      return session.enqueue(() => listApiVersions(header))
    const refusedApi = refusedApis.find(({ key }) => key === header.key)
    if (refusedApi !== undefined) return refuseApi(session, refusedApi, frame)
    if (!isSupportedVersion(header))
      throw new Error(`Orrery lacks version ${header.version} of the API with key ${header.key}.`)
    return session.execute(decodeKafkaCall(frame))
  }

  function refuseApi(session: KafkaSession, api: RefusedApi, frame: Buffer): Promise<void> {
    const { name, advice = 'Remove its call.' } = api
    gate.notify(`The Kafka API ${name} is not available in Orrery. ${advice}`)
    const response = isSupportedVersion(decodeRequestHeader(frame)) && api.refuse?.(frame)
    if (response) return session.enqueue(() => response)
    socket.end()
    return Promise.resolve()
  }

  /** Stops reading while too many requests wait, as they do in a paused run. */
  async function limitBacklog(sizeBytes: number, answered: Promise<void>): Promise<void> {
    queuedBytes += sizeBytes
    if (queuedBytes > maxRequestBytes) socket.pause()
    await answered
    queuedBytes -= sizeBytes
    if (queuedBytes <= maxRequestBytes) socket.resume()
  }

  function receive(frame: Buffer): void {
    if (session !== undefined) {
      const answered = execute(session, decodeRequestHeader(frame), frame)
      limitBacklog(frame.length, answered).catch(({ message }: Error) => refuse(message))
      return
    }
    if (login.expectsBareToken) login.receiveBareToken(frame)
    else {
      const header = decodeRequestHeader(frame)
      if (header.key === kafkaApis.apiVersions.key) socket.write(listApiVersions(header))
      else login.receive(header, frame)
    }
    if (login.isDone) session = new KafkaSession(socket, gate, onOutage)
  }

  function readFrame(bytes: Buffer): number {
    if (bytes.length < 4) return 0
    const length = 4 + bytes.readUInt32BE(0)
    if (length > (login.isDone ? maxRequestBytes : maxPendingBytes))
      throw new Error(`A request can have at most ${maxRequestBytes >> 20} MB. Send fewer records.`)
    if (bytes.length < length) return 0
    receive(bytes.subarray(0, length))
    return length
  }
  readFrames(socket, readFrame, refuse, maxRequestBytes)
}
