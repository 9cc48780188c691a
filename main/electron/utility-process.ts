/** Lab processes made with Electron's fork, which is the one that works there. */
import { once } from 'node:events'
import os from 'node:os'
import path from 'node:path'
import type { Readable } from 'node:stream'
import { setTimeout } from 'node:timers/promises'
import { utilityProcess } from 'electron'
import type { Report } from '../../app/protocol/messages.ts'
import { machineWord } from '../../app/supervisor/machine-info.ts'
import type { Exit, LabProcess } from '../../app/supervisor/ports.ts'
import { labProcessFlags } from '../../app/supervisor/v8-flags.ts'
import { saidLength } from '../../workers/fork-lab-process.ts'

/** A process that has ended closes what it wrote at once; longer than this nobody waits, ms. */
const lastWordsMs = 500

/** An environment without a variable would mean ours. Windows finds its own parts by this one. */
const environment = {
  TZ: 'UTC',
  ...(process.env.SystemRoot && { SystemRoot: process.env.SystemRoot }),
}

/**
 * What an exit status says. On POSIX a process that a signal ended has the signal's number there,
 * with 128 more where it left a dump; the codes that lab processes end with are none of these.
 */
export function exitOf(status: number): Pick<Exit, 'code' | 'signal'> {
  const number = status & 127
  const signal = Object.entries(os.constants.signals).find(([, value]) => value === number)
  const isSignal = process.platform !== 'win32' && deadly.has(signal?.[0] ?? '')
  return isSignal ? { code: null, signal: signal![0] } : { code: status, signal: null }
}
const deadly = new Set(['SIGABRT', 'SIGBUS', 'SIGFPE', 'SIGILL', 'SIGKILL', 'SIGSEGV', 'SIGTRAP'])

/** A maker of lab processes: next to no environment, and what they print is kept, not shown. */
export function forkUtility(program: string): () => LabProcess {
  return () => {
    const child = utilityProcess.fork(
      program,
      [machineWord(process.env, path.delimiter, os.tmpdir())],
      {
        serviceName: 'Orrery lab',
        // A utility process takes Chromium's switches, not Node's.
        execArgv: [`--js-flags=${labProcessFlags.join(' ')}`],
        env: environment,
        stdio: ['ignore', 'ignore', 'pipe'],
      },
    )
    let said = ''
    const hear = (text: Buffer | string) => {
      said = (said + text.toString()).slice(-saidLength)
    }
    const stderr = child.stderr as Readable | null
    stderr?.on('data', hear)
    // Told when the language itself gives up; Electron throws it at us when nobody listens.
    child.on('error', (type, location) => hear(`${type}: ${location}\n`))
    return {
      send: (command) => child.postMessage(command),
      onReport: (listener) => void child.on('message', (report: Report) => listener(report)),
      onExit: (listener) =>
        void child.once('exit', async (status) => {
          if (stderr !== null) await rest(stderr, hear)
          listener({ ...exitOf(status), said })
        }),
      kill: () => {
        // `child.kill` only asks, and a process that hangs does not hear.
        try {
          if (child.pid !== undefined) process.kill(child.pid, 'SIGKILL')
        } catch {
          // It ended by itself a moment ago.
        }
        child.kill()
      },
    }
  }
}

/** Electron tells of the end before the last words have come, and then takes all listeners off. */
async function rest(stream: Readable, hear: (text: Buffer) => void): Promise<void> {
  await Promise.resolve()
  if (stream.readableEnded) return
  stream.on('data', hear)
  await Promise.race([once(stream, 'end'), setTimeout(lastWordsMs, null, { ref: false })])
}
