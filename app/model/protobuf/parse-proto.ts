/**
 * Parses a `.proto` file in the syntax proto3. Whatever Orrery does not support is an error, so an
 * accepted file means what it means to protoc. The libraries that parse this format accept
 * many invalid files, and report no line for a reused number or an undefined type.
 */
import { ProtoTokens } from './proto-tokens.ts'
import {
  listEnums,
  listMessages,
  type MethodSide,
  type ProtoEnum,
  ProtoError,
  type ProtoField,
  type ProtoFile,
  type ProtoMessage,
  type ProtoMethod,
  type ProtoScope,
  type ProtoService,
  type Reservations,
} from './proto-types.ts'
import { maxEnumNumber, maxFieldNumber, resolveAndValidate } from './validate-proto.ts'

const maxNestingDepth = 30
/** Each reservation is compared with all others of its type, and with each of its members. */
const maxReservations = 1_000

const unsupportedKeywords: ReadonlyMap<string | undefined, string> = new Map([
  ['import', 'Orrery does not support `import`. Declare every message in this file'],
  ['map', 'Orrery does not support `map`. Use a repeated message with a key and a value'],
  ['oneof', 'Orrery does not support `oneof`. Use optional fields'],
  ['extend', 'Orrery does not support `extend`. Add the field to the message itself'],
  ['option', 'Orrery does not support this option. Remove it'],
  ['[', 'Orrery does not support options in brackets. Remove them'],
  ['required', 'proto3 has no required fields. Remove `required`, and test the value in code'],
])

/** The options of a file configure the generators of other languages, so they are ignored. */
const textOptions: ReadonlySet<string> = new Set([
  'csharp_namespace',
  'go_package',
  'java_outer_classname',
  'java_package',
  'objc_class_prefix',
  'php_class_prefix',
  'php_metadata_namespace',
  'php_namespace',
  'ruby_package',
  'swift_prefix',
])
const booleanOptions: ReadonlySet<string> = new Set(['cc_enable_arenas', 'java_multiple_files'])

/** Returns the file, or its first mistake. */
export function parseProto(source: string): ProtoFile | ProtoError {
  try {
    const file = parseFile(new ProtoTokens(source))
    resolveAndValidate(file)
    return file
  } catch (error) {
    if (error instanceof ProtoError) return error
    throw error
  }
}

function rejectUnsupported(tokens: ProtoTokens): void {
  const reason = unsupportedKeywords.get(tokens.next)
  if (reason !== undefined) throw new ProtoError(tokens.line, reason)
}

function parseFile(tokens: ProtoTokens): ProtoFile {
  parseSyntax(tokens)
  const file: ProtoFile = { fullName: '', messages: [], enums: [], services: [] }
  const options = new Set<string>()
  let packageName: string | undefined
  while (tokens.next !== undefined) {
    if (tokens.accept('option')) skipFileOption(tokens, options)
    else if (tokens.accept('package')) packageName = parsePackage(tokens, packageName)
    else if (tokens.accept('service')) file.services.push(parseService(tokens, file))
    else if (!tokens.accept(';') && !parseType(tokens, file)) {
      rejectUnsupported(tokens)
      throw tokens.createError('`message`, `enum`, or `service`')
    }
  }
  // The package also applies to the declarations before it.
  if (packageName !== undefined) {
    for (const named of [file, ...listMessages(file), ...listEnums(file), ...file.services])
      named.fullName = `.${packageName}${named.fullName}`
  }
  return file
}

function parseSyntax(tokens: ProtoTokens): void {
  tokens.read(/^syntax$/, '`syntax = "proto3";` as the first statement')
  tokens.expect('=')
  const expected = '`"proto3"`, which is the syntax that Orrery supports'
  const otherSyntax = tokens.createError(expected)
  if (tokens.readString(expected) !== 'proto3') throw otherSyntax
  tokens.expect(';')
}

function parsePackage(tokens: ProtoTokens, earlierName: string | undefined): string {
  if (earlierName !== undefined)
    throw new ProtoError(tokens.line, 'the file already has a package. Remove one of the two')
  const name = tokens.readDottedName('the name of the package')
  tokens.expect(';')
  return name
}

function skipFileOption(tokens: ProtoTokens, earlierNames: Set<string>): void {
  const { line, next: name = '' } = tokens
  if (name !== 'optimize_for' && !textOptions.has(name) && !booleanOptions.has(name))
    throw new ProtoError(line, unsupportedKeywords.get('option')!)
  if (earlierNames.has(name))
    throw new ProtoError(line, `the option \`${name}\` is set twice. Remove one of the two`)
  earlierNames.add(name)
  tokens.expect(name)
  tokens.expect('=')
  if (textOptions.has(name)) tokens.readString('a text in quotation marks')
  else if (booleanOptions.has(name)) tokens.read(/^(true|false)$/, '`true` or `false`')
  else tokens.read(/^(SPEED|CODE_SIZE|LITE_RUNTIME)$/, '`SPEED`, `CODE_SIZE`, or `LITE_RUNTIME`')
  tokens.expect(';')
}

function parseBlock(tokens: ProtoTokens, name: string, parseStatement: () => void): void {
  const { line } = tokens
  tokens.expect('{')
  while (!tokens.accept('}')) {
    if (tokens.next === undefined)
      throw new ProtoError(line, `the \`{\` of \`${name}\` is never closed. Add a \`}\``)
    if (tokens.next === 'option') rejectUnsupported(tokens)
    if (!tokens.accept(';')) parseStatement()
  }
}

/** Adds the message or the enum that starts here to the scope, and returns whether one does. */
function parseType(tokens: ProtoTokens, scope: ProtoScope): boolean {
  if (tokens.accept('message')) scope.messages.push(parseMessage(tokens, scope))
  else if (tokens.accept('enum')) scope.enums.push(parseEnum(tokens, scope))
  else return false
  return true
}

function parseHeading(tokens: ProtoTokens, scope: ProtoScope, kind: string) {
  const { line } = tokens
  const name = tokens.readName(`the name of the ${kind}`)
  return { name, line, fullName: `${scope.fullName}.${name}` }
}

function parseMessage(tokens: ProtoTokens, scope: ProtoScope): ProtoMessage {
  if (scope.fullName.split('.').length > maxNestingDepth)
    throw new ProtoError(tokens.line, 'the messages are nested too deeply')
  const message: ProtoMessage = {
    ...parseHeading(tokens, scope, 'message'),
    fields: [],
    messages: [],
    enums: [],
    reserved: { ranges: [], names: [] },
  }
  parseBlock(tokens, message.name, () => {
    if (tokens.accept('reserved')) parseReserved(tokens, message.reserved, maxFieldNumber)
    else if (!parseType(tokens, message)) message.fields.push(parseField(tokens))
  })
  return message
}

function parseField(tokens: ProtoTokens): ProtoField {
  const { line } = tokens
  if (tokens.next !== 'map' || tokens.afterNext === '<') rejectUnsupported(tokens)
  const label = (['optional', 'repeated'] as const).find((word) => tokens.accept(word)) ?? null
  const type = tokens.readTypeName('a field, such as `string note = 6;`')
  const name = tokens.readName(`a field name after the type \`${type}\``)
  return { name, line, label, type, number: parseNumber(tokens, name) }
}

function parseNumber(tokens: ProtoTokens, name: string): number {
  tokens.expect('=')
  const number = tokens.readInteger(`the number of \`${name}\``)
  if (tokens.next === '[') rejectUnsupported(tokens)
  tokens.expect(';')
  return number
}

function parseReserved(tokens: ProtoTokens, reserved: Reservations, maxNumber: number): void {
  const hasNames = tokens.isAtString
  do {
    if (reserved.names.length + reserved.ranges.length === maxReservations) {
      const reason = `a message or an enum can have at most ${maxReservations} reservations. Combine the numbers into ranges`
      throw new ProtoError(tokens.line, reason)
    }
    if (hasNames) reserved.names.push(parseReservedName(tokens, reserved))
    else reserved.ranges.push(parseRange(tokens, reserved, maxNumber))
  } while (tokens.accept(','))
  tokens.expect(';')
}

function parseReservedName(tokens: ProtoTokens, { names }: Reservations): string {
  const { line } = tokens
  const name = tokens.readString('a name in quotation marks')
  if (names.includes(name))
    throw new ProtoError(line, 'a name is reserved twice. Remove one of the reservations')
  return name
}

function parseRange(tokens: ProtoTokens, { ranges }: Reservations, maxNumber: number) {
  const { line } = tokens
  const first = tokens.readInteger('a number, or a name in quotation marks')
  let last = first
  if (tokens.accept('to')) last = tokens.accept('max') ? maxNumber : tokens.readInteger('a number')
  const minNumber = maxNumber === maxFieldNumber ? 1 : -maxNumber - 1
  if (first < minNumber || first > last || last > maxNumber)
    throw new ProtoError(line, `reserved numbers must ascend from ${minNumber} to ${maxNumber}`)
  if (ranges.some((range) => range.first <= last && first <= range.last))
    throw new ProtoError(line, 'a number is reserved twice. Remove one of the reservations')
  return { first, last }
}

function parseEnum(tokens: ProtoTokens, scope: ProtoScope): ProtoEnum {
  const heading = parseHeading(tokens, scope, 'enum')
  const parsed: ProtoEnum = { ...heading, values: [], reserved: { ranges: [], names: [] } }
  parseBlock(tokens, parsed.name, () => {
    if (tokens.accept('reserved')) return parseReserved(tokens, parsed.reserved, maxEnumNumber)
    const { line } = tokens
    const name = tokens.readName('a value, such as `STATUS_UNSPECIFIED = 0;`')
    parsed.values.push({ name, line, number: parseNumber(tokens, name) })
  })
  return parsed
}

function parseService(tokens: ProtoTokens, file: ProtoFile): ProtoService {
  const service: ProtoService = { ...parseHeading(tokens, file, 'service'), methods: [] }
  parseBlock(tokens, service.name, () => service.methods.push(parseMethod(tokens)))
  return service
}

function parseMethod(tokens: ProtoTokens): ProtoMethod {
  const { line } = tokens
  tokens.read(/^rpc$/, '`rpc` or `}`')
  const name = tokens.readName('the name of the method')
  const input = parseMethodSide(tokens)
  tokens.expect('returns')
  const output = parseMethodSide(tokens)
  if (tokens.next === '{') parseBlock(tokens, name, () => tokens.expect('}'))
  else tokens.expect(';')
  return { name, line, input, output }
}

function parseMethodSide(tokens: ProtoTokens): MethodSide {
  tokens.expect('(')
  const isStream = tokens.accept('stream')
  const type = tokens.readTypeName('the name of a message')
  tokens.expect(')')
  return { type, isStream }
}
