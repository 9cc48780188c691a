/**
 * Finds the type that a name means, as protoc does. The search goes outward until a scope declares
 * the first part of the name. In `message A { message B {} B.C c = 1; }`, the type is therefore
 * `A.B.C`, even if only an outer `B` has a `C`.
 */
import {
  type Declaration,
  isScalarType,
  listEnums,
  listMessages,
  ProtoError,
  type ProtoField,
  type ProtoFile,
  type ProtoMessage,
  type ProtoService,
} from './proto-types.ts'

type SymbolKind = 'package' | 'message' | 'enum' | 'service' | 'method'

const isType = (kind: SymbolKind | undefined): boolean => kind === 'message' || kind === 'enum'

/** Returns `.a.b`, `.a`, and the empty name of the outermost scope for `.a.b`. */
function listEnclosingScopes(fullName: string): string[] {
  const parts = fullName.split('.')
  return parts.map((_, index) => parts.slice(0, parts.length - index).join('.'))
}

/** Each method returns a full name or throws a {@link ProtoError}. */
export class TypeResolver {
  readonly #kinds = new Map<string, SymbolKind>()

  constructor(file: ProtoFile) {
    for (const name of listEnclosingScopes(file.fullName)) this.#kinds.set(name, 'package')
    for (const { fullName } of listMessages(file)) this.#kinds.set(fullName, 'message')
    for (const { fullName } of listEnums(file)) this.#kinds.set(fullName, 'enum')
    for (const { fullName, methods } of file.services) {
      this.#kinds.set(fullName, 'service')
      for (const { name } of methods) this.#kinds.set(`${fullName}.${name}`, 'method')
    }
  }

  resolveFieldType({ type, line }: ProtoField, message: ProtoMessage): string {
    if (isScalarType(type)) return type
    const fullName = this.#lookUp(type, message.fullName, isType)
    if (isType(this.#kinds.get(fullName))) return fullName
    throw this.#createUndefinedError(type, fullName, line)
  }

  resolveMethodType(type: string, { line }: Declaration, service: ProtoService): string {
    const fullName = this.#lookUp(type, service.fullName, () => true)
    const kind = this.#kinds.get(fullName)
    if (kind === 'message' && !isScalarType(type)) return fullName
    if (kind === undefined && !isScalarType(type))
      throw this.#createUndefinedError(type, fullName, line)
    const reason =
      kind === 'method'
        ? `\`${type}\` means the method of that name here. Rename the message, such as to \`${type}Request\``
        : `a method takes and returns messages, but \`${type}\` is not one. Wrap it in a message`
    throw new ProtoError(line, reason)
  }

  /** `matches` selects the symbols that a name without a period can mean. */
  #lookUp(name: string, scope: string, matches: (kind: SymbolKind) => boolean): string {
    if (name.startsWith('.')) return name
    const [firstPart, ...otherParts] = name.split('.')
    const found = listEnclosingScopes(scope).find((outer) => {
      const kind = this.#kinds.get(`${outer}.${firstPart}`)
      if (kind === undefined) return false
      return otherParts.length === 0 ? matches(kind) : kind !== 'method'
    })
    return `${found ?? ''}.${name}`
  }

  #createUndefinedError(type: string, fullName: string, line: number): ProtoError {
    const reason = [type, `.${type}`].includes(fullName)
      ? `the type \`${type}\` is not defined. Declare a message with this name, or give a field a type such as string, bool, uint32, int64, or double`
      : `\`${type}\` means \`${fullName.slice(1)}\` here, which is not defined. Declare it, or write the full name of the type after a period`
    return new ProtoError(line, reason)
  }
}
