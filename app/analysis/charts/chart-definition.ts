/**
 * The format of a shipped lab's `charts.json`, which lists its charts in order of importance. A
 * scenario opens on the first three that apply to it and have data in either run. `npm test`
 * validates the files, and `test:lab` verifies that every chart has data in at least one run.
 *
 * In a pattern, `*` matches any text, and `(a|b)` matches either. A call that finds no running
 * instance has no service, so use `*` to include it.
 */
import { z } from 'zod'

const text = z.string().min(1)
const sourceKinds = ['metric', 'calls', 'events', 'state', 'table'] as const

const sourceSchema = z
  .strictObject({
    /** A pattern of the form `service.name`. */
    metric: text.optional(),
    /**
     * A call has the fields `from`, `to`, `service`, `method`, `outcome` (`succeeded` or `failed`),
     * `request`, and `response`.
     */
    calls: text.regex(/.>.+\../, 'Write calls as "caller>service.method".').optional(),
    /** An event has the fields `instance`, `service`, `name`, `value`, and `payload`. */
    events: text.regex(/^\w+ .+\./, 'Write events as "kind service.name".').optional(),
    /** A pattern of the form `service.name`. The fields are `instance`, `name`, and `value`. */
    state: text.optional(),
    /** A pattern of the form `service.table`. The fields are the columns, as text. */
    table: text.optional(),
    /** Combines everything that matches into one line. */
    label: text.optional(),
    /** Keeps the records whose fields match. `!` negates, and `null` matches a missing value. */
    where: z.record(text, text).optional(),
    /**
     * Reads a field, such as `response.items.length` or, for HTTP, `response.json.total`, instead
     * of counting the records or measuring their latency.
     */
    value: text.optional(),
    /** Draws one line for each value of this field. */
    by: text.optional(),
    /** Keeps only the first record with each value of this field. */
    distinct: text.optional(),
    /** Multiplies the values. */
    factor: z.number().positive().optional(),
    /** Summarizes dots. */
    percentile: z.literal([50, 95, 99]).optional(),
  })
  .refine((source) => sourceKinds.filter((kind) => kind in source).length === 1, {
    error: `A line needs exactly one of ${sourceKinds.join(', ')}.`,
  })

const chartSchema = z
  .strictObject({
    /** Keep the ID when you reword the title. */
    id: text.regex(
      /^[a-z][a-z0-9-]*$/,
      'An ID consists of lowercase letters, digits, and hyphens.',
    ),
    title: text,
    /**
     * - `dots`: One dot for each request or sample.
     * - `steps`: Every change of a gauge, a variable, a table's rows, or the calls in progress.
     * - `mean`: The mean of a gauge over each window.
     * - `total`: A running total.
     * - `rate`: Events per second in each window, or the total if there are too few events.
     * - `states`: A labeled band for each instance.
     * - `event-time`: The sum of a counter in each window of event time, as known at the playhead.
     */
    as: z.enum(['dots', 'steps', 'mean', 'total', 'rate', 'states', 'event-time']),
    unit: text.optional(),
    /** The shortest window. */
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

/**
 * The overlay uses the first of `values` that the displayed run does not have. A variant other than
 * `pattern` that has the first value is still compared with `pattern`.
 */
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
