/** Generates reference.md from the contract. */
import { z } from 'zod'
import { apiEvents, apiMethods } from './api.ts'

/** The subset of JSON Schema that zod emits for the contract. */
interface Schema {
  readonly title?: string
  readonly type?: string | readonly string[]
  readonly enum?: readonly unknown[]
  readonly const?: unknown
  readonly anyOf?: readonly Schema[]
  readonly oneOf?: readonly Schema[]
  readonly items?: Schema
  readonly properties?: Readonly<Record<string, Schema>>
  readonly required?: readonly string[]
  readonly additionalProperties?: Schema | boolean
  readonly $ref?: string
}

export function generateApiReference(): string {
  const types = new Map<string, string>()
  const formatSchema = (schema: z.ZodType, io: 'input' | 'output') => {
    const printed = z.toJSONSchema(schema, { io, unrepresentable: 'any', reused: 'inline' })
    const text = formatType(printed as Schema, types)
    return text === '{}' ? '' : text
  }
  const methodLines = Object.entries(apiMethods).map(([name, { params, result, says }]) => {
    const paramsText = formatSchema(params, 'input')
    return `| \`${name}\` | ${formatCodeCell(paramsText)} | ${formatCodeCell(formatSchema(result, 'output'))} | ${says} |`
  })
  const eventLines = Object.entries(apiEvents).map(
    ([name, { payload, says }]) =>
      `| \`${name}\` | ${formatCodeCell(formatSchema(payload, 'output'))} | ${says} |`,
  )
  return [
    '# API reference',
    '',
    'This page lists every method and event between a window and the main process. It is generated from `api.ts`.',
    '',
    '| Method | Parameters | Result | Description |',
    '|---|---|---|---|',
    ...methodLines,
    '',
    '| Event | Payload | Description |',
    '|---|---|---|',
    ...eventLines,
    '',
    '| Type | Definition |',
    '|---|---|',
    ...[...types].map(([name, text]) => `| \`${name}\` | ${formatCodeCell(text)} |`),
    '',
  ].join('\n')
}

function formatCodeCell(text: string): string {
  return text === '' ? '–' : `\`${text.replaceAll('|', '\\|')}\``
}

function formatType(schema: Schema, types: Map<string, string>): string {
  const { title, ...unnamed } = schema
  if (title !== undefined) {
    // Named types with a full schema are listed once. Unchecked types appear by name only.
    const hasDefinition = unnamed.type !== undefined || unnamed.oneOf !== undefined
    if (hasDefinition && !types.has(title)) types.set(title, formatType(unnamed, types))
    return title
  }
  if (schema.$ref !== undefined) return 'Json'
  if (schema.const !== undefined) return `'${String(schema.const)}'`
  if (schema.enum) return schema.enum.map((value) => `'${String(value)}'`).join(' | ')
  const choices = schema.anyOf ?? schema.oneOf
  if (choices) return choices.map((choice) => formatType(choice, types)).join(' | ')
  if (schema.type === 'array') {
    const item = formatType(schema.items ?? {}, types)
    return item.includes(' | ') ? `(${item})[]` : `${item}[]`
  }
  if (schema.type === 'object') return formatObjectType(schema, types)
  return [schema.type ?? 'unknown'].flat().join(' | ').replace('integer', 'number')
}

function formatObjectType(schema: Schema, types: Map<string, string>): string {
  const required = new Set(schema.required)
  const fields = Object.entries(schema.properties ?? {}).map(
    ([key, value]) => `${key}${required.has(key) ? '' : '?'}: ${formatType(value, types)}`,
  )
  const others = schema.additionalProperties
  if (typeof others === 'object' && Object.keys(others).length > 0) {
    fields.push(`[key]: ${formatType(others, types)}`)
  }
  return fields.length === 0 ? '{}' : `{ ${fields.join(', ')} }`
}
