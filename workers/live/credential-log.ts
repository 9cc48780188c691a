/** Keeps the credentials that a lab has issued in this run, and replaces those from outside. */
import {
  CredentialReplacer,
  listStrings,
  type ReplacerOptions,
} from '../../app/analysis/inputs/credential-replacer.ts'
import { TextIndex } from '../../app/analysis/inputs/text-index.ts'
import { minDistinctiveLength, occursIn } from '../../app/analysis/inputs/value-forms.ts'
import { labSettingsFile } from '../../app/model/lab/lab-files.ts'
import type { UntimedInput } from '../../app/model/protocol/live-types.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { replaceSettingsSecrets } from './declared-secrets.ts'
import { listDecodedTexts, type ProtoFiles, replaceInLiveInput } from './replace-in-live-input.ts'

export type TextSource = 'lab' | 'client'

const mapValues = <T>(record: Readonly<Record<string, T>>, map: (value: T) => T) =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value)]))

export class CredentialLog {
  /** The definitions by which the fields of an RPC request are recognized. */
  protoFiles: ProtoFiles = {}
  protected readonly replacer: CredentialReplacer
  /** The text of `settings.json` with placeholders, if the lab has that file. */
  readonly #settings: string | undefined
  /** These have their own index, because that of the run forgets its oldest texts. */
  readonly #files = new TextIndex<TextSource>()
  readonly #texts = new TextIndex<TextSource>()
  /** As `name=value`. A browser shares cookies among ports, so all services use one set. */
  readonly #cookies = new Set<string>()

  constructor({ lab, code, knobs }: Partial<RunSpec>, options?: Omit<ReplacerOptions, 'isOwn'>) {
    for (const text of listStrings([lab?.files, code, knobs])) this.#files.add(text, 'lab')
    const findSource = (value: string): TextSource | undefined =>
      this.#files.findSource(value) ?? this.#texts.findSource(value)
    this.replacer = new CredentialReplacer({
      ...options,
      isOwn: (value) => this.isOwn(findSource(value)),
      isUsed: (placeholder) => findSource(placeholder) !== undefined,
    })
    const { [labSettingsFile]: settings, ...others } = { ...lab?.files, ...code }
    const sources = Object.entries(others).flatMap(([name, text]) =>
      name.endsWith('.ts') ? text : [],
    )
    // A short value cannot be replaced in the code, and it must stay equal to that in the settings.
    const isInCode = (value: string): boolean =>
      value.length < minDistinctiveLength && occursIn(sources, value)
    this.#settings =
      settings &&
      replaceSettingsSecrets(settings, (it) => (isInCode(it) ? it : this.replacer.add(it)))
  }

  /** Replaces the secrets of `settings.json`, and the copies of credentials in the lab's code. */
  replaceInLab<Spec extends Pick<RunSpec, 'lab' | 'code'>>(spec: Spec): Spec {
    const { lab, code } = spec
    const replaceCopies = (text: string): string => this.replacer.replaceCopies(text)
    const files = { ...lab.files, ...(this.#settings && { [labSettingsFile]: this.#settings }) }
    return {
      ...spec,
      lab: { ...lab, files: mapValues(files, replaceCopies) },
      ...(code && { code: mapValues(code, replaceCopies) }),
    }
  }

  /** The names under which a value was replaced. */
  get replacedNames(): ReadonlySet<string> {
    return this.replacer.names
  }

  /** The recording has a client's earlier texts anyway, and a login must match its password. */
  protected isOwn(firstSource: TextSource | undefined): boolean {
    return firstSource !== undefined
  }

  protected addTexts(message: unknown, source: TextSource): void {
    for (const text of listDecodedTexts(message)) this.#texts.add(text, source)
  }

  /** Notes the texts in a message that the lab sends to a client. */
  addResponse(message: unknown): void {
    this.addTexts(message, 'lab')
  }

  addCookie(setCookie: string): void {
    this.#cookies.add(setCookie.split(';')[0]!.trim())
  }

  hasCookie(pair: string): boolean {
    return this.#cookies.has(pair)
  }

  /** Returns an input as it enters the run. */
  admit(input: UntimedInput): UntimedInput {
    const admitted = replaceInLiveInput(this.replacer, this.protoFiles, input)
    this.addTexts(admitted, 'client')
    return admitted
  }
}
