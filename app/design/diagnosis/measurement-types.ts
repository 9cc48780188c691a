/** What the drawing of a design shows about a run. Results store it, so it has a schema. */
import { z } from 'zod'

/** A step of a board, and the index of a hop in its route. Without `hop`, it is the step itself. */
const routePosition = { step: z.string().optional(), hop: z.int().optional() }

const requests = {
  perSecond: z.number(),
  /** The share of requests that failed in all of their attempts, from 0 to 1. */
  failedShare: z.number(),
  /** The share of requests whose first attempt failed. */
  retriedShare: z.number(),
  /** Includes retries. It is null if more than 1% of the requests failed. */
  p99Ms: z.number().nullable(),
}

/** The means of one execution of a statement. */
export const examinedRowsSchema = z.object({
  table: z.string(),
  examined: z.number(),
  returned: z.number(),
  isScan: z.boolean(),
})

const machine = z.object({
  /** A machine of the resolved system, a disk, or a topic such as `broker/clicks`. */
  name: z.string(),
  /** From 0 to 1. It is 0 for a topic. */
  utilization: z.number(),
  isDown: z.boolean(),
  /** Requests, statements, commands, or messages. */
  arrivingPerSecond: z.number(),
  servedPerSecond: z.number(),
  /** How many of them are waiting at the end of the period. */
  backlog: z.number(),
  cache: z
    .object({
      memoryKb: z.number(),
      capacityKb: z.number(),
      hitsPerSecond: z.number(),
      /** Null if nothing was read. */
      hitRatio: z.number().nullable(),
      /** The total since the start of the run. */
      evictions: z.number(),
      /** The different keys that the design has used since the start of the run. */
      keys: z.number().optional(),
    })
    .optional(),
})

const period = z.object({
  fromMs: z.number(),
  untilMs: z.number(),
  ...requests,
  operations: z.array(z.object({ method: z.string(), ...requests })),
  machines: z.array(machine),
  /**
   * Each end is `users`, a service or one of its shards, a component, a topic, or the database or
   * read replica that executed the statements. On a board, each step and hop has its own link.
   */
  links: z.array(
    z.object({ from: z.string(), to: z.string(), perSecond: z.number(), ...routePosition }),
  ),
  /** For a board, the rate at which calls enter each hop of a step and, last, the step itself. */
  routes: z.array(
    z.object({
      step: z.string(),
      perSecond: z.array(z.number()),
      /** For a cached step, the different keys that it has read since the start of the run. */
      keys: z.number().optional(),
    }),
  ),
})
export type MeasuredPeriod = z.infer<typeof period>

export const designMeasurementsSchema = period.extend({
  trial: z.string(),
  actionsPerSecond: z.number(),
  /** The trial's limit on the P99 latency. */
  limitMs: z.number(),
  /** The rows at the end of the run. `service` can be a shard, such as `ledger-0`. */
  tables: z.array(z.object({ service: z.string(), table: z.string(), rows: z.number() })),
  /** The resource that limits the design, and the arrow that uses most of it. */
  exhausted: z
    .object({
      machine: z.string(),
      resource: z.enum(['cpu', 'database', 'broker', 'memory', 'cache-memory', 'consumers']),
      from: z.string().optional(),
      ...routePosition,
      /** The step or handler that takes the largest share of the machine's busy time. */
      costliest: z
        .object({ name: z.string(), share: z.number(), rows: examinedRowsSchema.optional() })
        .optional(),
    })
    .nullable(),
  /** The P99 latency over time, from the start of the run to the end of its traffic. */
  latencies: z.array(z.object({ atMs: z.number(), p99Ms: z.number().nullable() })),
  /** For a preview with a crash, the consecutive parts of the period. Otherwise, it is empty. */
  frames: z.array(period),
})
export type DesignMeasurements = z.infer<typeof designMeasurementsSchema>
