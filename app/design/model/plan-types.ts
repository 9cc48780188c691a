/** A model with its names and values resolved. The kit and the workload both follow this data. */
import type { ColumnType, ModelColumn, ModelStep } from '../vocabulary/model-types.ts'

/** `name` is safe in code and in SQL. `label` is the learner's text, which only messages use. */
interface Planned {
  readonly id: string
  readonly name: string
  readonly label: string
}

/** Describes the values that the traffic sends. */
export interface Domain extends Pick<ModelColumn, 'distribution'> {
  readonly name: string
  readonly type: ColumnType
  /** An ID or a reference is a number from 1 to this. */
  readonly keys: number
}

export interface PlannedColumn extends Planned, Domain {
  readonly isCounter: boolean
}

export interface PlannedTable extends Planned {
  readonly columns: readonly PlannedColumn[]
  /** Present if no step adds rows, so that the first change of a key creates its row. */
  readonly primaryKey?: readonly string[]
  /** The number of rows with which a trial with traffic starts. */
  readonly rows: number
}

/** A field of the request, or a column of a row that an earlier step has read. */
export interface Variable extends Domain {
  /** The index of that step. */
  readonly readBy?: number
  /** Whether each request has a value that no other request has. */
  readonly isNew?: boolean
}

/** The name of a variable, by the name of a column. */
export type Bindings = Readonly<Record<string, string>>

export interface PlannedStep
  extends Planned,
    Pick<ModelStep, 'verb' | 'subtracts' | 'readsFirst' | 'ignoresKeys'> {
  readonly table?: string | undefined
  readonly by: Bindings
  /** The columns that the step writes, or the fields that it sends to a provider. */
  readonly set: Bindings
  /** The columns of its result that later steps use. */
  readonly outputs: Bindings
  /** The variable with the amount, the user, or the file. */
  readonly value?: string | undefined
  readonly counter?: string | undefined
  readonly provider?: { readonly service: string; readonly method: string; readonly label: string }
  /** The index of the step that calls this one, or null if the handler does. */
  readonly caller: number | null
  /** A `forEach` that only reads follow is itself a read. */
  readonly isRead: boolean
  readonly isPerRow: boolean
  /** The column from which each column takes its value, or `fromRequest`. These are IDs. */
  readonly sources: Readonly<Record<string, string>>
}

export interface PlannedOperation extends Planned {
  readonly rate: number
  readonly variables: readonly Variable[]
  readonly steps: readonly PlannedStep[]
}

/** How the test differs from the declared system. */
export interface TestScale {
  /** Requests per second, summed over all operations. */
  readonly declaredRate: number
  readonly normalRate: number
  readonly peakRate: number
  /** The most rows with which a table starts, and the most values that a reference has. */
  readonly rows: number
  readonly keys: number
}

export interface ModelPlan {
  readonly tables: readonly PlannedTable[]
  readonly operations: readonly PlannedOperation[]
  readonly scale: TestScale
  /** The most rows that a list returns. */
  readonly pageSize: number
}

export type StepAspect = 'done' | 'once' | 'winner' | 'fresh' | 'served'

/** One thing that a probe looks at. `step` and `reader` are the IDs of steps. */
export interface PlannedCheck {
  readonly promise: string
  readonly aspect: StepAspect
  readonly step: string
  readonly reader?: string
  readonly withinMs: number
}

/** A kind of probe. `repeated` sends copies of one request, and `rivals` compete for one row. */
export interface PlannedSubject {
  readonly name: string
  readonly operation: string
  readonly mode: 'single' | 'repeated' | 'rivals'
  readonly checks: readonly PlannedCheck[]
}

export interface WorkloadPlan extends ModelPlan {
  readonly subjects: readonly PlannedSubject[]
  /** The number of rows that one request of the setup loads. */
  readonly loadSize: number
}
