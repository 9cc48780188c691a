/**
 * Generates the TypeScript module of a `.proto` file. Its exports are those that protoc-gen-es
 * generates, so `proto/bank.proto` provides `proto/bank_pb.ts`.
 */
import { encodeFileDescriptor } from './encode-descriptor.ts'
import {
  findMessage,
  isScalarType,
  listEnums,
  listMessages,
  type ProtoEnum,
  type ProtoField,
  type ProtoFile,
  type ProtoMessage,
  type ProtoMethod,
  type ProtoScope,
  toJsonName,
} from './proto-types.ts'

/** Node.js and browsers both have this function. */
declare function btoa(bytes: string): string

export const isProtoFile = (file: string): boolean => file.endsWith('.proto')

export const getGeneratedFileName = (protoFile: string): string =>
  protoFile.replace(/\.proto$/, '_pb.ts')

/** protoc-gen-es appends `$` to a name that JavaScript or its runtime already uses. */
const escapeProperty = (name: string): string =>
  /^(constructor|toString|toJSON|valueOf)$/.test(name) ? `${name}$` : name
const escapeIdentifier = (name: string): string =>
  /^(Object|Uint8Array)$/.test(name) ? `${name}$` : name

/** A nested type is named after its parents, as in `Order_Line`. */
const getTypeName = (file: ProtoFile, fullName: string): string =>
  escapeIdentifier(fullName.slice(file.fullName.length + 1).replaceAll('.', '_'))

const getSchemaName = (file: ProtoFile, fullName: string): string =>
  `${getTypeName(file, fullName).replace('$', '')}Schema`

export function generateModule(path: string, file: ProtoFile): string {
  const name = path.split('/').at(-1)!
  const fileConstant = `file_${name.replace(/\.proto$/, '').replace(/\W+/g, '_')}`
  const descriptor = btoa(encodeFileDescriptor(name, file))
  const helpers = [
    ...(listEnums(file).length > 0 ? ['enumDesc'] : []),
    'fileDesc',
    ...(listMessages(file).length > 0 ? ['messageDesc'] : []),
    ...(file.services.length > 0 ? ['serviceDesc'] : []),
  ]
  const services = file.services.map(
    ({ fullName, methods }, index) => `export const ${getTypeName(file, fullName)}: $g.GenService<{
${methods.map((method) => formatMethod(file, method)).join('')}}> = serviceDesc(${fileConstant}, ${index})`,
  )
  const sections = [
    `// This file is generated from ${name}. Edit that file instead.
import type * as $p from '@bufbuild/protobuf'
import type * as $g from '@bufbuild/protobuf/codegenv2'
import { ${helpers.join(', ')} } from '@bufbuild/protobuf/codegenv2'`,
    `export const ${fileConstant}: $g.GenFile = fileDesc('${descriptor}')`,
    ...formatTypes(file, file, fileConstant),
    ...services,
  ]
  return `${sections.join('\n\n')}\n`
}

/** `location` is the list of arguments that selects the scope in the file's descriptor. */
function formatTypes(file: ProtoFile, scope: ProtoScope, location: string): string[] {
  return [
    ...scope.messages.flatMap((message, index) => [
      formatMessage(file, message, `${location}, ${index}`),
      ...formatTypes(file, message, `${location}, ${index}`),
    ]),
    ...scope.enums.map((declared, index) => formatEnum(file, declared, `${location}, ${index}`)),
  ]
}

function formatMessage(file: ProtoFile, message: ProtoMessage, location: string): string {
  const { fullName, fields } = message
  const name = getTypeName(file, fullName)
  return `export type ${name} = $p.Message<'${fullName.slice(1)}'> & {
${fields.map((field) => formatField(file, field)).join('')}}

export const ${getSchemaName(file, fullName)}: $g.GenMessage<${name}> = messageDesc(${location})`
}

function formatField(file: ProtoFile, { name, label, type }: ProtoField): string {
  const property = escapeProperty(toJsonName(name))
  const valueType = getValueType(file, type)
  if (label === 'repeated') return `  ${property}: ${valueType}[]\n`
  if (label === null && !findMessage(file, type)) return `  ${property}: ${valueType}\n`
  return `  ${property}?: ${valueType} | undefined\n`
}

function getValueType(file: ProtoFile, type: string): string {
  if (!isScalarType(type)) return getTypeName(file, type)
  if (type === 'string') return 'string'
  if (type === 'bool') return 'boolean'
  if (type === 'bytes') return 'Uint8Array'
  return type.endsWith('64') ? 'bigint' : 'number'
}

function formatEnum(file: ProtoFile, declared: ProtoEnum, location: string): string {
  const { fullName, values } = declared
  const name = getTypeName(file, fullName)
  // `STATUS_PAID` becomes `Status.PAID` if all values have that prefix.
  const prefix = new RegExp(`^${declared.name.replace(/(?!^)[A-Z]/g, '_$&')}_(?=\\D)`, 'i')
  const sharesPrefix = values.every((value) => prefix.test(value.name))
  const members = values.map(({ name, number }) => ({
    key: escapeProperty(sharesPrefix ? name.replace(prefix, '') : name),
    number,
  }))
  const types = members.map(({ key, number }) => `  readonly ${key}: ${number}\n`)
  const entries = members.map(
    ({ key, number }) => `  ${key}: ${number},\n  '${number}': '${key}',\n`,
  )
  // The object equals the one that an `enum` compiles to. Node.js cannot run that syntax itself.
  return `export const ${name}: {
${types.join('')}  readonly [value: number]: string
} = {
${entries.join('')}}

export type ${name} = ${members.map(({ number }) => number).join(' | ')}

export const ${getSchemaName(file, fullName)}: $g.GenEnum<${name}> = enumDesc(${location})`
}

function formatMethod(file: ProtoFile, { name, input, output }: ProtoMethod): string {
  const kinds = input.isStream
    ? ['client_streaming', 'bidi_streaming']
    : ['unary', 'server_streaming']
  return `  ${escapeProperty(name.charAt(0).toLowerCase() + name.slice(1))}: {
    methodKind: '${kinds[Number(output.isStream)]}'
    input: typeof ${getSchemaName(file, input.type)}
    output: typeof ${getSchemaName(file, output.type)}
  }
`
}
