/** Decides where each value of an operation comes from, and which step calls which. */
import { findStepTarget, takeName, toServiceName } from '../vocabulary/code-names.ts'
import {
  fromRequest,
  type ModelColumn,
  type ModelOperation,
  type ModelStep,
  type SystemModel,
  type Verb,
} from '../vocabulary/model-types.ts'
import {
  blanksByVerb,
  changesTable,
  findColumn,
  hasEffect,
  haveSameType,
  isKey,
  isLookup,
  listByColumns,
  listSetColumns,
  listTableColumns,
} from '../vocabulary/step-options.ts'
import type { PlannedOperation, PlannedStep, PlannedTable, Variable } from './plan-types.ts'

const labels: Readonly<Record<Verb, string>> = {
  add: 'Add to',
  get: 'Get from',
  list: 'List',
  replace: 'Replace in',
  delete: 'Delete from',
  increment: 'Count in',
  claim: 'Claim in',
  replaceIfVersion: 'Replace in',
  call: 'Call',
  forEach: 'For each of',
  push: 'Push to',
  store: 'Store',
  serve: 'Serve',
}

/** A value that later steps can use. A column of a result becomes a variable on its first use. */
interface Known {
  readonly column: ModelColumn
  readonly step: ModelStep
  readonly isResult: boolean
  use(): string
}

export const listUsedVariables = ({ by, set, value }: PlannedStep): string[] => [
  ...Object.values({ ...by, ...set }),
  ...(value === undefined ? [] : [value]),
]

export function planOperation(
  model: SystemModel,
  operation: ModelOperation,
  tables: readonly PlannedTable[],
  names: ReadonlyMap<string, string>,
): PlannedOperation {
  const { id, name: label, rate } = operation
  const binder = new Binder(model, tables)
  const lastEffect = operation.steps.findLastIndex(hasEffect)
  const steps: PlannedStep[] = []
  let caller: number | null = null
  for (const [index, step] of operation.steps.entries()) {
    const { verb, subtracts, readsFirst, ignoresKeys } = step
    const loop = steps.find((earlier) => earlier.verb === 'forEach')
    const planned: PlannedStep = {
      ...{ id: step.id, name: names.get(step.id)!, verb, subtracts, readsFirst, ignoresKeys },
      label: `${labels[verb]} ${findStepTarget(model, step)}`,
      table: blanksByVerb[verb].includes('table') ? names.get(step.table!) : undefined,
      counter: verb === 'increment' ? names.get(step.column!) : undefined,
      ...(verb === 'call' && { provider: planProvider(step.provider!, steps) }),
      ...binder.bind(step, index, loop !== undefined),
      caller,
      isRead: verb === 'forEach' ? index > lastEffect : !hasEffect(step),
      isPerRow: loop !== undefined,
    }
    const isNested = (earlier: PlannedStep) => earlier.caller !== null || !earlier.isRead
    const sources = steps.filter(
      (earlier) =>
        earlier === loop ||
        Object.values(earlier.outputs).some((name) => listUsedVariables(planned).includes(name)),
    )
    // The handler does the reads after the last change, so that it can return their results.
    const isReturned = index > lastEffect && !sources.some(isNested)
    steps.push(isReturned ? { ...planned, caller: null } : planned)
    if (callsLaterSteps(planned, steps[caller ?? -1], operation.steps.slice(index + 1)))
      caller = index
  }
  return { id, name: names.get(id)!, label, rate, variables: binder.variables, steps }
}

/** A change that follows a provider's call waits for that call, wherever a part has moved it. */
function callsLaterSteps(
  step: PlannedStep,
  caller: PlannedStep | undefined,
  later: readonly ModelStep[],
): boolean {
  if (step.verb === 'forEach') return !step.isRead
  if (step.verb === 'call') return caller !== undefined && later.some(changesTable)
  return changesTable(step) && (caller === undefined || caller.verb === 'call')
}

function planProvider(label: string, earlier: readonly PlannedStep[]) {
  const service = toServiceName(label)
  const calls = earlier.filter(({ provider }) => provider?.service === service).length
  return { service, label, method: calls === 0 ? 'send' : `send${calls + 1}` }
}

class Binder {
  readonly variables: Variable[] = []
  readonly #model: SystemModel
  readonly #tables: readonly PlannedTable[]
  readonly #known: Known[] = []
  readonly #taken = new Set<string>()

  constructor(model: SystemModel, tables: readonly PlannedTable[]) {
    this.#model = model
    this.#tables = tables
  }

  bind(step: ModelStep, index: number, isPerRow: boolean) {
    const model = this.#model
    const create = (): Record<string, string> => ({})
    const [by, set, outputs, sources] = [create(), create(), create(), create()]
    const learned: Known[] = []
    const take = (column: ModelColumn, source: Known | undefined, isNew = false): string => {
      const name = source?.use() ?? this.#declare(column, { isNew })
      sources[column.id] = source?.column.id ?? fromRequest
      learned.push({ column, step, isResult: false, use: () => name })
      return name
    }
    for (const column of listByColumns(model, step))
      by[this.#plan(column).name] = take(column, this.#findSource(step, column, false))
    for (const column of listSetColumns(model, step)) {
      const source = this.#findSource(step, column, true)
      const isNew = column.type === 'id'
      // One request cannot supply the IDs of many rows, so the database numbers them.
      if (isNew && isPerRow && step.verb === 'add' && !source) continue
      set[this.#plan(column).name] = take(column, source, isNew)
    }
    const column = blanksByVerb[step.verb].includes('column') && findColumn(model, step.column)
    const hasValue = column && (step.verb !== 'increment' || step.values?.[column.id])
    const value = hasValue
      ? take(column, this.#findSource(step, column, step.verb === 'store'))
      : undefined
    if (step.verb === 'call') {
      for (const known of this.#listUsable(step).filter((item) => item.column.type !== 'file'))
        set[known.use()] = known.use()
    }
    for (const column of isLookup(step) ? listTableColumns(model, step) : []) {
      const { name } = this.#plan(column)
      const use = (): string => {
        outputs[name] ??= this.#declare(column, { readBy: index })
        return outputs[name]
      }
      if (!(name in by)) learned.push({ column, step, isResult: true, use })
    }
    if (step.verb !== 'serve') this.#known.push(...learned)
    return { by, set, outputs, sources, value }
  }

  /** A list has no single row, but all of its files can be served. */
  #listUsable({ verb }: ModelStep): Known[] {
    return this.#known.filter(
      ({ step, isResult }) => !isResult || step.verb !== 'list' || verb === 'serve',
    )
  }

  #findSource(step: ModelStep, column: ModelColumn, isWritten: boolean): Known | undefined {
    const chosen = step.values?.[column.id]
    if (chosen === fromRequest) return undefined
    const usable = this.#listUsable(step).filter((known) => haveSameType(known.column, column))
    // A write brings its own contents. It copies neither a row that was read nor its old row.
    const fits = (known: Known): boolean => {
      if (!isWritten) return true
      if (known.isResult) return known.step.verb === 'forEach' && isKey(column)
      return known.column !== column || !changesTable(known.step) || !changesTable(step)
    }
    const meaning = this.#getMeaning(column)
    return (
      usable.findLast((known) => known.column.id === chosen) ??
      usable.findLast((known) => fits(known) && known.column === column) ??
      usable.findLast((known) => fits(known) && this.#getMeaning(known.column) === meaning)
    )
  }

  /** The column `id` of the table `posts` means the same as `post` and `post_id` elsewhere. */
  #getMeaning(column: ModelColumn): string {
    const table = this.#model.tables.find(({ columns }) => columns.includes(column))!
    const name = /^id$/i.test(column.name)
      ? table.name.replace(/ies$/, 'y').replace(/s$/, '')
      : column.name.replace(/[ _-]id$|[ _-]?I[dD]$/, '')
    return name.trim().toLowerCase()
  }

  #plan({ id }: ModelColumn) {
    return this.#tables.flatMap(({ columns }) => columns).find((column) => column.id === id)!
  }

  #declare(column: ModelColumn, origin: Pick<Variable, 'readBy' | 'isNew'>): string {
    const { name: base, type, keys, distribution } = this.#plan(column)
    const name = takeName(this.#taken, base)
    this.variables.push({ name, type, keys, distribution, ...origin })
    return name
  }
}
