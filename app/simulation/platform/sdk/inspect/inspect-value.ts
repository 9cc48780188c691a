/** Formats a value as `util.inspect` of Node.js 26 does. */
import { describeObject, isEnumerable, type Key } from './describe-object.ts'
import { formatCount, formatPrimitive, quote } from './format-primitive.ts'
import { arrangeInColumns, joinEntries } from './layout.ts'

export interface InspectOptions {
  readonly depth?: number | null | undefined
  readonly breakLength?: number | undefined
  readonly maxArrayLength?: number | null | undefined
  readonly compact?: number | boolean | undefined
  readonly sorted?: boolean | undefined
}

export const customInspectSymbol = Symbol.for('nodejs.util.inspect.custom')

export const inspectValue = (value: unknown, options: InspectOptions = {}): string =>
  new Inspector(options).format(value, 0, 0)

function formatKey(owner: object, key: Key): string {
  if (!isEnumerable(owner, key)) return `[${String(key)}]`
  return typeof key === 'symbol' || /^[a-z_]\w*$/i.test(key) ? String(key) : quote(key)
}

class Inspector {
  readonly #options: InspectOptions
  readonly #maxDepth: number
  readonly #maxItems: number
  readonly #breakLength: number
  /** The number of innermost levels that can share a line. */
  readonly #sharedLevels: number
  readonly #ancestors: object[] = []
  /** The objects that contain themselves. Their positions number the references to them. */
  readonly #circular: object[] = []
  /** The depth of the object that was opened last. */
  #latestDepth = 0

  constructor(options: InspectOptions) {
    const { depth = 2, maxArrayLength = 100, breakLength = 80, compact = 3 } = options
    this.#options = options
    this.#maxDepth = depth ?? Infinity
    this.#maxItems = maxArrayLength ?? Infinity
    this.#breakLength = breakLength
    this.#sharedLevels = compact === true ? Infinity : Number(compact)
  }

  format(value: unknown, depth: number, indent: number): string {
    if (Object(value) !== value) return formatPrimitive(value, indent, this.#breakLength)
    const object = value as object
    const custom: unknown = Reflect.get(object, customInspectSymbol)
    if (typeof custom === 'function' && object.constructor?.prototype !== object) {
      const options = { ...this.#options, depth: this.#maxDepth - depth, stylize: String }
      const shown: unknown = custom.call(object, options.depth, options, inspectValue)
      if (typeof shown === 'string') return shown.replaceAll('\n', `\n${' '.repeat(indent)}`)
      if (shown !== object) return this.format(shown, depth, indent)
    }
    if (!this.#ancestors.includes(object)) return this.#formatObject(object, depth, indent)
    if (!this.#circular.includes(object)) this.#circular.push(object)
    return `[Circular *${this.#circular.indexOf(object) + 1}]`
  }

  #formatObject(value: object, depth: number, indent: number): string {
    const description = describeObject(value)
    const { name, prefix = '', list, placeholder, owner = value, keys } = description
    const members = [...(description.pairs ?? description.items ?? [])]
    const text = description.base?.replaceAll('\n', `\n${' '.repeat(indent)}`)
    const [open, close] = list ? [`${prefix}[`, ']'] : [`${prefix}{`, '}']
    if (keys.length + members.length + (list?.length ?? 0) === 0 && placeholder === undefined)
      return text ?? open + close
    if (depth > this.#maxDepth) return name.startsWith('[') ? name : `[${name}]`

    this.#ancestors.push(value)
    this.#latestDepth = depth
    const format = (item: unknown): string => this.format(item, depth + 1, indent + 2)
    const formatMember = (member: unknown): string =>
      description.pairs ? (member as unknown[]).map(format).join(' => ') : format(member)
    const contents = list ? this.#listItems(list, format) : this.#listItems(members, formatMember)
    const properties = keys.map(
      (key) => `${formatKey(owner, key)}: ${formatProperty(owner, key, format)}`,
    )
    this.#ancestors.pop()

    if (this.#options.sorted) properties.sort()
    const all = [...(placeholder ? [placeholder] : contents), ...properties]
    const breakLength = this.#breakLength
    const entries =
      list && Number.isFinite(this.#sharedLevels) && this.#sharedLevels > 0
        ? arrangeInColumns(all, {
            indent,
            breakLength,
            hasRemainder: all.length > this.#maxItems,
            alignsRight: all.every((_, i) => ['number', 'bigint'].includes(typeof list[i])),
          })
        : all
    const reference = this.#circular.indexOf(value) + 1
    const base = [reference > 0 && `<ref *${reference}>`, text].filter(Boolean).join(' ')
    const canShareLine = entries === all && this.#latestDepth - depth < this.#sharedLevels
    return joinEntries({ base, open, close, entries, indent, breakLength, canShareLine })
  }

  #listItems(list: ArrayLike<unknown>, format: (item: unknown) => string): string[] {
    const entries: string[] = []
    let index = 0
    while (index < list.length && entries.length < this.#maxItems) {
      const start = index
      while (index < list.length && !(index in list)) index++
      entries.push(
        index > start ? `<${formatCount(index - start, 'empty item')}>` : format(list[index++]),
      )
    }
    if (index < list.length) entries.push(`... ${formatCount(list.length - index, 'more item')}`)
    return entries
  }
}

function formatProperty(owner: object, key: Key, format: (value: unknown) => string): string {
  const { get, set } = Object.getOwnPropertyDescriptor(owner, key) ?? {}
  if (get === undefined && set === undefined) return format(Reflect.get(owner, key))
  return `[${[get && 'Getter', set && 'Setter'].filter(Boolean).join('/')}]`
}
