/** Applies the rules of proto3 that concern more than one statement. */
import {
  type Declaration,
  listEnums,
  listMessages,
  listSyntheticOneofs,
  type NumberedDeclaration,
  type ProtoEnum,
  ProtoError,
  type ProtoFile,
  type ProtoMessage,
  type ProtoScope,
  type Reservations,
  toJsonName,
} from './proto-types.ts'
import { TypeResolver } from './resolve-types.ts'

export const maxFieldNumber = 2 ** 29 - 1
export const maxEnumNumber = 2 ** 31 - 1

/** Replaces each name of a type with its full name. Throws a {@link ProtoError}. */
export function resolveAndValidate(file: ProtoFile): void {
  const resolver = new TypeResolver(file)
  rejectDuplicateNames([...listSymbols(file), ...file.services])
  for (const message of listMessages(file)) {
    validateMessage(message)
    for (const field of message.fields) field.type = resolver.resolveFieldType(field, message)
  }
  for (const declared of listEnums(file)) validateEnum(declared)
  for (const service of file.services) {
    rejectDuplicateNames(service.methods)
    for (const method of service.methods) {
      for (const side of [method.input, method.output])
        side.type = resolver.resolveMethodType(side.type, method, service)
    }
  }
}

/** The values of an enum belong to the scope that contains the enum. */
const listSymbols = ({ messages, enums }: ProtoScope): Declaration[] => [
  ...messages,
  ...enums,
  ...enums.flatMap(({ values }) => values),
]

function rejectDuplicateNames(
  declarations: readonly Declaration[],
  normalize = (name: string): string => name,
): void {
  const seen = new Map<string, Declaration>()
  for (const declaration of declarations.toSorted((a, b) => a.line - b.line)) {
    const { name, line } = declaration
    const earlier = seen.get(normalize(name))
    if (earlier !== undefined) {
      const reason = `the name \`${name}\` conflicts with \`${earlier.name}\` on line ${earlier.line}. Rename one of them`
      throw new ProtoError(line, reason)
    }
    seen.set(normalize(name), declaration)
  }
}

function validateMessage(message: ProtoMessage): void {
  const { fields } = message
  rejectDuplicateNames([...listSymbols(message), ...fields, ...listSyntheticOneofs(message)])
  rejectDuplicateNames(fields, toJsonName)
  for (const { name, number, line } of fields) {
    if (number >= 1 && number <= maxFieldNumber && (number < 19_000 || number > 19_999)) continue
    const reason = `\`${name}\` has the number ${number}. Use a number from 1 to ${maxFieldNumber}, except for 19000 to 19999`
    throw new ProtoError(line, reason)
  }
  validateNumbers(fields, message.reserved)
}

function validateEnum({ name, line, values, reserved }: ProtoEnum): void {
  if (values[0]?.number !== 0) {
    const reason = `the first value of \`${name}\` must have the number 0, because it is the default`
    throw new ProtoError(values[0]?.line ?? line, reason)
  }
  const tooLarge = values.find(({ number }) => number !== (number | 0))
  if (tooLarge !== undefined)
    throw new ProtoError(tooLarge.line, `the number of \`${tooLarge.name}\` must fit in an int32`)
  validateNumbers(values, reserved)
  // Generators drop the enum's name from its values and change their case.
  const prefix = new RegExp(`^_*${[...name.replaceAll('_', '')].join('_*')}_*(?=[^_])`, 'i')
  rejectDuplicateNames(values, (value) => toJsonName(`_${value.replace(prefix, '').toLowerCase()}`))
}

function validateNumbers(members: readonly NumberedDeclaration[], reserved: Reservations): void {
  const owners = new Map<number, Declaration>()
  for (const member of members) {
    const { name, number, line } = member
    const advice = `Give \`${name}\` a number that has never been used`
    const owner = owners.get(number)
    if (owner !== undefined) {
      const reason = `\`${owner.name}\` on line ${owner.line} already has the number ${number}. ${advice}`
      throw new ProtoError(line, reason)
    }
    if (reserved.ranges.some(({ first, last }) => first <= number && number <= last))
      throw new ProtoError(line, `the number ${number} is reserved. ${advice}`)
    if (reserved.names.includes(name))
      throw new ProtoError(line, `the name \`${name}\` is reserved. Choose another one`)
    owners.set(number, member)
  }
}
