/** Collects the user's variables for a program, and refuses one that Orrery cannot redirect. */
import { namesAddress } from '../../live/program/addresses/redirect-addresses.ts'
import { findOverridingLoader } from '../../live/program/find-overriding-loader.ts'
import type { UserVariables } from '../../live/program/merge-variables.ts'
import { type EnvFile, readEnvFiles } from '../../live/program/read-env-files.ts'
import type { OutsideProgram } from '../../live/program/run-program-trial.ts'
import { UsageError } from '../args/usage-error.ts'

function readFiles(folder: string, command: string): EnvFile[] {
  try {
    return readEnvFiles(folder, command)
  } catch (error) {
    throw new UsageError(
      `Orrery cannot tell which servers the program would use: ${(error as Error).message}. Make it an ordinary file that you can read, or rename it.`,
    )
  }
}

/** Throws a {@link UsageError} if a file can lead the program to a server of the user. */
export function readUserVariables({ folder, command, env = {} }: OutsideProgram): UserVariables {
  const files = readFiles(folder, command)
  const addresses = files.flatMap(({ name: file, variables }) =>
    Object.entries(variables)
      .filter(([name, value]) => env[name] !== value && namesAddress(name, value))
      .map(([name]) => `${name} in ${file}`),
  )
  const loader = addresses.length > 0 ? findOverridingLoader(folder, command) : undefined
  if (loader !== undefined)
    throw new UsageError(
      `${loader.place} lets a .env file override the environment, so Orrery cannot redirect addresses such as ${addresses[0]}. The program was not started. ${loader.correction}`,
    )
  return { inherited: process.env, files, chosen: env }
}
