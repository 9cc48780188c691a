/** The arrows that follow from a board. The screen draws them, and the generator writes them. */
import type { SystemPart } from '../challenge/edit-system.ts'
import type { BoardProblem } from './board-problems.ts'
import type { Hop } from './board-types.ts'
import type { KitItem, KitStep } from './kit-types.ts'

export interface ResolvedBoard {
  readonly operations: readonly ResolvedOperation[]
  /** The routes of the steps that only a timer can start. */
  readonly jobs: readonly ResolvedRoute[]
  /** Every route, once for each service in which it starts. Callers come first. */
  readonly routes: readonly ResolvedRoute[]
  readonly problems: readonly BoardProblem[]
}

/** What the code of an operation or a step uses. */
export interface Dependencies {
  /** The routes of the steps that it calls, in the order of the code. */
  readonly calls: readonly ResolvedRoute[]
  /** The choices that select its code. */
  readonly choices: readonly string[]
  /** The choices of which it is the first user, because each is drawn only once. */
  readonly drawnChoices?: readonly string[]
}

/** An API method. */
export interface ResolvedOperation extends KitItem, Dependencies {
  /** The service that handles it. The entry forwards the requests for another service. */
  readonly service: string
}

export interface ResolvedRoute extends Dependencies {
  /** The key in the board's `routes`. */
  readonly id: string
  readonly step: KitStep
  /** The calling service. A job starts in the service of its timer, or else in the entry. */
  readonly from: string
  readonly stops: readonly RouteStop[]
  /** The service that runs the step's own code. */
  readonly service: string
  /** The machine that stores the step's tables. Null if it has none, or if one is unplaced. */
  readonly store: SystemPart | null
  /** Whether the step's own code runs in a transaction. */
  readonly isInTransaction: boolean
}

export type RouteStop = HopStop | CallStop

interface Stop {
  /** The service that runs this stop, and the service in which the route continues. */
  readonly service: string
  readonly to: string
  /** Whether a transaction is open when the route reaches this stop. */
  readonly isInTransaction: boolean
}

export interface HopStop extends Stop {
  readonly type: 'hop'
  readonly index: number
  readonly hop: Hop
  /** The machine that the hop uses. For a replica or an outbox, it is the database. */
  readonly machine: SystemPart | null
  /** The route that leaves at a fork. */
  readonly branch?: ResolvedRoute
}

/** The call to the service that the step is assigned to, or else to the owner of its tables. */
export interface CallStop extends Stop {
  readonly type: 'call'
  /**
   * Null without shards. A call goes to `one` shard if its input has the shard key, to `any` if it
   * reads tables of which every shard has a copy, and otherwise to `all`.
   */
  readonly shards: 'one' | 'any' | 'all' | null
}
