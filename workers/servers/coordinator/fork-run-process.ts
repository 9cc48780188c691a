import { type ChildProcess, fork } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { labProcessFlags } from '../../v8-flags.ts'
import type { AppendLog } from '../interprocess/append-log.ts'

/** What every child process of a run is started with. */
export interface RunProcessOptions {
  /** The path of the Node.js program. */
  readonly node: string
  readonly stateLog: AppendLog
  readonly journalLog: AppendLog
}

/** Starts one of the built programs with an empty environment and the logs of the run. */
export function forkRunProcess(
  program: 'instance' | 'infrastructure',
  { node, stateLog, journalLog }: RunProcessOptions,
): ChildProcess {
  const isInstance = program === 'instance'
  const file = `./${program}.process.js`
  return fork(fileURLToPath(new URL(file, import.meta.url)), [], {
    execPath: node,
    execArgv: [...labProcessFlags],
    env: { TZ: 'UTC' },
    detached: !isInstance,
    // The positions of the logs must match `inheritedLogDescriptors`.
    stdio: [
      ...(['ignore', 'ignore', isInstance ? 'pipe' : 'ignore', 'ipc'] as const),
      stateLog.descriptor,
      journalLog.descriptor,
    ],
  })
}
