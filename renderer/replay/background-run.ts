/** A run made beside the one that is looked at, which stays where it is. */

import type { Params } from '../../app/contract/api.ts'
import type { Done } from '../../app/protocol/run.ts'
import type { TracePart } from '../../app/trace/format.ts'
import { TraceReader } from '../../app/trace/reader.ts'
import { client } from '../store/client.ts'

/** Makes a run; resolves when it has ended, with its trace. Rejects when it can't be started. */
export async function runAside(
  spec: Params<'startRun'>,
): Promise<{ done: Done; trace: TraceReader }> {
  const trace = new TraceReader()
  let run: number | null = null
  // What comes before main has named the run may be of any.
  const early: (TracePart | Done)[] = []
  let finish: (done: Done) => void = () => {}
  const ended = new Promise<Done>((resolve) => {
    finish = resolve
  })
  const take = (message: TracePart | Done) => {
    if (run === null) early.push(message)
    else if (message.run !== run) return
    else if (message.type === 'trace') trace.append(message)
    else finish(message)
  }
  const off = [client().on('trace', take), client().on('done', take)]
  try {
    const started = await client().startRun(spec)
    run = started.run
    for (const message of early) take(message)
    return { done: await ended, trace }
  } finally {
    for (const end of off) end()
  }
}
