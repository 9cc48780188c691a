/** The contents of a `.proto` file. */

/** Maps each scalar type to its number in `FieldDescriptorProto.Type`. */
export const scalarTypeNumbers = {
  double: 1,
  float: 2,
  int64: 3,
  uint64: 4,
  int32: 5,
  fixed64: 6,
  fixed32: 7,
  bool: 8,
  string: 9,
  bytes: 12,
  uint32: 13,
  sfixed32: 15,
  sfixed64: 16,
  sint32: 17,
  sint64: 18,
} as const

export type ScalarType = keyof typeof scalarTypeNumbers

export const isScalarType = (type: string): type is ScalarType =>
  Object.hasOwn(scalarTypeNumbers, type)

export interface Declaration {
  readonly name: string
  readonly line: number
}

export interface NumberedDeclaration extends Declaration {
  readonly number: number
}

export interface ProtoField extends NumberedDeclaration {
  readonly label: 'optional' | 'repeated' | null
  /** A scalar type, or the name of a message or an enum, such as `.bank.Receipt`. */
  type: string
}

export interface Reservations {
  /** Both ends belong to a range. */
  readonly ranges: { readonly first: number; readonly last: number }[]
  readonly names: string[]
}

export interface ProtoEnum extends Declaration {
  /** The name with its package and a leading period. */
  fullName: string
  readonly values: NumberedDeclaration[]
  readonly reserved: Reservations
}

/** A file or a message, which can both contain types. */
export interface ProtoScope {
  /** The name with its package and a leading period. It is empty for a file without a package. */
  fullName: string
  readonly messages: ProtoMessage[]
  readonly enums: ProtoEnum[]
}

export interface ProtoMessage extends Declaration, ProtoScope {
  readonly fields: ProtoField[]
  readonly reserved: Reservations
}

export interface MethodSide {
  type: string
  readonly isStream: boolean
}

export interface ProtoMethod extends Declaration {
  readonly input: MethodSide
  readonly output: MethodSide
}

export interface ProtoService extends Declaration {
  fullName: string
  readonly methods: ProtoMethod[]
}

export interface ProtoFile extends ProtoScope {
  readonly services: ProtoService[]
}

/** A mistake in a `.proto` file. The message has no location and no final period. */
export class ProtoError extends Error {
  readonly line: number

  constructor(line: number, message: string) {
    super(message)
    this.line = line
  }
}

/** Includes the nested messages. */
export const listMessages = ({ messages }: ProtoScope): ProtoMessage[] =>
  messages.flatMap((message) => [message, ...listMessages(message)])

export const listEnums = (file: ProtoScope): ProtoEnum[] =>
  [file, ...listMessages(file)].flatMap(({ enums }) => enums)

const typesByFile = new WeakMap<ProtoFile, ReadonlyMap<string, ProtoMessage | ProtoEnum>>()

function findType(file: ProtoFile, fullName: string): ProtoMessage | ProtoEnum | undefined {
  if (!typesByFile.has(file)) {
    const types = [...listMessages(file), ...listEnums(file)]
    typesByFile.set(file, new Map(types.map((type) => [type.fullName, type])))
  }
  return typesByFile.get(file)!.get(fullName)
}

export function findMessage(file: ProtoFile, fullName: string): ProtoMessage | undefined {
  const type = findType(file, fullName)
  return type && 'fields' in type ? type : undefined
}

export function findEnum(file: ProtoFile, fullName: string): ProtoEnum | undefined {
  const type = findType(file, fullName)
  return type && 'values' in type ? type : undefined
}

/** Each optional field is the only member of a synthetic oneof, which is named after it. */
export function listSyntheticOneofs({ fields }: ProtoMessage): Declaration[] {
  const taken = new Set(fields.map(({ name }) => name))
  return fields
    .filter(({ label }) => label === 'optional')
    .map((field) => {
      let name = field.name.replace(/^_?/, '_')
      while (taken.has(name)) name = `X${name}`
      taken.add(name)
      return { name, line: field.line }
    })
}

/** Converts `order_id` to `orderId`, which is the field's name in JSON and in TypeScript. */
export const toJsonName = (name: string): string =>
  name.replace(/_+(.?)/g, (_, letter: string) => letter.toUpperCase())
