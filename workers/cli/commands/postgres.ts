/** The `postgres install` command sets up the PostgreSQL server that `--host servers` needs. */
import os from 'node:os'
import path from 'node:path'
import { readMachineInfo } from '../../../app/simulation/supervisor/machine-info.ts'
import { installPostgres } from '../../postgres/server/managed-installation.ts'
import type { CliCommandContext } from '../resolve-run-arguments.ts'

/** Returns the exit code, which is 0 if the server is installed afterward. */
export async function executePostgresCommand(
  { terminal, setActiveJob }: CliCommandContext,
  json: boolean,
): Promise<number> {
  if (process.platform === 'win32') {
    terminal.printError(
      'PostgreSQL was not installed, because only --host servers needs it, which does not run on ' +
        'Windows. Labs, exercises, and challenges need no server.',
    )
    return 1
  }
  const machine = readMachineInfo(process.env, path.delimiter, os.tmpdir())
  const controller = new AbortController()
  let hasStarted = false
  const onProgress = (line: string) => {
    if (!hasStarted) terminal.printError('Installing PostgreSQL …')
    hasStarted = true
    terminal.printError(terminal.style('dim', `  ${line}`))
  }
  const done = installPostgres(machine, { onProgress, signal: controller.signal })
  setActiveJob({ id: 0, done, stop: () => controller.abort() })
  const result = await done
  if (json) await terminal.print(JSON.stringify(result))
  switch (result.status) {
    case 'installed':
    case 'present': {
      const verb = result.status === 'installed' ? 'was installed' : 'is already installed'
      if (!json) await terminal.print(`PostgreSQL ${result.version} ${verb} in ${result.folder}.`)
      if (machine.postgres !== '')
        terminal.printError('ORRERY_POSTGRES takes precedence. Unset it to use this server.')
      return 0
    }
    case 'canceled':
      terminal.printError('The installation was canceled.')
      return 1
    case 'failed':
      if (!hasStarted) terminal.printError(result.detail)
      terminal.printError(
        `The installation failed. Try again, or install PostgreSQL with: ${result.command}`,
      )
      return 1
    case 'unavailable':
      terminal.printError(
        'Orrery needs micromamba, mamba, or conda to install PostgreSQL, but none is in PATH.\n' +
          `Install PostgreSQL with this command instead: ${result.command}`,
      )
      return 1
  }
}
