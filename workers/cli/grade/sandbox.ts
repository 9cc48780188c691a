/** Starts lab processes under bubblewrap, where they see only the programs that they need. */
import { existsSync, realpathSync, statSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import type { LabProcess } from '../../../app/simulation/supervisor/lab-process-interface.ts'
import { readMachineInfo } from '../../../app/simulation/supervisor/machine-info.ts'
import { forkThroughRelay } from '../../lab-process-relay.ts'
import { listProgramPaths } from '../../permission-model.ts'
import { UsageError } from '../args/usage-error.ts'
import { isDesktopProgram } from '../program-name.ts'
import { toPrintableLine } from './printable-text.ts'

export interface Sandbox {
  /** Starts a lab process in a new sandbox. It is null if there is no sandbox. */
  readonly fork: (() => LabProcess) | null
  readonly message: string
}

const startTimeoutMs = 120_000
const systemPaths = [
  ...['/bin', '/lib', '/lib64', '/usr/bin', '/usr/lib', '/usr/lib64', '/usr/share'],
  ...['/etc/alternatives', '/etc/ld.so.cache', '/etc/passwd', '/sys/devices/system/cpu'],
]

export const noSandbox: Sandbox = {
  fork: null,
  message: 'Answers run without a sandbox, because you specified --no-sandbox.',
}

const createRefusal = (reason: string): UsageError =>
  new UsageError(
    `Nothing was graded. The students’ code needs a sandbox, but ${reason}. To run it with your ` +
      'own rights, as you can in a container or a virtual machine, add --no-sandbox.',
  )

/** `hidden` stays hidden even if it is inside a path of `readable`. */
export function buildBubblewrapArgs(
  readable: readonly string[],
  hidden: readonly string[],
): string[] {
  const mounts = [...new Set([...systemPaths, ...readable])].filter((file) => existsSync(file))
  const masks = hidden
    .filter((file) => existsSync(file))
    .flatMap((file) =>
      mounts.flatMap((mount) => {
        const relative = path.relative(realpathSync(mount), realpathSync(file))
        if (relative.split(path.sep)[0] === '..') return []
        const mask = statSync(file).isDirectory() ? ['--tmpfs'] : ['--ro-bind', os.devNull]
        return [...mask, path.join(mount, relative)]
      }),
    )
  return [
    ...['--unshare-all', '--die-with-parent', '--new-session', '--cap-drop', 'ALL'],
    // The process runs as `nobody`, even if root starts it.
    ...['--unshare-user', '--uid', '65534', '--gid', '65534'],
    ...['--proc', '/proc', '--dev', '/dev', '--tmpfs', '/tmp', '--chdir', '/tmp'],
    ...mounts.flatMap((mount) => ['--ro-bind', mount, mount]),
    ...masks,
    '--',
  ]
}

/** Returns a sandbox only after a lab process has started in it, and throws otherwise. */
export async function openSandbox(hidden: readonly string[]): Promise<Sandbox> {
  if (process.platform !== 'linux') throw createRefusal('bubblewrap exists only on Linux')
  const machine = readMachineInfo(process.env, path.delimiter, os.tmpdir())
  const program = machine.folders
    .map((folder) => path.join(folder, 'bwrap'))
    .find((file) => path.isAbsolute(file) && existsSync(file))
  if (program === undefined)
    throw createRefusal('bubblewrap is not installed (sudo apt install bubblewrap)')
  const { command, paths } = locateCommandLine()
  const env = { PATH: '/usr/bin:/bin', HOME: '/tmp' }
  // The output folder does not exist yet, so each process gets new arguments.
  const fork = (): LabProcess =>
    forkThroughRelay(program, [...buildBubblewrapArgs(paths, hidden), ...command], env)
  const error = await findStartError(fork())
  if (error !== null)
    throw createRefusal(`bubblewrap could not start one (${toPrintableLine(error)})`)
  return {
    fork,
    message:
      'Each answer runs under bubblewrap, without the network, your files, or other students’ work.',
  }
}

function locateCommandLine(): { command: string[]; paths: string[] } {
  const { execPath } = process
  const programs = path.dirname(execPath)
  if (isDesktopProgram) return { command: [path.join(programs, 'orrery')], paths: [programs] }
  return {
    command: [execPath, path.join(fileURLToPath(import.meta.url), '../cli.js')],
    paths: [execPath, path.join(programs, '../lib'), ...listProgramPaths()],
  }
}

function findStartError(child: LabProcess): Promise<string | null> {
  return new Promise<string | null>((resolve) => {
    setTimeout(resolve, startTimeoutMs, 'it did not respond').unref()
    child.onReport(({ type }) => type === 'ready' && resolve(null))
    child.onExit(({ code, signal, stderr }) =>
      resolve(stderr.trim() || `it exited with ${signal ?? code}`),
    )
  }).finally(() => child.kill())
}
