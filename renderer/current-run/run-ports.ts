/** What a run is started and followed through, and what comes of it. */

import type { Client } from '../../app/contract/client.ts'
import { standing } from '../../app/contract/stall-message.ts'
import type { Done, Problem, Progress } from '../../app/protocol/run.ts'
import type { TracePart } from '../../app/trace/format.ts'
import type { Frames } from './frames.ts'

/** Ways to main and to the next frame. */
export interface RunPorts {
  client: () => Client
  frames: Frames
}

/** A message about a run. */
export type Arrival =
  | TracePart
  | Progress
  | Done
  | { type: 'problem'; run: number; problem: Problem }
  | { type: 'standing'; run: number; standing: string }

/** Hears all that is said of runs. */
export function listenTo(client: Client, hear: (message: Arrival) => void): void {
  client.on('trace', hear)
  client.on('progress', hear)
  client.on('done', hear)
  client.on('alive', ({ run, at, stillMs = 0 }) => {
    hear({ type: 'standing', run, standing: standing(at, stillMs) })
  })
  client.on('runProblem', ({ run, problem }) => hear({ type: 'problem', run, problem }))
}
