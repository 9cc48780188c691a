/** What a learner declares about a system of their own. `board.json` stores it as `model`. */

/** An ID such as `t1` or `s4` is unique in the model and never changes. A name is any text. */
interface Named {
  readonly id: string
  readonly name: string
}

export interface SystemModel {
  readonly name: string
  /** One or two sentences about the product. */
  readonly about?: string
  readonly tables: readonly ModelTable[]
  readonly operations: readonly ModelOperation[]
  /** By the ID of a promise. A promise without an entry is tested with its default limit. */
  readonly promises?: Readonly<Record<string, PromiseSetting>>
}

export interface PromiseSetting {
  readonly isOff?: boolean
  readonly withinMs?: number
}

export interface ModelTable extends Named {
  readonly columns: readonly ModelColumn[]
}

/** An `id` is new for each added row. Many rows can share a `reference`, such as a user. */
export const columnTypes = ['id', 'reference', 'text', 'number', 'file'] as const
export type ColumnType = (typeof columnTypes)[number]

export const distributions = ['even', 'skewed', 'hot'] as const

export interface ModelColumn extends Named {
  readonly type: ColumnType
  /** The number of different values of a reference. */
  readonly population?: number
  /** How requests choose among the values of an ID or a reference. It defaults to `even`. */
  readonly distribution?: (typeof distributions)[number]
}

export interface ModelOperation extends Named {
  /** Requests per second. */
  readonly rate: number
  readonly steps: readonly ModelStep[]
}

/** The nine verbs, each with its forms. */
export const verbGroups = [
  ['add'],
  ['get', 'list'],
  ['replace', 'delete'],
  ['increment'],
  ['claim', 'replaceIfVersion'],
  ['call'],
  ['forEach'],
  ['push'],
  ['store', 'serve'],
] as const
export type Verb = (typeof verbGroups)[number][number]

/** Tables and columns are given by their IDs. A missing value is a blank in the sentence. */
export interface ModelStep {
  readonly id: string
  readonly verb: Verb
  readonly table?: string
  /** The columns that select the rows. Only `list` can do without them. */
  readonly by?: readonly string[]
  /** The columns that a replacement or a claim writes. `listSetColumns` has the default. */
  readonly set?: readonly string[]
  /** The counter of `increment`, the user of `push`, or the file of `store` and `serve`. */
  readonly column?: string
  /**
   * The column of an earlier step from which a column takes its value, or `fromRequest`. The
   * default is the latest column of the same name, or else the request. The entry of a counter is
   * the amount, which defaults to 1.
   */
  readonly values?: Readonly<Record<string, string>>
  readonly subtracts?: boolean
  /** Whether a claim checks the row with a separate read, instead of in the write itself. */
  readonly readsFirst?: boolean
  readonly provider?: string
  /** Whether the provider lacks idempotency keys, so that every repeated call takes effect. */
  readonly ignoresKeys?: boolean
}

export const fromRequest = 'request'
export const ownChallengeId = 'own'
export const defaultPopulation = 1000

export const modelLimits = {
  tables: 8,
  columns: 8,
  operations: 8,
  steps: 4,
  nameLength: 40,
  aboutLength: 400,
  rate: { min: 0.01, max: 10_000_000 },
  population: { min: 1, max: 10_000_000_000 },
  withinMs: { min: 0, max: 60_000 },
} as const
