/** The format of a lab's `charts.json`, which `docs/author/chart-definitions.md` describes. */
import { z } from 'zod'

const text = z.string().min(1)
const sourceKinds = ['metric', 'calls', 'events', 'state', 'table'] as const

const sourceSchema = z
  .strictObject({
    metric: text.optional(),
    calls: text.regex(/.>.+\../, 'Write calls as "caller>service.method".').optional(),
    events: text.regex(/^\w+ .+\./, 'Write events as "kind service.name".').optional(),
    state: text.optional(),
    table: text.optional(),
    /** Combines everything that matches into one line. */
    label: text.optional(),
    where: z.record(text, text).optional(),
    value: text.optional(),
    by: text.optional(),
    distinct: text.optional(),
    factor: z.number().positive().optional(),
    percentile: z.literal([50, 95, 99]).optional(),
  })
  .refine((source) => sourceKinds.filter((kind) => kind in source).length === 1, {
    error: `A line needs exactly one of ${sourceKinds.join(', ')}.`,
  })

const chartSchema = z
  .strictObject({
    id: text.regex(
      /^[a-z][a-z0-9-]*$/,
      'An ID consists of lowercase letters, digits, and hyphens.',
    ),
    title: text,
    as: z.enum(['dots', 'steps', 'mean', 'total', 'rate', 'states', 'event-time']),
    unit: text.optional(),
    windowMs: z.number().positive().optional(),
    /** Draws the first line minus the second. */
    isDifference: z.boolean().optional(),
    scenarios: z.array(text).min(1).optional(),
    lines: z.array(sourceSchema).min(1),
  })
  .refine(
    ({ isDifference, as, lines }) =>
      !isDifference ||
      (lines.length === 2 &&
        lines.every(({ label }) => label) &&
        (as === 'steps' || as === 'total')),
    { error: 'A difference needs two labeled lines, drawn as steps or as a total.' },
  )

const contrastSchema = z.union([
  z.strictObject({ variant: text }),
  z.strictObject({
    knob: text,
    values: z.array(z.union([z.number(), text])).length(2),
    variant: text.optional(),
  }),
])

export const labChartsSchema = z.strictObject({
  /** By scenario, what to overlay instead of the default variant. */
  compare: z.record(text, contrastSchema).optional(),
  charts: z
    .array(chartSchema)
    .refine((charts) => new Set(charts.map(({ id }) => id)).size === charts.length, {
      error: 'Each chart needs its own ID.',
    }),
})

export type ChartSource = z.infer<typeof sourceSchema>
export type ChartDefinition = z.infer<typeof chartSchema>
export type LabCharts = z.infer<typeof labChartsSchema>
