/** What the checks of a run have read, as plain data. */
import type { EditedNames } from '../../../model/lab/edited-names.ts'

/** A named set of records, such as the calls to one handler or the rows of one table. */
export interface DataSource {
  /** A `request` is a call from a load, whose payload no edit changes. */
  readonly kind: 'request' | 'call' | 'message' | 'table' | 'state' | 'metric' | 'event'
  /** The kind of an event. It is empty for a message, a metric, and a call to any service. */
  readonly service: string
  readonly name: string
  /** The services that have sent a call of this name. */
  readonly callers?: readonly string[]
}

/** The reads of the values at one path, such as `payload.order`, in all records of a source. */
export interface PathReads {
  readonly source: DataSource
  /** The key `*` stands for an index or an ID. */
  readonly path: readonly string[]
  readonly types: readonly string[]
  /** The keys that at least one object had, and those among them that another one lacked. */
  readonly keys: readonly string[]
  readonly optionalKeys: readonly string[]
  /** The keys that a check read by name, separated by whether they ever had a value. */
  readonly found: readonly string[]
  readonly missing: readonly string[]
  /** Whether an object was copied or compared as a whole, which asks for all of its keys. */
  readonly isCopied: boolean
}

/** The reads of one check or comparison that an edit may have broken. */
export interface DoubtfulReads {
  readonly id: string
  readonly paths: readonly PathReads[]
  /** The sources in which a check found no record. */
  readonly emptySources: readonly DataSource[]
  /** The calls that a check has read, although their service also has a new handler. */
  readonly partialSources?: readonly DataSource[]
  /** The sources that the edit has introduced, if their name or URL was read. */
  readonly readNames: readonly DataSource[]
}

export interface EditedReads {
  readonly sources: readonly DataSource[]
  readonly newSources: readonly DataSource[]
  readonly readers: readonly DoubtfulReads[]
}

export interface UneditedReads {
  readonly sources: readonly DataSource[]
  readonly paths: readonly PathReads[]
  /** For each check that also passes without the hidden paths, those that it asked for. */
  readonly passesWithout: Readonly<Record<string, readonly string[]>>
}

/** The request to record the reads of an edited run or of the unedited one. */
export type ReadRequest =
  { readonly edit: EditedNames } | { readonly hiddenPaths: readonly string[] }

export interface RecordedReads {
  /** Present only if a read is doubtful, so that the unedited code has to run. */
  readonly editedReads?: EditedReads
  readonly uneditedReads?: UneditedReads
}

export const formatPathId = ({ kind, service, name }: DataSource, path: readonly string[] = []) =>
  JSON.stringify([kind, service, name, ...path])
