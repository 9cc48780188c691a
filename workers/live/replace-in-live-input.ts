/** Replaces the credentials in an input of any protocol, and keeps its encoding valid. */
import { isUtf8 } from 'node:buffer'
import {
  type CredentialReplacer,
  isUuid,
  listStrings,
} from '../../app/analysis/inputs/credential-replacer.ts'
import type { SentTexts } from '../../app/analysis/inputs/map-credentials.ts'
import { findMessageType, isRpcContentType } from '../../app/model/protobuf/rpc-bodies.ts'
import type { LiveSystem, UntimedInput } from '../../app/model/protocol/live-types.ts'
import type { ExtendedQuery, ProgramMessage } from '../../app/model/sdk/orrery.d.ts'
import { readBodyBytes, readContentType } from '../../app/model/trace/rpc-rows.ts'
import { AmqpCommandParser, encodeAmqpCommand } from '../../app/simulation/engine/amqp/frames.ts'
import { decodeKafkaCall, encodeKafkaCall } from '../../app/simulation/engine/kafka/kafka-frames.ts'
import {
  decodeRecordBatch,
  encodeRecordBatch,
} from '../../app/simulation/engine/kafka/record-batch.ts'
import {
  packKafkaRequest,
  unpackKafkaRequest,
} from '../../app/simulation/session/live/kafka-messages.ts'
import { encodeBody } from './encode-body.ts'
import { mapRpcFields } from './map-rpc-fields.ts'

export type ProtoFiles = LiveSystem['protoFiles']
type Message = SentTexts & Partial<ProgramMessage>
type Params = NonNullable<ExtendedQuery['params']>

/** Every client accepts a frame of this size. */
const minAmqpFrameBytes = 4_096
const byteaOid = 17
const uuidOid = 2950
/** The types text, varchar, json, jsonb, and bytea. */
const textOids = [25, 1043, 114, 3802, byteaOid]

const readText = (bytes: Uint8Array | null): string | undefined =>
  bytes !== null && isUtf8(bytes) ? Buffer.from(bytes).toString() : undefined

/** The fields of an unknown format cannot be told apart, so each copy keeps its length. */
export function replaceInBinary(replacer: CredentialReplacer, bytes: Uint8Array): Buffer {
  const text = Buffer.from(bytes).toString('latin1')
  return Buffer.from(replacer.replaceCopies(text, { keepsLength: true }), 'latin1')
}

/** `method` is the method and the path of a request, which select the type of an RPC message. */
function replaceInMessage<Sent extends Message>(
  replacer: CredentialReplacer,
  protoFiles: ProtoFiles,
  sent: Sent,
  method = '',
): Sent {
  const replaced = replacer.replaceInInput(sent)
  const message = { headers: {}, ...replaced }
  const contentType = readContentType(message)
  const isRpc = isRpcContentType(contentType)
  if (!isRpc && sent.bodyBase64 === undefined) return replaced
  const types = Object.values(isRpc ? protoFiles : {})
    .flat()
    .flatMap(({ file }) => findMessageType(file, method, 'input') ?? [])
  const replace = (name: string, text: string): string => replacer.replaceInField(name, text)
  // Services can have different versions of one file.
  const bytes = types.reduce(
    (body, type) => mapRpcFields(type, contentType, body, replace),
    readBodyBytes(message),
  )
  const { body: _body, bodyBase64: _bodyBase64, ...rest } = replaced
  return { ...rest, ...encodeBody(replaceInBinary(replacer, Buffer.from(bytes, 'latin1'))) } as Sent
}

/** `bytes` is one complete command, with one character for each byte. */
function replaceInAmqp(replacer: CredentialReplacer, bytes: string): string {
  const [command] = new AmqpCommandParser().push(Buffer.from(bytes, 'latin1'))
  if (!command?.content || command.method.name !== 'basic.publish') return bytes
  const { properties, body } = command.content
  const sent = { headers: properties.headers, body: readText(body) }
  const replaced = replacer.replaceInInput(sent)
  if (listStrings(replaced).join() === listStrings(sent).join()) return bytes
  const content = {
    properties: { ...properties, ...(replaced.headers && { headers: replaced.headers }) },
    body: replaced.body === undefined ? body : Buffer.from(replaced.body),
  }
  const encoded = encodeAmqpCommand(command.channel, command.method, content, minAmqpFrameBytes)
  return Buffer.from(encoded).toString('latin1')
}

function replaceInKafkaBatch(replacer: CredentialReplacer, bytes: Uint8Array): Uint8Array {
  const batch = decodeRecordBatch(bytes)
  const replace = (name: string, field: Uint8Array | null): Uint8Array | null => {
    const text = readText(field)
    if (text === undefined) return field
    // Protocol Buffers and Avro can be valid UTF-8, and so can JSON after the ID of its schema.
    const padded = isBinaryText(text) ? replacer.replaceCopies(text, { keepsLength: true }) : text
    const replaced = replacer.replaceInField(name, padded)
    return replaced === text ? field : Buffer.from(replaced)
  }
  const records = batch.records.map(({ headers, value, key, ...rest }) => ({
    ...rest,
    headers: headers.map((it) => ({ ...it, value: replace(readText(it.name) ?? '', it.value) })),
    value: replace('', value),
    key: replace('', key),
  }))
  return encodeRecordBatch(0, { ...batch, records })
}

function replaceInKafkaRequest(replacer: CredentialReplacer, packed: string): string {
  const frame = unpackKafkaRequest(packed)
  const call = decodeKafkaCall(frame)
  if (call.api !== 'produce') return packed
  const partitions = call.request.partitions.map((partition) => ({
    ...partition,
    batch: replaceInKafkaBatch(replacer, partition.batch),
  }))
  const encoded = encodeKafkaCall({ ...call, request: { ...call.request, partitions } })
  const replaced = replaceInBinary(replacer, encoded)
  return replaced.equals(frame) ? packed : packKafkaRequest(replaced)
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: These characters mark binary data.
const isBinaryText = (text: string): boolean => /[\0-\x08\x0e-\x1a]/.test(text)

const formatUuid = (hex: string): string => hex.replace(/(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-')

/** Returns undefined if the bytes are no text. */
export function mapTextBytes(bytes: Buffer, map: (text: string) => string): Buffer | undefined {
  // A value of the type jsonb starts with its version, which is 1.
  const version = bytes.subarray(0, bytes[0] === 1 ? 1 : 0)
  const text = readText(bytes.subarray(version.length))
  if (text === undefined || isBinaryText(text)) return undefined
  return Buffer.concat([version, Buffer.from(map(text))])
}

/**
 * An array in the binary format has the number of its dimensions, a flag, the type of its elements,
 * and two numbers for each dimension. Each element follows its length, which is -1 for a null.
 * Returns undefined if the bytes are no array of texts.
 */
function mapTextArray(bytes: Buffer, map: (text: string) => string): Buffer | undefined {
  if (bytes.length < 20 || !textOids.includes(bytes.readUInt32BE(8))) return undefined
  let at = 12 + 8 * bytes.readUInt32BE(0)
  const parts = [bytes.subarray(0, at)]
  while (at + 4 <= bytes.length) {
    const length = bytes.readInt32BE(at)
    const element = bytes.subarray(at + 4, at + 4 + Math.max(length, 0))
    const mapped = length > 0 ? (mapTextBytes(element, map) ?? element) : element
    const head = Buffer.alloc(4)
    head.writeInt32BE(length > 0 ? mapped.length : length)
    parts.push(head, mapped)
    at += 4 + Math.max(length, 0)
  }
  return at === bytes.length ? Buffer.concat(parts) : undefined
}

/** `mapText` receives the text of each parameter that has one, even in the binary format. */
export function mapParams(
  { params = [], types }: ExtendedQuery,
  mapText: (text: string, index: number) => string,
  mapBinary = (bytes: Buffer): Buffer => bytes,
): Params {
  return params.map((param, index) => {
    if (param === null || typeof param === 'string') return param && mapText(param, index)
    const hex = param.bytea.slice(2)
    if (types[index] === uuidOid) {
      const mapped = mapText(formatUuid(hex), index)
      return isUuid(mapped) ? { bytea: `\\x${mapped.replaceAll('-', '')}` } : param
    }
    const bytes = Buffer.from(hex, 'hex')
    const map = (text: string): string => mapText(text, index)
    const text = mapTextBytes(bytes, map)
    if (text !== undefined) return { bytea: `\\x${text.toString('hex')}` }
    // An element can be binary.
    const array = mapTextArray(bytes, map)
    if (array !== undefined) return { bytea: `\\x${mapBinary(array).toString('hex')}` }
    const mapped = types[index] === byteaOid ? mapText(param.bytea, index) : param.bytea
    const result = mapped.startsWith('\\x') ? mapBinary(bytes) : Buffer.from(mapped)
    return { bytea: `\\x${result.toString('hex')}` }
  })
}

function replaceInData(
  replacer: CredentialReplacer,
  input: UntimedInput & { kind: 'data' },
): UntimedInput {
  const { bytes, kafkaRequest, extended } = input
  if (kafkaRequest !== undefined)
    return { ...input, kafkaRequest: replaceInKafkaRequest(replacer, kafkaRequest) }
  if (bytes !== undefined) {
    const command = replaceInAmqp(replacer, bytes)
    return { ...input, bytes: replacer.replaceCopies(command, { keepsLength: true }) }
  }
  if (extended?.params === undefined) return replacer.replaceInInput(input)
  const replaceInText = (text: string): string => replacer.replaceInText(text)
  // The first pass finds the credentials, because a copy can precede its name.
  mapParams(extended, replaceInText)
  const statement = replacer.replaceInInput(input)
  const params = mapParams(extended, replaceInText, (it) => replaceInBinary(replacer, it))
  return { ...statement, extended: { ...extended, params } }
}

export function replaceInLiveInput(
  replacer: CredentialReplacer,
  protoFiles: ProtoFiles,
  input: UntimedInput,
): UntimedInput {
  switch (input.kind) {
    case 'send':
      return replaceInMessage(replacer, protoFiles, input, input.method)
    case 'call': {
      const { request } = input
      const method = `${request.method} ${request.path}`
      return { ...input, request: replaceInMessage(replacer, protoFiles, request, method) }
    }
    case 'reply':
      if (input.response === undefined) return input
      return { ...input, response: replaceInMessage(replacer, protoFiles, input.response) }
    case 'open':
      return input.options ? { ...input, options: replacer.replaceInText(input.options) } : input
    case 'data':
      return replaceInData(replacer, input)
    default:
      return input
  }
}

/** Lists the texts of an input or a message, after decoding those that are not stored as text. */
export function listDecodedTexts(message: unknown): string[] {
  if (typeof message !== 'object' || message === null) return listStrings(message)
  const { bodyBase64, kafkaRequest, extended, request, response, ...rest } = message as {
    bodyBase64?: string
    kafkaRequest?: string
    extended?: ExtendedQuery
    request?: object
    response?: object
  }
  const texts = [...listStrings(rest), ...[request, response].flatMap(listDecodedTexts)]
  if (bodyBase64) texts.push(Buffer.from(bodyBase64, 'base64').toString())
  if (kafkaRequest) return listKafkaTexts(kafkaRequest)
  if (extended)
    mapParams(extended, (text) => {
      texts.push(text)
      return text
    })
  return texts
}

function listKafkaTexts(packed: string): string[] {
  const call = decodeKafkaCall(unpackKafkaRequest(packed))
  return (call.api === 'produce' ? call.request.partitions : [])
    .flatMap(({ batch }) => decodeRecordBatch(batch).records)
    .flatMap(({ key, value, headers }) => [key, value, ...headers.map((it) => it.value)])
    .flatMap((bytes) => (bytes === null ? [] : Buffer.from(bytes).toString()))
}
