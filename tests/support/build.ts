/** Runs the built programs for integration tests. */

import { execFile, spawn } from 'node:child_process'
import path from 'node:path'
import { createSupervisor } from '../../app/judge/create-supervisor.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { createLabProcessForker, systemClock } from '../../workers/fork-lab-process.ts'
import { repositoryRoot } from './source-files.ts'

const cli = path.join(repositoryRoot, 'out', 'workers', 'cli.js')
const labProcess = path.join(repositoryRoot, 'out', 'workers', 'lab.process.js')

/**
 * Creates a supervisor with real lab processes, which are reused while their memory is below
 * `reuseBelowMb`.
 */
export function createRealSupervisor(spares = 0, keep = 1, reuseBelowMb = 900): Supervisor {
  // Spare processes are only useful if they are warm.
  const forkHere = createLabProcessForker(labProcess, spares > 0 ? 'warm' : 'cold')
  // A process outlives the temporary folder of a command, and then could not start a thread.
  const fork = () => {
    const cwd = process.cwd()
    process.chdir(repositoryRoot)
    const child = forkHere()
    process.chdir(cwd)
    return child
  }
  return createSupervisor({ fork, clock: systemClock, spares, keep, reuseBelowMb })
}

/** The exit code and output of a command. */
export interface CliTestOutput {
  readonly code: number
  readonly out: string
  readonly error: string
}

/** Runs the CLI without a terminal and captures both output streams. */
export function runOrreryCli(...args: readonly string[]): Promise<CliTestOutput> {
  return runOrreryCliIn(repositoryRoot, ...args)
}

/** Like {@link runOrreryCli}, with another working directory. */
export function runOrreryCliIn(cwd: string, ...args: readonly string[]): Promise<CliTestOutput> {
  return new Promise((resolve) => {
    const options = { cwd, maxBuffer: 256 << 20 }
    execFile(process.execPath, [cli, ...args], options, (error, out, errorText) => {
      const code = error === null ? 0 : typeof error.code === 'number' ? error.code : -1
      resolve({ code, out, error: errorText })
    })
  })
}

/** Starts the CLI and returns its process, for tests that interact with it while it runs. */
export function spawnOrreryCli(...args: readonly string[]) {
  return spawn(process.execPath, [cli, ...args], {
    cwd: repositoryRoot,
    stdio: ['ignore', 'pipe', 'pipe'],
  })
}
