/** The dependencies of the run store, and the messages that it receives. */

import type { Client } from '../../app/contract/client.ts'
import { standing } from '../../app/contract/stall-message.ts'
import type { Problem, Progress, RunDoneReport } from '../../app/protocol/run.ts'
import type { TracePart } from '../../app/trace/format.ts'
import type { Frames } from './frames.ts'

/** The client for the main process and the frame scheduler. */
export interface RunPorts {
  client: () => Client
  frames: Frames
}

export type Arrival =
  | TracePart
  | Progress
  | RunDoneReport
  | { type: 'problem'; run: number; problem: Problem }
  | { type: 'standing'; run: number; standing: string }

/** Subscribes to every message about runs. */
export function listenTo(client: Client, onMessage: (message: Arrival) => void): void {
  client.on('trace', onMessage)
  client.on('progress', onMessage)
  client.on('done', onMessage)
  client.on('alive', ({ run, at, stillMs = 0 }) => {
    onMessage({ type: 'standing', run, standing: standing(at, stillMs) })
  })
  client.on('runProblem', ({ run, problem }) => onMessage({ type: 'problem', run, problem }))
}
