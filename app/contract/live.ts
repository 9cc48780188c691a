/** The method and the event of a live run, which `startRun` starts and `stopRun` stops. */
import { z } from 'zod'
import { createUnvalidatedSchema, userInputSchema } from '../model/protocol/input-schemas.ts'
import type { CompleteInputSettings } from '../model/protocol/input-settings.ts'
import type { LiveAccess, LiveActivity } from '../model/protocol/live-types.ts'
import type { RunSpec } from '../model/protocol/run-types.ts'

export interface LiveEvent {
  readonly run: number
  readonly access?: LiveAccess
  readonly activity?: readonly LiveActivity[]
  /** Set when the recording of a run that is still going has been written. */
  readonly isSaved?: true
  /** The settings with which an ordinary run repeats the live one. */
  readonly ended?: {
    readonly settings: Required<Pick<RunSpec, 'knobs' | 'faults'>> & CompleteInputSettings
    readonly reason?: string
    readonly isSaved: boolean
  }
}

export const liveMethods = {
  controlLiveRun: {
    params: z.strictObject({
      run: z.int(),
      action: z.discriminatedUnion('kind', [
        userInputSchema,
        z.strictObject({ kind: z.enum(['crash', 'restart']), target: z.string().min(1).max(64) }),
        z.strictObject({ kind: z.enum(['traffic', 'pause', 'resume']) }),
      ]),
    }),
    result: z.object({}),
    says: 'Pauses or resumes a live run, or gives it an input. The time of an input is ignored.',
  },
}

export const liveEvents = {
  live: {
    payload: createUnvalidatedSchema<LiveEvent>(),
    says: 'Reports the addresses, the inputs, and the end of a live run. If it has started, this replaces `done`.',
  },
}
