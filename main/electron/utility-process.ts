/**
 * Starts lab processes with `utilityProcess.fork`, because Node's `fork` does not work in Electron.
 */
import { once } from 'node:events'
import os from 'node:os'
import path from 'node:path'
import type { Readable } from 'node:stream'
import { setTimeout } from 'node:timers/promises'
import { type UtilityProcess, utilityProcess } from 'electron'
import type { LabProcessReport } from '../../app/model/protocol/lab-process-messages.ts'
import type {
  LabProcess,
  LabProcessExit,
} from '../../app/simulation/supervisor/lab-process-interface.ts'
import { formatMachineInfoArg } from '../../app/simulation/supervisor/machine-info.ts'
import { maxStderrTailLength } from '../../workers/fork-lab-process.ts'
import { labProcessFlags } from '../../workers/v8-flags.ts'

/** The maximum wait for stderr to close after a process exits. It normally closes immediately. */
const stderrDrainMs = 500

/**
 * An empty environment would inherit the parent's. Windows needs `SystemRoot` to load system
 * libraries.
 */
const environment = {
  TZ: 'UTC',
  ...(process.env.SystemRoot && { SystemRoot: process.env.SystemRoot }),
}

/**
 * Decodes an exit status. On POSIX, a process that was killed by a signal reports the signal
 * number, plus 128 if it dumped core. Lab processes never use these values as exit codes.
 */
function decodeExitStatus(status: number): Pick<LabProcessExit, 'code' | 'signal'> {
  const number = status & 127
  const signal = Object.entries(os.constants.signals).find(([, value]) => value === number)
  const isSignal = process.platform !== 'win32' && fatalSignals.has(signal?.[0] ?? '')
  return isSignal ? { code: null, signal: signal![0] } : { code: status, signal: null }
}
const fatalSignals = new Set([
  'SIGABRT',
  'SIGBUS',
  'SIGFPE',
  'SIGILL',
  'SIGKILL',
  'SIGSEGV',
  'SIGTRAP',
])

/** The running children, which are killed when this process exits. */
const children = new Set<UtilityProcess>()
process.once('exit', () => {
  for (const child of children) killChild(child)
})

function killChild(child: UtilityProcess): void {
  // `child.kill` only requests termination, which a hung process ignores.
  try {
    if (child.pid !== undefined) process.kill(child.pid, 'SIGKILL')
  } catch {
    // The process has already exited.
  }
  child.kill()
}

/**
 * Creates a factory for lab processes, which get a minimal environment and have their stderr
 * captured. A warm process starts PostgreSQL before its first command.
 */
export function createUtilityProcessFactory(
  program: string,
  startMode: 'warm' | 'cold' = 'warm',
): () => LabProcess {
  return () => {
    const machine = formatMachineInfoArg(process.env, path.delimiter, os.tmpdir())
    const child = utilityProcess.fork(
      program,
      startMode === 'cold' ? ['--cold', machine] : [machine],
      {
        serviceName: 'Orrery lab',
        // A utility process accepts Chromium switches instead of Node.js options.
        execArgv: [`--js-flags=${labProcessFlags.join(' ')}`],
        env: environment,
        stdio: ['ignore', 'ignore', 'pipe'],
      },
    )
    children.add(child)
    child.once('exit', () => children.delete(child))
    let stderrTail = ''
    const appendStderr = (text: Buffer | string) => {
      stderrTail = (stderrTail + text.toString()).slice(-maxStderrTailLength)
    }
    const stderr = child.stderr as Readable | null
    stderr?.on('data', appendStderr)
    // This event reports a fatal V8 error. Electron throws it if there is no listener.
    child.on('error', (type, location) => appendStderr(`${type}: ${location}\n`))
    return {
      send: (command) => child.postMessage(command),
      onReport: (listener) =>
        void child.on('message', (report: LabProcessReport) => listener(report)),
      onExit: (listener) =>
        void child.once('exit', async (status) => {
          if (stderr !== null) await drainStderr(stderr, appendStderr)
          listener({ ...decodeExitStatus(status), stderr: stderrTail })
        }),
      kill: () => killChild(child),
    }
  }
}

/** Electron emits `exit` before stderr has drained and then removes all listeners. */
async function drainStderr(stream: Readable, appendStderr: (text: Buffer) => void): Promise<void> {
  await Promise.resolve()
  if (stream.readableEnded) return
  stream.on('data', appendStderr)
  await Promise.race([once(stream, 'end'), setTimeout(stderrDrainMs, null, { ref: false })])
}
