/** The dependencies of the run store, and the messages that it receives. */

import { formatStalledRunMessage } from '../../../app/contract/stalled-run-message.ts'
import type {
  RunDoneReport,
  RunProblem,
  RunProgress,
} from '../../../app/model/protocol/run-types.ts'
import type { TracePart } from '../../../app/model/trace/format.ts'
import type { WindowClient } from '../../base/store/rpc-client-and-notices.ts'
import type { FrameScheduler } from './frame-scheduler.ts'

/** The client for the main process and the frame scheduler. */
export interface RunStoreDependencies {
  client: () => WindowClient
  frames: FrameScheduler
  /** Set for the displayed run, whose updates are expensive to draw. */
  throttlesUpdates?: boolean
}

export type RunUpdateMessage =
  | TracePart
  | RunProgress
  | RunDoneReport
  | { type: 'problem'; run: number; problem: RunProblem }
  | { type: 'standing'; run: number; stallMessage: string }

/** Subscribes to every message about runs. Returns a function that ends the subscriptions. */
export function subscribeToRunUpdates(
  client: WindowClient,
  onMessage: (message: RunUpdateMessage) => void,
): () => void {
  const subscriptions = [
    client.on('trace', onMessage),
    client.on('progress', onMessage),
    client.on('done', onMessage),
    client.on('alive', ({ run, at, stillMs = 0 }) => {
      onMessage({ type: 'standing', run, stallMessage: formatStalledRunMessage(at, stillMs) })
    }),
    client.on('runProblem', ({ run, problem }) => onMessage({ type: 'problem', run, problem })),
  ]
  return () => {
    for (const unsubscribe of subscriptions) unsubscribe()
  }
}
