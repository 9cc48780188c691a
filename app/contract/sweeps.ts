/** Methods for sweeps, which search for a schedule that makes a check fail. */
import { z } from 'zod'
import {
  createUnvalidatedSchema,
  exerciseIdSchema,
  runRequestFields,
} from '../model/protocol/input-schemas.ts'
import type { SweepDoneReport, SweepProgress } from '../model/protocol/sweep-types.ts'
import { sourceWorkspaceField } from './workspace-schema.ts'

const smallCount = z.int().min(1).max(8)
const largeCount = z.int().min(1).max(10_000_000)

/** `stopRun` cancels a sweep. */
export const sweepMethods = {
  startSweep: {
    params: z.strictObject({
      ...runRequestFields,
      ...sourceWorkspaceField,
      exercise: exerciseIdSchema.optional(),
      mode: z.enum(['seeds', 'crash-points', 'messages', 'orders', 'mix', 'clocks', 'comparisons']),
      seeds: largeCount,
      /** The maximum number of faults in one run. */
      bound: smallCount.optional(),
      /** How long a message is delayed, or how long it waits to be reordered. */
      delayMs: largeCount.optional(),
      /** The maximum number of schedules to try. */
      max: largeCount.optional(),
      /** Restricts the sweep to these services. Defaults to all services. */
      services: z.array(z.string().min(1).max(100)).max(100).optional(),
      /** `calls` crashes instances only at their SDK calls. The default is `all`. */
      crashes: z.enum(['all', 'calls']).optional(),
    }),
    result: z.object({ run: z.int() }),
    says: 'Starts a search for a schedule that makes a check fail. `sweepDone` reports the result, and `stopRun` cancels the search.',
  },
}

export const sweepEvents = {
  sweepProgress: {
    payload: createUnvalidatedSchema<SweepProgress>(),
    says: 'Reports the progress of a sweep to the window that started it, several times per second.',
  },
  sweepDone: {
    payload: createUnvalidatedSchema<SweepDoneReport>(),
    says: 'Reports the result of a sweep, even if it was stopped. It is always the last event of a sweep.',
  },
}
