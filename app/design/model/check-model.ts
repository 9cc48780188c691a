/** Finds what is unfinished or has no meaning in a model. An unwise model has no problem. */
import type { ModelStep, SystemModel } from '../vocabulary/model-types.ts'
import {
  blanksByVerb,
  changesTable,
  hasAddedRows,
  isClaim,
  isUpdate,
  listByColumns,
  listColumnOptions,
  listSteps,
} from '../vocabulary/step-options.ts'

const messages = {
  noOperations: 'The design has no operation. Add one.',
  noSteps: '{name} has no steps. Add one.',
  noColumns: '{name} has no columns. Add one.',
  blankName: 'The name is empty. Enter one.',
  repeatedName: 'The name {name} is already in use. Choose another one.',
  blankTable: 'Choose a table for this step.',
  blankBy: 'Choose the column that selects the rows. It can be an ID, a reference, or text.',
  blankCounter: 'Choose the counter, which must be a number column of this table.',
  blankUser: 'Choose the column that names the user. It can be an ID or a reference.',
  blankFile: 'Choose a file column. If no table has one, add it first.',
  blankProvider: 'Enter the name of the provider, such as email.',
  lateClaim:
    'Only the winner continues after this step. Move it before the other changes to tables, and before “For each”.',
  secondLoop: 'An operation can have only one “For each”. Remove this one.',
  emptyLoop: 'Add the step to do for each row.',
  differentKeys:
    'No step adds rows to {name}, so its first change creates a row, and every change must select it by {columns}. Use those columns, or add the rows in another operation.',
}

export type ModelProblemCode = keyof typeof messages

export interface ModelProblem {
  readonly code: ModelProblemCode
  /** The table, column, operation, or step, or null for the whole model. */
  readonly id: string | null
  /** The English text. A translation uses `code` and `values`. */
  readonly message: string
  readonly values: Readonly<Record<string, string>>
}

export const fillTemplate = (text: string, values: ModelProblem['values']): string =>
  text.replace(/\{(\w+)\}/g, (_, name: string) => values[name]!)

function report(code: ModelProblemCode, id: string | null, values = {}): ModelProblem[] {
  return [{ code, id, values, message: fillTemplate(messages[code], values) }]
}

export function checkModel(model: SystemModel): ModelProblem[] {
  const { tables, operations } = model
  return [
    ...[tables, operations, ...tables.map(({ columns }) => columns)].flatMap(checkNames),
    ...tables.flatMap(({ id, name, columns }) =>
      columns.length === 0 ? report('noColumns', id, { name }) : [],
    ),
    ...(operations.length === 0 ? report('noOperations', null) : []),
    ...operations.flatMap(({ id, name, steps }) =>
      steps.length === 0
        ? report('noSteps', id, { name })
        : steps.flatMap((step) => checkStep(model, step, steps)),
    ),
  ]
}

function checkNames(items: readonly { id: string; name: string }[]): ModelProblem[] {
  const names = items.map(({ name }) => name.trim().toLowerCase())
  return items.flatMap(({ id, name }, index) => {
    if (names[index] === '') return report('blankName', id)
    return names.indexOf(names[index]!) < index ? report('repeatedName', id, { name }) : []
  })
}

function findBlank(model: SystemModel, step: ModelStep): ModelProblemCode | undefined {
  const { verb, table, column, provider } = step
  const blanks = blanksByVerb[verb]
  if (verb === 'call' && !provider?.trim()) return 'blankProvider'
  if (blanks.includes('table') && !model.tables.some(({ id }) => id === table)) return 'blankTable'
  const hasColumn = listColumnOptions(model, step, 'column').some(({ id }) => id === column)
  if (blanks.includes('column') && !hasColumn) {
    if (verb === 'increment') return 'blankCounter'
    return verb === 'push' ? 'blankUser' : 'blankFile'
  }
  const needed = Math.max(verb === 'list' ? 0 : 1, step.by?.length ?? 0)
  return blanks.includes('by') && listByColumns(model, step).length < needed ? 'blankBy' : undefined
}

function checkStep(model: SystemModel, step: ModelStep, all: readonly ModelStep[]): ModelProblem[] {
  const { id, verb, table } = step
  const blank = findBlank(model, step)
  if (blank) return report(blank, id)
  const earlier = all.slice(0, all.indexOf(step))
  const isPerRow = earlier.some((other) => other.verb === 'forEach')
  if (isClaim(step) && (isPerRow || earlier.some(changesTable))) return report('lateClaim', id)
  if (verb === 'forEach' && isPerRow) return report('secondLoop', id)
  if (verb === 'forEach' && step === all.at(-1)) return report('emptyLoop', id)
  if (!isUpdate(step) || hasAddedRows(model, table)) return []
  const first = listSteps(model).find(
    (other) => isUpdate(other) && other.table === table && !findBlank(model, other),
  )!
  const [columns, own] = [first, step].map((item) =>
    listByColumns(model, item)
      .map(({ name }) => name)
      .join(', '),
  )
  const { name } = model.tables.find((item) => item.id === table)!
  return columns === own ? [] : report('differentKeys', id, { name, columns })
}

/** Returns the message after the place that it refers to, for a reader who has only the file. */
export function formatModelProblem(model: SystemModel, { id, message }: ModelProblem): string {
  const places = new Map<string | null, string>()
  for (const { id, name, columns } of model.tables) {
    places.set(id, `Table “${name}”`)
    for (const [i, column] of columns.entries()) places.set(column.id, `Column ${i + 1} of ${name}`)
  }
  for (const { id, name, steps } of model.operations) {
    places.set(id, `Operation “${name}”`)
    for (const [i, step] of steps.entries()) places.set(step.id, `Step ${i + 1} of ${name}`)
  }
  return places.has(id) ? `${places.get(id)}: ${message}` : message
}
