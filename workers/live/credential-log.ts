/** Keeps the credentials that a lab has issued in this run, and replaces those from outside. */
import { isUtf8 } from 'node:buffer'
import {
  CredentialReplacer,
  listStrings,
  occursIn,
  type ReplacerOptions,
} from '../../app/analysis/inputs/credential-replacer.ts'
import { findMessageType, isRpcContentType } from '../../app/model/protobuf/rpc-bodies.ts'
import type { LiveSystem, UntimedInput } from '../../app/model/protocol/live-types.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { readBodyBytes, readContentType } from '../../app/model/trace/rpc-rows.ts'
import { AmqpCommandParser, encodeAmqpCommand } from '../../app/simulation/engine/amqp/frames.ts'
import type { KafkaRecord } from '../../app/simulation/engine/kafka/record-batch.ts'
import { encodeBody } from './encode-body.ts'
import { mapRpcFields } from './map-rpc-fields.ts'

/** A token must be used for the first time before the lab has sent this much after it. */
const maxIssuedCharacters = 32 << 20
const chunkCharacters = 1 << 20
/** Every client accepts a frame of this size. */
const minAmqpFrameBytes = 4_096

export class CredentialLog {
  /** The definitions by which the fields of an RPC request are recognized. */
  protoFiles: LiveSystem['protoFiles'] = {}
  readonly #replacer: CredentialReplacer
  /** The texts of the run, in chunks from the oldest to the newest. */
  readonly #issued: string[] = ['']
  /** As `name=value`. A browser shares cookies among ports, so all services use one set. */
  readonly #cookies = new Set<string>()

  constructor({ lab, code, knobs }: Partial<RunSpec>, identify?: ReplacerOptions['identify']) {
    const files = listStrings([lab?.files, code, knobs])
    const isOwn = (value: string): boolean => occursIn([...files, ...this.#issued], value)
    this.#replacer = new CredentialReplacer({ isOwn, identify })
  }

  /** The names under which a value was replaced. */
  get replacedNames(): ReadonlySet<string> {
    return this.#replacer.names
  }

  /** Notes the texts in a message that the lab sends to a client. */
  addResponse(message: unknown): void {
    const { bodyBase64 = '' } = (message ?? {}) as { bodyBase64?: string }
    const texts = [...listStrings(message), Buffer.from(bodyBase64, 'base64').toString()]
    if (this.#issued.at(-1)!.length > chunkCharacters) this.#issued.push('')
    this.#issued.push(`${this.#issued.pop()}\n${texts.join('\n')}`)
    if (this.#issued.length > maxIssuedCharacters / chunkCharacters) this.#issued.shift()
  }

  addCookie(setCookie: string): void {
    this.#cookies.add(setCookie.split(';')[0]!.trim())
  }

  hasCookie(pair: string): boolean {
    return this.#cookies.has(pair)
  }

  /**
   * Returns an input as it enters the run. An outside program is one of the lab's services, so
   * only its calls are changed, and it issues whatever it answers or stores.
   */
  admit(input: UntimedInput, isFromProgram: boolean): UntimedInput {
    const admitted = isFromProgram && input.kind !== 'call' ? input : this.#replace(input)
    // The recording has these texts anyway, and a later login must match a password among them.
    this.addResponse(admitted)
    return admitted
  }

  /** Like {@link admit}, for a record that becomes part of an encoded Kafka request. */
  admitRecord(record: KafkaRecord, isFromProgram: boolean): KafkaRecord {
    const pass = (bytes: Uint8Array | null, replace: (text: string) => string) => {
      if (bytes === null || !isUtf8(bytes)) return bytes
      const text = Buffer.from(bytes).toString()
      const admitted = isFromProgram ? text : replace(text)
      this.addResponse(admitted)
      return admitted === text ? bytes : Buffer.from(admitted)
    }
    const replaceInBody = (body: string): string => this.#replacer.replaceInInput({ body }).body
    const headers = record.headers.map(({ name, value }) => {
      const key = Buffer.from(name!).toString()
      const replace = (text: string): string =>
        this.#replacer.replaceInInput({ headers: { [key]: text } }).headers[key]!
      return { name, value: pass(value, replace) }
    })
    const value = pass(record.value, replaceInBody)
    return { ...record, headers, value, key: pass(record.key, replaceInBody) }
  }

  #replace(input: UntimedInput): UntimedInput {
    if (input.kind === 'call')
      return { ...input, request: this.#replacer.replaceInInput(input.request) }
    if (input.kind === 'data' && input.bytes !== undefined)
      return { ...input, bytes: this.#replaceInAmqp(input.bytes) }
    if (input.kind === 'send') return this.#replaceInRpc(this.#replacer.replaceInInput(input))
    return input.kind === 'data' ? this.#replacer.replaceInInput(input) : input
  }

  #replaceInRpc(input: UntimedInput & { kind: 'send' }): UntimedInput {
    const message = { headers: {}, ...input }
    const contentType = readContentType(message)
    if (!isRpcContentType(contentType)) return input
    const types = Object.values(this.protoFiles)
      .flat()
      .flatMap(({ file }) => findMessageType(file, input.method ?? '', 'input') ?? [])
    const replace = (name: string, text: string): string =>
      this.#replacer.replaceInField(name, text)
    // Services can have different versions of one file.
    const bytes = types.reduce(
      (body, type) => mapRpcFields(type, contentType, body, replace),
      readBodyBytes(message),
    )
    const { body: _body, bodyBase64: _bodyBase64, ...rest } = input
    return { ...rest, ...encodeBody(Buffer.from(bytes, 'latin1')) }
  }

  /** `bytes` is one complete command, with one character for each byte. */
  #replaceInAmqp(bytes: string): string {
    const [command] = new AmqpCommandParser().push(Buffer.from(bytes, 'latin1'))
    if (!command?.content || command.method.name !== 'basic.publish') return bytes
    const { properties, body } = command.content
    const text = isUtf8(body) ? Buffer.from(body).toString() : undefined
    const sent = { headers: properties.headers, body: text }
    const replaced = this.#replacer.replaceInInput(sent)
    if (listStrings(replaced).join() === listStrings(sent).join()) return bytes
    const content = {
      properties: { ...properties, ...(replaced.headers && { headers: replaced.headers }) },
      body: replaced.body === undefined ? body : Buffer.from(replaced.body),
    }
    const encoded = encodeAmqpCommand(command.channel, command.method, content, minAmqpFrameBytes)
    return Buffer.from(encoded).toString('latin1')
  }
}
