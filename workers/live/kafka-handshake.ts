/** Negotiates the versions of Kafka's APIs, and checks the password with SASL/PLAIN. */
import type { Socket } from 'node:net'
import { KafkaErrorCode, kafkaApis } from '../../app/simulation/engine/kafka/kafka-apis.ts'
import {
  decodeRequestBody,
  encodeKafkaResponse,
  encodeResponseBody,
  type RequestHeader,
} from '../../app/simulation/engine/kafka/kafka-frames.ts'
import {
  array,
  bytes,
  constant,
  int16,
  int64,
  nullableString,
  string,
  struct,
} from '../../app/simulation/engine/kafka/wire-types.ts'
import type { InputGate } from './input-gate.ts'
import { refusedApis } from './kafka-refused-apis.ts'

interface VersionRange {
  readonly key: number
  readonly minVersion: number
  readonly maxVersion: number
}

const saslHandshake = { key: 17, minVersion: 0, maxVersion: 1 }
const saslAuthenticate = { key: 36, minVersion: 0, maxVersion: 1 }
const handshakeResponse = struct({ error: int16, mechanisms: constant(array(string), ['PLAIN']) })
const authenticateResponse = struct({
  error: int16,
  message: nullableString,
  challenge: constant(bytes, new Uint8Array(0)),
  sessionLifetimeMs: constant(int64, 0, 1),
})

const versionRanges: readonly VersionRange[] = [
  ...[...Object.values(kafkaApis), ...refusedApis].map((api) => ({
    key: api.key,
    minVersion: 'minVersion' in api ? api.minVersion : api.version,
    maxVersion: ('maxVersion' in api ? api.maxVersion : undefined) ?? api.version,
  })),
  saslHandshake,
  saslAuthenticate,
].sort((a, b) => a.key - b.key)

const wrongPassword =
  'The password is wrong. Use the one in the URL that Orrery shows for this run.'
export const loginRefusal =
  'A Kafka client was refused, because it did not log in. Use SASL/PLAIN without TLS, with the user name and the password in the Kafka URL.'

export const isSupportedVersion = ({ key, version }: RequestHeader): boolean =>
  versionRanges.some((it) => it.key === key && it.minVersion <= version && version <= it.maxVersion)

/** A client that uses an unknown version gets the list in version 0, and then retries. */
export function listApiVersions(header: RequestHeader): Uint8Array {
  // Like Kafka, this offers version 0 of Produce. Otherwise, librdkafka might not compress.
  const apis = versionRanges.map((range) =>
    range.key === kafkaApis.produce.key ? { ...range, minVersion: 0 } : range,
  )
  const call = { ...header, api: 'apiVersions' } as const
  if (isSupportedVersion(header))
    return encodeKafkaResponse(call, { error: KafkaErrorCode.none, apis })
  const error = KafkaErrorCode.unsupportedVersion
  return encodeKafkaResponse({ ...call, version: 0 }, { error, apis })
}

/** The login of one connection. A failure closes the socket. */
export class KafkaLogin {
  readonly #socket: Socket
  readonly #gate: InputGate
  /** After version 0 of SaslHandshake, the password follows without a request header. */
  #step: 'handshake' | 'authenticate' | 'bareToken' | 'done' = 'handshake'

  constructor(socket: Socket, gate: InputGate) {
    this.#socket = socket
    this.#gate = gate
  }

  get isDone(): boolean {
    return this.#step === 'done'
  }

  get expectsBareToken(): boolean {
    return this.#step === 'bareToken'
  }

  receiveBareToken(frame: Uint8Array): void {
    if (this.#accept(frame.subarray(4))) this.#socket.write(Buffer.alloc(4))
    else this.#socket.end()
  }

  receive(header: RequestHeader, frame: Uint8Array): void {
    if (header.key === saslHandshake.key && this.#step === 'handshake')
      this.#chooseMechanism(header, decodeRequestBody(string, frame))
    else if (header.key === saslAuthenticate.key && this.#step === 'authenticate')
      this.#authenticate(header, decodeRequestBody(bytes, frame))
    else {
      this.#gate.notify(loginRefusal)
      this.#socket.end()
    }
  }

  #chooseMechanism(header: RequestHeader, mechanism: string): void {
    const isPlain = mechanism === 'PLAIN'
    const error = isPlain ? KafkaErrorCode.none : KafkaErrorCode.unsupportedSaslMechanism
    this.#socket.write(encodeResponseBody(handshakeResponse, header, { error }))
    this.#step = header.version === 0 ? 'bareToken' : 'authenticate'
    if (isPlain) return
    this.#gate.notify(loginRefusal)
    this.#socket.end()
  }

  #authenticate(header: RequestHeader, token: Uint8Array): void {
    const response = this.#accept(token)
      ? { error: KafkaErrorCode.none, message: null }
      : { error: KafkaErrorCode.saslAuthenticationFailed, message: wrongPassword }
    this.#socket.write(encodeResponseBody(authenticateResponse, header, response))
    if (!this.isDone) this.#socket.end()
  }

  #accept(token: Uint8Array): boolean {
    const [, , password = ''] = Buffer.from(token).toString().split('\0')
    if (this.#gate.isPassword(password)) this.#step = 'done'
    return this.isDone
  }
}
