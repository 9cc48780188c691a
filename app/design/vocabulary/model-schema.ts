/** The form of a stored model. An unfinished model is still valid here. */
import { z } from 'zod'
import {
  columnTypes,
  distributions,
  fromRequest,
  modelLimits,
  type SystemModel,
  verbGroups,
} from './model-types.ts'
import { listIds } from './step-options.ts'

const id = z.string().regex(/^[a-z]\d{1,6}$/, 'An ID is one letter and a number, such as t1')
const ids = z.array(id).max(modelLimits.columns)
const name = z.string().max(modelLimits.nameLength)
const range = ({ min, max }: { min: number; max: number }) => z.number().min(min).max(max)
const flag = z.boolean().optional()

const column = z.strictObject({
  id,
  name,
  type: z.enum(columnTypes),
  population: range(modelLimits.population).optional(),
  distribution: z.enum(distributions).optional(),
})
const table = z.strictObject({ id, name, columns: z.array(column).max(modelLimits.columns) })

const step = z.strictObject({
  id,
  verb: z.enum(verbGroups.flat()),
  table: id.optional(),
  by: ids.optional(),
  set: ids.optional(),
  column: id.optional(),
  values: z.record(id, id.or(z.literal(fromRequest))).optional(),
  subtracts: flag,
  readsFirst: flag,
  provider: name.optional(),
  ignoresKeys: flag,
})
const operation = z.strictObject({
  id,
  name,
  rate: range(modelLimits.rate),
  steps: z.array(step).max(modelLimits.steps),
})
const setting = z.strictObject({ isOff: flag, withinMs: range(modelLimits.withinMs).optional() })

export const modelSchema: z.ZodType<SystemModel, SystemModel> = z
  .strictObject({
    name,
    about: z.string().max(modelLimits.aboutLength).optional(),
    tables: z.array(table).max(modelLimits.tables),
    operations: z.array(operation).max(modelLimits.operations),
    promises: z.record(name, setting).optional(),
  })
  .superRefine((model, context) => {
    const repeated = listIds(model).find((item, index, all) => all.indexOf(item) < index)
    if (repeated) context.addIssue(`The ID ${repeated} is used twice`)
  })
