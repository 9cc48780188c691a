/** Replaces the credentials that come from outside a lab with placeholders. */
import type { RunResult } from '../../model/protocol/run-types.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { CopyIndex, type CopyOptions } from './copy-index.ts'
import {
  type MapCredential,
  mapField,
  mapInputCredentials,
  mapTextCredentials,
  type SentTexts,
} from './map-credentials.ts'
import { listValueForms, minDistinctiveLength } from './value-forms.ts'

const placeholderPrefix = 'placeholder-'
const uuidPlaceholderPrefix = '00000000-0000-4000-8000-'
export const isUuid = (value: string): boolean =>
  /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/i.test(value)
const isPlaceholder = (value: string): boolean =>
  /^placeholder-[0-9a-f]{1,12}\**$/.test(value) ||
  (value.startsWith(uuidPlaceholderPrefix) && isUuid(value))

/** Lists the credentials in an input that are not placeholders. */
export function listCredentials(input: SentTexts): { name: string; value: string }[] {
  const found: { name: string; value: string }[] = []
  mapInputCredentials(input, (name, value) => {
    if (!isPlaceholder(value)) found.push({ name: name.toLowerCase(), value })
    return value
  })
  return found
}

export function listStrings(value: unknown): string[] {
  if (typeof value === 'string') return [value]
  const hasChildren = typeof value === 'object' && value !== null && !ArrayBuffer.isView(value)
  return hasChildren ? Object.values(value).flatMap(listStrings) : []
}

/** Yields every text that a run has recorded. */
export function* readRunTexts(trace: TraceReader, result: RunResult | null): Generator<string> {
  yield* listStrings(result?.inputs)
  yield* trace.names
  for (let row = 1; row <= trace.count; row++) yield* listStrings(trace.payload(row))
}

export interface ReplacerOptions {
  /** Returns whether the lab has issued a value or has it in its files. */
  isOwn(value: string): boolean
  /** Returns whether the run already has a placeholder's text. The default is `isOwn`. */
  isUsed?(placeholder: string): boolean
  /**
   * Returns hexadecimal digits that identify a value without revealing it. By default, the values
   * are numbered, so their placeholders are equal only within one replacer.
   */
  readonly identify?: ((value: string) => string) | undefined
  /** Gives a UUID a numbered UUID as its placeholder, which a column of that type accepts. */
  readonly keepsUuids?: boolean
  /** The further encodings in which a copy of a long value is replaced. */
  readonly encoders?: readonly ((text: string) => string)[]
  /** By default, a short value is replaced only under a recognized name. */
  replaceShortCopies?(replacer: CredentialReplacer, text: string): string
}

export class CredentialReplacer {
  /** The names under which a value was replaced. */
  readonly names = new Set<string>()
  readonly #options: ReplacerOptions
  readonly #placeholders = new Map<string, string>()
  readonly #copies = new CopyIndex()
  readonly #ownValues = new Set<string>()
  #lastNumber = 0

  constructor(options: ReplacerOptions) {
    this.#options = options
  }

  replaceInInput<Input extends SentTexts>(input: Input): Input {
    return this.replaceInInputs([input])[0]!
  }

  /** The first pass finds the credentials, so that the second also replaces their copies. */
  replaceInInputs<Input extends SentTexts>(inputs: readonly Input[]): Input[] {
    for (const input of inputs) mapInputCredentials(input, this.replace)
    const replaceCopies = (text: string): string => this.replaceCopies(text)
    return inputs.map((input) => mapInputCredentials(input, this.replace, replaceCopies))
  }

  replaceInField(name: string, value: string): string {
    return this.replaceCopies(mapField(name, value, this.replace))
  }

  replaceInText(text: string): string {
    return this.replaceCopies(mapTextCredentials(text, this.replace))
  }

  /** Replaces the copies of the long credentials that are known so far, under any name. */
  replaceCopies(text: string, options?: CopyOptions): string {
    const replaced = this.#copies.replace(text, options)
    if (options?.keepsLength) return replaced
    return this.#options.replaceShortCopies?.(this, replaced) ?? replaced
  }

  /** A value keeps its first treatment, or else a login could not match its registration. */
  readonly replace: MapCredential = (name, value) => {
    if (value === '' || isPlaceholder(value) || this.#ownValues.has(value)) return value
    if (!this.#placeholders.has(value) && this.#options.isOwn(value)) {
      this.#ownValues.add(value)
      return value
    }
    this.names.add(name.toLowerCase())
    return this.add(value)
  }

  /** Declares a value to be a credential, even if the lab has it. Returns its placeholder. */
  add(value: string): string {
    if (isPlaceholder(value)) return value
    const known = this.#placeholders.get(value)
    if (known !== undefined) return known
    const placeholder = this.#createPlaceholder(value)
    this.#placeholders.set(value, placeholder)
    if (value.length < minDistinctiveLength) return placeholder
    for (const form of listValueForms(value)) this.#copies.add(form, placeholder)
    for (const encode of this.#options.encoders ?? [])
      this.#copies.add(encode(value), encode(placeholder))
    return placeholder
  }

  has(value: string): boolean {
    return this.#placeholders.has(value)
  }

  /** A number is skipped if the lab or an input already uses its placeholder. */
  #createPlaceholder(value: string): string {
    const { identify, isOwn, isUsed = isOwn, keepsUuids } = this.#options
    if (identify !== undefined) return placeholderPrefix + identify(value).slice(0, 12)
    if (keepsUuids && isUuid(value))
      return uuidPlaceholderPrefix + String(++this.#lastNumber).padStart(12, '0')
    do this.#lastNumber++
    while (isUsed(placeholderPrefix + this.#lastNumber))
    return placeholderPrefix + this.#lastNumber
  }
}

export const formatReplacementNotice = (names: Iterable<string>): string =>
  'Placeholders replace these possible credentials from outside the lab: ' +
  `${[...names].join(', ')}.`
