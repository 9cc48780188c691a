/** The part of the contract that is about searches for what breaks. */
import { z } from 'zod'
import { trusted, whichRun } from '../protocol/schemas.ts'
import type { SweepDone, SweepProgress } from '../protocol/sweep.ts'

const few = z.int().min(1).max(8)
const many = z.int().min(1).max(10_000_000)

/** Methods of searches; `stopRun` ends one. */
export const sweepMethods = {
  startSweep: {
    params: z.strictObject({
      ...whichRun,
      mode: z.enum(['seeds', 'crash-points', 'messages', 'orders', 'mix', 'comparisons']),
      seeds: many,
      /** Most faults at once. */
      bound: few.optional(),
      /** How late a message is, or how long it waits for others. */
      delayMs: many.optional(),
      /** Most schedules that are tried. */
      max: many.optional(),
      /** Only what concerns these; default all. */
      services: z.array(z.string().min(1).max(100)).max(100).optional(),
      /** `calls` crashes instances only at their SDK calls. The default is `all`. */
      crashes: z.enum(['all', 'calls']).optional(),
    }),
    result: z.object({ run: z.int() }),
    says: 'Starts a search for a schedule that breaks a check; `stopRun` ends it, `sweepDone` tells.',
  },
}

/** Events of searches. */
export const sweepEvents = {
  sweepProgress: {
    payload: trusted<SweepProgress>('SweepProgress'),
    says: 'How far a search is; to the window that started it, a few times a second.',
  },
  sweepDone: {
    payload: trusted<SweepDone>('SweepDone'),
    says: 'What a search has found, also when it was stopped; always its last event.',
  },
}
