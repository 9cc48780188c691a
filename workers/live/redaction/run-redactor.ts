/**
 * Removes the credentials from the run of an outside program.
 *
 * The run itself uses the real values, so the program reads back what it wrote. Meanwhile, this
 * class notes whether the lab or the program was the first to send each text. After the run, it
 * replaces the program's credentials in the recording, the trace, and the results. A value that
 * the lab has issued stays, because the lab must recognize it when the run is repeated.
 */
import { isUtf8 } from 'node:buffer'
import type { CredentialReplacer } from '../../../app/analysis/inputs/credential-replacer.ts'
import type { MapCredential } from '../../../app/analysis/inputs/map-credentials.ts'
import { labSettingsFile } from '../../../app/model/lab/lab-files.ts'
import type { UntimedInput } from '../../../app/model/protocol/live-types.ts'
import type { RunDoneReport, RunSpec } from '../../../app/model/protocol/run-types.ts'
import type { LiveInput } from '../../../app/model/sdk/orrery.d.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import { readBodyBytes } from '../../../app/model/trace/rpc-rows.ts'
import { CredentialLog, type TextSource } from '../credential-log.ts'
import { addVariableSecrets, listSettingsHeaders, type Variable } from '../declared-secrets.ts'
import { encodeBody } from '../encode-body.ts'
import {
  mapParams,
  mapTextBytes,
  replaceInBinary,
  replaceInLiveInput,
} from '../replace-in-live-input.ts'
import { TraceCopy } from './copy-trace.ts'
import {
  type ListColumns,
  type MapStored,
  mapCacheValues,
  mapColumn,
  mapInsertedStrings,
  nameParams,
  readCreatedTables,
} from './map-stored-credentials.ts'
import { isNamedCopy, replaceInOutput, replaceNamedCopies } from './replace-in-fields.ts'

export interface FinishedRun {
  readonly spec: RunSpec
  readonly trace: TraceReader
  readonly done: RunDoneReport
  /** Present if placeholders have changed the run. */
  readonly redactor?: RunRedactor | undefined
}

/** Encodes a text after `offset` bytes, without the characters that its neighbors affect. */
function encodeInBase64(text: string, offset: number): string {
  const bytes = Buffer.concat([Buffer.alloc(offset), Buffer.from(text)])
  return bytes
    .toString('base64')
    .slice(Math.ceil((offset * 4) / 3), Math.floor((bytes.length * 4) / 3))
}

const escapeInJson = (text: string): string => JSON.stringify(text).slice(1, -1)

const encoders: ((text: string) => string)[] = [
  (text) => escapeInJson(escapeInJson(text)),
  (text) => text.replaceAll('/', '\\/'),
  (text) => text.replaceAll("'", "''"),
  (text) => Buffer.from(text).toString('latin1'),
  (text) => Buffer.from(text).toString('hex'),
  ...[0, 1, 2].map((offset) => (text: string) => encodeInBase64(text, offset)),
]

/** PostgreSQL writes a bytea in hexadecimal, and a program can store JSON in one. */
const replaceInByteas = (replacer: CredentialReplacer, text: string): string =>
  text.replace(/(?<=\\x)[\da-f]{16,}/g, (hex) => {
    if (hex.length % 2 === 1) return hex
    const replaced = mapTextBytes(Buffer.from(hex, 'hex'), (it) => replacer.replaceInText(it))
    return replaced?.toString('hex') ?? hex
  })

const replaceShortCopies = (replacer: CredentialReplacer, text: string): string =>
  replaceInByteas(replacer, replaceNamedCopies(replacer, text))

export class RunRedactor extends CredentialLog {
  /** The credentials that a column or a key has named. The trace has them without that name. */
  readonly #storedValues = new Set<string>()
  readonly #columns = new Map<string, readonly string[]>()
  readonly #listColumns: ListColumns = (table) => this.#columns.get(table) ?? []
  /** Results also have values that neither side has sent, such as the default of a column. */
  #isInResults = false
  #changedTexts = 0

  constructor(spec: Partial<RunSpec>, variables: Iterable<Variable> = []) {
    super(spec, { keepsUuids: true, encoders, replaceShortCopies })
    addVariableSecrets(variables, (value) => this.replacer.add(value))
    // A header of any name can have the value of a secret variable.
    for (const [name, value] of listSettingsHeaders(spec.lab?.files[labSettingsFile] ?? ''))
      if (this.replacer.has(value)) this.replacer.names.add(name.toLowerCase())
  }

  protected override isOwn(firstSource: TextSource | undefined): boolean {
    return firstSource === undefined ? this.#isInResults : firstSource === 'lab'
  }

  /** Only finds the credentials, so that they are known when the program prints them. */
  override admit(input: UntimedInput): UntimedInput {
    const sql = input.kind === 'data' ? input.sql : undefined
    for (const [table, columns] of readCreatedTables(sql ?? '')) this.#columns.set(table, columns)
    this.#replaceInInput(input)
    this.addTexts(input, 'client')
    return input
  }

  readonly #replaceStored: MapCredential = (name, value) => {
    const replaced = this.replacer.replace(name, value)
    if (replaced !== value) this.#storedValues.add(value)
    return replaced
  }

  #mapNamed(name: string, value: string, map: MapCredential): string {
    return isNamedCopy(this.replacer, name, value) ? map(name, value) : mapColumn(name, value, map)
  }

  readonly #replaceInColumn: MapStored = (name, value) =>
    this.#mapNamed(name, value, this.#replaceStored)

  #replaceInInput(input: UntimedInput): UntimedInput {
    const named = input.kind === 'data' ? this.#replaceInStatement(input) : input
    return replaceInLiveInput(this.replacer, this.protoFiles, named)
  }

  #replaceInStatement(input: UntimedInput & { kind: 'data' }): UntimedInput {
    const { sql, command, extended } = input
    if (command !== undefined)
      return {
        ...input,
        command: mapCacheValues(command, this.#replaceStored, this.#replaceInColumn),
      }
    if (sql === undefined) return input
    const statement = {
      ...input,
      sql: mapInsertedStrings(sql, this.#listColumns, this.#replaceInColumn),
    }
    if (extended?.params === undefined) return statement
    const columns = nameParams(sql, this.#listColumns)
    const params = mapParams(extended, (text, index) =>
      columns.has(index) ? this.#replaceInColumn(columns.get(index)!, text) : text,
    )
    return { ...statement, extended: { ...extended, params } }
  }

  /** The chunks of a stream are joined first, because a credential can span two of them. */
  #replaceInStreams(inputs: readonly LiveInput[]): LiveInput[] {
    const replaced = [...inputs]
    const chunks = inputs.flatMap((it, index) => (it.kind === 'chunk' ? { ...it, index } : []))
    for (const stream of Map.groupBy(chunks, ({ call }) => call).values()) {
      const pieces = stream.map((chunk) => Buffer.from(readBodyBytes(chunk), 'latin1'))
      const sent = Buffer.concat(pieces)
      const whole = this.#replaceInBytes(sent)
      if (whole.equals(sent)) continue
      let [sentBytes, start] = [0, 0]
      for (const [position, { index, kind, atMs, process, call }] of stream.entries()) {
        sentBytes += pieces[position]!.length
        const end = Math.round((sentBytes / sent.length) * whole.length)
        replaced[index] = { kind, atMs, process, call, ...encodeBody(whole.subarray(start, end)) }
        start = end
      }
    }
    return replaced
  }

  #replaceInBytes(bytes: Buffer): Buffer {
    if (!isUtf8(bytes)) return replaceInBinary(this.replacer, bytes)
    return Buffer.from(this.replacer.replaceInText(bytes.toString()))
  }

  #replaceInInputs(inputs: readonly LiveInput[]): LiveInput[] {
    return this.#replaceInStreams(inputs).map((it) => this.#replaceInInput(it) as LiveInput)
  }

  #redactText(name: string, text: string): string {
    const named = this.#mapNamed(name, text, this.replacer.replace)
    return this.#count(text, this.replacer.replaceCopies(named, { mayBeShortened: true }))
  }

  #count(text: string, replaced: string): string {
    if (replaced !== text) this.#changedTexts++
    return replaced
  }

  /** `name` is the key under which the value, or the list that contains it, is stored. */
  #redactValue<T>(value: T, name = ''): T {
    if (typeof value === 'string') {
      if (!/^(bodyB|b)ase64$/.test(name)) return this.#redactText(name, value) as T
      const bytes = replaceInBinary(this.replacer, Buffer.from(value, 'base64'))
      return this.#count(value, bytes.toString('base64')) as T
    }
    if (typeof value === 'number' && isNamedCopy(this.replacer, name, String(value)))
      return this.#redactText(name, String(value)) as T
    if (Array.isArray(value)) return value.map((item) => this.#redactValue(item, name)) as T
    const isRecord = typeof value === 'object' && value !== null && !(value instanceof Date)
    if (!isRecord || ArrayBuffer.isView(value)) return value
    const entries = Object.entries(value).map(([key, item]) => [
      this.#count(key, this.replacer.replaceCopies(key)),
      this.#redactValue(item, key),
    ])
    return Object.fromEntries(entries)
  }

  /** Parameters, the arguments of a cache command, and its reply are lists of values. */
  #redactPayload(payload: unknown): unknown {
    if (Array.isArray(payload)) return payload.map((item) => this.#redactPayload(item))
    if (typeof payload !== 'string' || !this.#storedValues.has(payload))
      return this.#redactValue(payload)
    return this.#count(payload, this.replacer.add(payload))
  }

  #inResults<T>(redact: () => T): T {
    this.#isInResults = true
    try {
      return redact()
    } finally {
      this.#isInResults = false
    }
  }

  /** Returns a function that keeps a copy of a growing trace, without its credentials. */
  followTrace(): (source: TraceReader) => TraceReader {
    const copy = new TraceCopy({
      mapName: (name) => {
        const named = mapInsertedStrings(name, this.#listColumns, this.#replaceInColumn)
        return this.#redactText('', this.#count(name, named))
      },
      mapPayload: (payload) => this.#redactPayload(payload),
    })
    return (source) => this.#inResults(() => copy.update(source))
  }

  #redactRows({ shapes, changes }: RunDoneReport): Pick<RunDoneReport, 'shapes' | 'changes'> {
    const columns = new Map(shapes.map((it) => [`${it.service} ${it.table}`, it.columns]))
    type Row = readonly (string | null)[]
    const redactRow = ({ service, table }: { service: string; table: string }, row: Row): Row =>
      row.map((cell, index) => {
        if (cell === null) return null
        const name = columns.get(`${service} ${table}`)?.[index] ?? ''
        return this.#redactText('', this.#count(cell, this.#replaceInColumn(name, cell)))
      })
    return {
      shapes: shapes.map((it) => ({ ...it, rows: it.rows.map((row) => redactRow(it, row)) })),
      changes: changes.map((it) => ({
        ...it,
        before: it.before && redactRow(it, it.before),
        after: it.after && redactRow(it, it.after),
      })),
    }
  }

  /** The views and the contents of the stores are omitted. A repeated run has them again. */
  #redactReport(done: RunDoneReport): RunDoneReport {
    const {
      views: _views,
      stores: _stores,
      shapes: _shapes,
      changes: _changes,
      faults,
      ...rest
    } = done
    return this.#inResults(() => ({
      ...this.#redactRows(done),
      ...this.#redactValue(rest),
      ...(faults && { faults }),
    }))
  }

  /** Returns the same object if the run has no credential. */
  redactRun(run: FinishedRun): FinishedRun {
    const { spec, trace, done } = run
    const { liveRecording } = spec
    for (const { table, columns } of done.shapes) this.#columns.set(table, columns)
    // A copy can precede the row or the stream that names its value.
    this.#inResults(() => this.#redactRows(done))
    this.#replaceInStreams(liveRecording?.inputs ?? [])
    const inputs = this.#replaceInInputs(liveRecording?.inputs ?? [])
    const redacted = {
      ...this.replaceInLab(spec),
      ...(liveRecording && { liveRecording: { ...liveRecording, inputs } }),
    }
    if (this.#changedTexts === 0 && JSON.stringify(redacted) === JSON.stringify(spec)) return run
    const results = { trace: this.followTrace()(trace), done: this.#redactReport(done) }
    return { spec: redacted, ...results, redactor: this }
  }

  /** Returns whether the results of a repeated run still have a credential. */
  findsCredential({ trace, done }: FinishedRun): boolean {
    const before = this.#changedTexts
    this.followTrace()(trace)
    this.#redactReport(done)
    return this.#changedTexts > before
  }

  /** A line can have a copy of a credential that a later line names. */
  redactLines<Line extends { readonly text: string }>(lines: readonly Line[]): Line[] {
    for (const { text } of lines) this.redactOutput(text)
    return lines.map((line) => ({ ...line, text: this.redactOutput(line.text) }))
  }

  /** Replaces the credentials that are known so far, and those that the line names. */
  redactOutput(line: string): string {
    return replaceInOutput(this.replacer, line)
  }
}

/** A lab can have secrets in `settings.json` even if no outside program takes part in its run. */
export function redactSettings(run: FinishedRun): FinishedRun {
  const { lab, liveRecording } = run.spec
  const isAffected = labSettingsFile in lab.files && liveRecording?.program === undefined
  return isAffected ? new RunRedactor(run.spec).redactRun(run) : run
}
