/**
 * Validates OTLP/JSON against the protocol's `.proto` files, as shipped by @platformatic/promotel.
 * It reports unknown fields, wrong types, invalid enum values, and multiple members of one `oneof`.
 * Where OTLP/JSON differs from proto3 JSON, OTLP applies: IDs are nonzero lowercase hexadecimal of
 * 16 or 8 bytes, and enums are numbers. A valid message is also round-tripped through the binary
 * encoding.
 */
import { createRequire } from 'node:module'
import path from 'node:path'
import protobuf, { type Enum, type Field, type Type } from 'protobufjs'

/** The request message of each OTLP signal. */
const requests = {
  traces: 'trace.v1.ExportTraceServiceRequest',
  metrics: 'metrics.v1.ExportMetricsServiceRequest',
  logs: 'logs.v1.ExportLogsServiceRequest',
} as const

const definitions = new protobuf.Root()
const packageFolder = path.dirname(
  path.dirname(createRequire(import.meta.url).resolve('@platformatic/promotel')),
)
definitions.resolvePath = (_origin, target) => path.join(packageFolder, 'proto', target)
definitions.loadSync(
  ['trace', 'metrics', 'logs'].map(
    (signal) => `opentelemetry/proto/collector/${signal}/v1/${signal}_service.proto`,
  ),
)
definitions.resolveAll()

type Json = Record<string, unknown>

export interface OtlpSpan extends Json {
  traceId: string
  spanId: string
  parentSpanId?: string
  name: string
  kind: number
  startTimeUnixNano: string
  endTimeUnixNano: string
  links?: { traceId: string; spanId: string }[]
}

/** Returns all problems in a file, or an empty array if it is valid. */
export function validateOtlpJson(signal: keyof typeof requests, text: string): string[] {
  const type = definitions.lookupType(`opentelemetry.proto.collector.${requests[signal]}`)
  const validator = new OtlpValidator()
  const data: unknown = JSON.parse(text)
  const message = validator.message(type, data, signal)
  if (validator.problems.length > 0) return validator.problems
  const bytes = type.encode(type.fromObject(message)).finish()
  const decoded = type.toObject(type.decode(bytes), { longs: String, bytes: String })
  if (JSON.stringify(normalize(decoded)) !== JSON.stringify(normalize(message))) {
    validator.problems.push(`${signal}: comes back otherwise from the wire`)
  }
  if (signal === 'traces') validator.problems.push(...validateSpanTree(listOtlpSpans(data as Json)))
  return validator.problems
}

export function listOtlpSpans(data: Json): OtlpSpan[] {
  const resources = data.resourceSpans as { scopeSpans: { spans: OtlpSpan[] }[] }[]
  return resources.flatMap(({ scopeSpans }) => scopeSpans.flatMap(({ spans }) => spans))
}

/** Checks that parents and links exist, and that each parent is in the same trace as its child. */
function validateSpanTree(spans: readonly OtlpSpan[]): string[] {
  const problems: string[] = []
  const byId = new Map(spans.map((span) => [span.spanId, span]))
  if (byId.size !== spans.length) problems.push('two spans have the same id')
  for (const span of spans) {
    const { spanId, traceId, parentSpanId, links = [] } = span
    const at = `span ${spanId}`
    if (BigInt(span.endTimeUnixNano) < BigInt(span.startTimeUnixNano)) {
      problems.push(`${at} ends before it begins`)
    }
    if (span.name === '') problems.push(`${at} has no name`)
    if (span.kind === 0) problems.push(`${at} has no kind`)
    for (const link of links) {
      if (byId.get(link.spanId)?.traceId !== link.traceId) problems.push(`${at} links to nobody`)
    }
    if (parentSpanId === undefined) continue
    const parent = byId.get(parentSpanId)
    if (parent === undefined) problems.push(`${at} has a parent that is not there`)
    else if (parent.traceId !== traceId) problems.push(`${at} has a parent of another trace`)
    else if (BigInt(parent.startTimeUnixNano) > BigInt(span.startTimeUnixNano)) {
      problems.push(`${at} begins before its parent`)
    }
  }
  return problems
}

const idBytes = new Map([
  ['traceId', 16],
  ['spanId', 8],
  ['parentSpanId', 8],
])
const limits = new Map<string, readonly [bigint, bigint]>([
  ['fixed64', [0n, 2n ** 64n - 1n]],
  ['uint64', [0n, 2n ** 64n - 1n]],
  ['sfixed64', [-(2n ** 63n), 2n ** 63n - 1n]],
  ['int64', [-(2n ** 63n), 2n ** 63n - 1n]],
  ['uint32', [0n, 2n ** 32n - 1n]],
  ['fixed32', [0n, 2n ** 32n - 1n]],
  ['sint32', [-(2n ** 31n), 2n ** 31n - 1n]],
])

const defaultValues = new Set<unknown>(['', '0', 0, false])

class OtlpValidator {
  readonly problems: string[] = []

  /** Validates a message and converts it to proto3 form, with IDs in base64. */
  message(type: Type, data: unknown, at: string): Json {
    const message: Json = {}
    if (typeof data !== 'object' || data === null || Array.isArray(data)) {
      this.problems.push(`${at} is no ${type.name}: ${JSON.stringify(data)}`)
      return message
    }
    const chosen = new Map<string, string>()
    for (const [key, value] of Object.entries(data)) {
      const field = type.fields[key]
      if (field === undefined) {
        this.problems.push(`${at}: a ${type.name} has no field ${key}`)
        continue
      }
      const choice = field.partOf
      if (choice !== null && !choice.isProto3Optional) {
        const other = chosen.get(choice.name)
        if (other !== undefined) this.problems.push(`${at}: both ${other} and ${key}`)
        chosen.set(choice.name, key)
      }
      const read = this.#field(field, value, `${at}.${key}`)
      // The wire format omits default values, except in `oneof` and optional fields.
      if (choice !== null || !defaultValues.has(read)) message[key] = read
    }
    return message
  }

  #field(field: Field, value: unknown, at: string): unknown {
    if (!field.repeated) return this.#validateValue(field, value, at)
    if (!Array.isArray(value)) {
      this.problems.push(`${at} is no list`)
      return []
    }
    return value.map((item, i) => this.#validateValue(field, item, `${at}[${i}]`))
  }

  #validateValue(field: Field, value: unknown, at: string): unknown {
    const { resolvedType } = field
    if (resolvedType instanceof protobuf.Type) return this.message(resolvedType, value, at)
    if (resolvedType instanceof protobuf.Enum) return this.#validateEnum(resolvedType, value, at)
    if (!this.#matchesType(field, value)) {
      this.problems.push(`${at} is no ${field.type}: ${JSON.stringify(value)}`)
    }
    const isId = field.type === 'bytes' && idBytes.has(field.name)
    return isId ? Buffer.from(String(value), 'hex').toString('base64') : value
  }

  #validateEnum(type: Enum, value: unknown, at: string): unknown {
    if (typeof value !== 'number' || !(value in type.valuesById)) {
      this.problems.push(`${at} is no ${type.name}: ${JSON.stringify(value)}`)
    }
    return value
  }

  #matchesType({ type, name }: Field, value: unknown): boolean {
    switch (type) {
      case 'string':
        return typeof value === 'string' && !/\p{Surrogate}/u.test(value)
      case 'bool':
        return typeof value === 'boolean'
      case 'double':
        return typeof value === 'number' && Number.isFinite(value)
      case 'bytes':
        return typeof value === 'string' && isBytes(name, value)
      default:
        return isInteger(type, value)
    }
  }
}

function isBytes(name: string, text: string): boolean {
  const length = idBytes.get(name)
  if (length === undefined) return /^[A-Za-z0-9+/]*={0,2}$/.test(text) && text.length % 4 === 0
  return text.length === 2 * length && /^[0-9a-f]+$/.test(text) && /[^0]/.test(text)
}

/** 64-bit integers must be decimal strings, and 32-bit integers must be numbers. */
function isInteger(type: string, value: unknown): boolean {
  const range = limits.get(type)
  if (range === undefined) throw new Error(`a field of type ${type} is new to this reader`)
  const isText = type.endsWith('64')
  if (isText !== (typeof value === 'string')) return false
  if (!/^(0|-?[1-9]\d*)$/.test(String(value))) return false
  const number = BigInt(value as string | number)
  return number >= range[0] && number <= range[1]
}

/** Sorts keys and removes empty lists, which the wire format does not preserve. */
function normalize(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(normalize)
  if (typeof value !== 'object' || value === null) return value
  const entries = Object.entries(value).filter(
    ([, item]) => !Array.isArray(item) || item.length > 0,
  )
  return Object.fromEntries(
    entries.sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, item]) => [key, normalize(item)]),
  )
}
