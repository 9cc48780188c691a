import type { ModelRule, ModelStep, SystemModel } from '../vocabulary/model-types.ts'
import { formatColumn } from '../vocabulary/rule-options.ts'
import {
  changesTable,
  findColumnTable,
  isUpdate,
  listSetColumns,
} from '../vocabulary/step-options.ts'

/** Names an operation that changes only one side of an “agrees” rule, which no route can repair. */
export function describeMissingStep(model: SystemModel, rule: ModelRule): string | undefined {
  if (rule.kind !== 'agrees') return undefined
  const target = findColumnTable(model, rule.column)!
  const source = findColumnTable(model, rule.measure === 'join' ? rule.source : rule.sourceKey)!
  const updates = (step: ModelStep, column: string | undefined): boolean => {
    if (step.verb === 'increment') return step.column === column
    return isUpdate(step) && listSetColumns(model, step).some(({ id }) => id === column)
  }
  const changesSource = (step: ModelStep): boolean =>
    step.table === source.id &&
    (step.verb === 'add' ||
      step.verb === 'delete' ||
      updates(step, rule.source) ||
      updates(step, rule.sourceKey))
  const column = formatColumn(model, rule.column)
  for (const { name, steps } of model.operations) {
    const changed = steps.filter(changesTable).map(({ table }) => table)
    const describe = (done: string, missing: string): string =>
      `A step is missing: “${name}” changes ${done} but not ${missing}. Add a step to that operation, so that it changes both.`
    if (steps.some(changesSource) && !changed.includes(target.id))
      return describe(source.name, column)
    if (steps.some((step) => updates(step, rule.column)) && !changed.includes(source.id))
      return describe(column, source.name)
  }
  return undefined
}
