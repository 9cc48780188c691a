/** Lists the variables in which a program can have a secret. */
import type { Variable } from '../declared-secrets.ts'
import type { UserVariables } from './merge-variables.ts'

/** Lists the assignments and the options in a command, as in `TOKEN=a node app.js --api-key b`. */
function listCommandVariables(command: string): Variable[] {
  const assignment = /(?:([\w-]+)=|--([\w-]+) +)(?:'([^']*)'|"([^"]*)"|([^\s-]\S*))/g
  return [...command.matchAll(assignment)].map(([, name, option, ...values]) => [
    name ?? option!,
    values.join(''),
  ])
}

/** Includes the values that others override, because a program can read any of the files. */
export function listProgramVariables(
  command: string,
  { chosen, files, inherited }: UserVariables,
): Variable[] {
  const sources = [chosen, ...files.map(({ variables }) => variables), inherited]
  return [...listCommandVariables(command), ...sources.flatMap(Object.entries)]
}
