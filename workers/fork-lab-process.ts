/**
 * Implements the supervisor's process and clock interfaces with Node's `fork`, for use outside
 * Electron.
 */
import { type ChildProcess, fork } from 'node:child_process'
import os from 'node:os'
import path from 'node:path'
import type { LabProcessReport } from '../app/model/protocol/lab-process-messages.ts'
import type {
  LabProcess,
  LabProcessExit,
  SupervisorClock,
} from '../app/simulation/supervisor/lab-process-interface.ts'
import { formatMachineInfoArg } from '../app/simulation/supervisor/machine-info.ts'
import { labProcessFlags } from './v8-flags.ts'

/** The number of stderr characters that are retained to explain a process failure. */
export const maxStderrTailLength = 4_096

/**
 * The running children. They must be killed when this process exits, even through `process.exit`.
 */
const children = new Set<ChildProcess>()
process.once('exit', () => {
  for (const child of children) child.kill('SIGKILL')
})

/**
 * Returns a function that forks the built `lab.process.js`. A child has an empty environment and no
 * stdin, and its stderr is captured. A warm process starts PostgreSQL before its first command.
 * `env` determines which servers the child finds.
 */
export function createLabProcessForker(
  program: string,
  startMode: 'warm' | 'cold' = 'warm',
  env: NodeJS.ProcessEnv = process.env,
  nodeFlags: readonly string[] = [],
): () => LabProcess {
  return () => {
    const machine = formatMachineInfoArg(env, path.delimiter, os.tmpdir())
    const child = fork(program, startMode === 'cold' ? ['--cold', machine] : [machine], {
      serialization: 'advanced',
      execArgv: [...labProcessFlags, ...nodeFlags],
      env: {},
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    })
    let stderrTail = ''
    child.stderr!.setEncoding('utf8')
    child.stderr!.on('data', (text: string) => {
      stderrTail = (stderrTail + text).slice(-maxStderrTailLength)
    })
    children.add(child)
    return {
      send(command) {
        // A process that has just exited cannot receive commands. Its exit is reported separately.
        if (child.connected) child.send(command, () => {})
      },
      onReport(listener) {
        child.on('message', (report) => listener(report as LabProcessReport))
      },
      onExit(listener) {
        let isReported = false
        const report = (exit: LabProcessExit) => {
          if (isReported) return
          isReported = true
          children.delete(child)
          listener(exit)
        }
        // Unlike `exit`, `close` fires after the last report and the end of stderr.
        child.once('close', (code, signal) => report({ code, signal, stderr: stderrTail }))
        child.once('error', (error) => report({ code: null, signal: null, stderr: error.message }))
      },
      kill() {
        child.kill('SIGKILL')
      },
    }
  }
}

/** A supervisor clock backed by Node's monotonic clock. */
export const systemClock: SupervisorClock = {
  now: () => performance.now(),
  after(ms, task) {
    const timer = setTimeout(task, ms)
    return () => clearTimeout(timer)
  },
}
