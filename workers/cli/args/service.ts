import type { CliFlagTable } from './flag-definition.ts'
import { UsageError } from './usage-error.ts'

/** The values of `--service NAME=COMMAND` and `--env NAME=VALUE`. */
export interface ServiceArg {
  readonly service: string
  readonly command: string
  readonly env?: Readonly<Record<string, string>>
}

export const serviceFlags: CliFlagTable = {
  service: {
    value: 'NAME=COMMAND',
    help: 'Replace a service with your own program, which runs without a sandbox.',
  },
  env: {
    value: 'NAME=VALUE',
    repeats: true,
    help: 'Give that program a variable, even if it names a server (repeatable).',
  },
}

/** An error does not repeat the text, because the text can be a secret. */
function parseVariable(text: string): [name: string, value: string] {
  const [, name, value = ''] = /^([A-Za-z_]\w*)=(.*)$/s.exec(text) ?? []
  if (name === undefined)
    throw new UsageError(
      '--env needs a name and a value, as in --env MAILER_URL=http://localhost:8025.',
    )
  if (name === 'PORT')
    throw new UsageError(
      '--env cannot set PORT, because each process of the program needs its own.',
    )
  return [name, value]
}

/** `conflicts` are the flags that need the lab's own code or a simulated clock. */
export function parseServiceArg(
  flagValues: ReadonlyMap<string, readonly string[]>,
  conflicts: readonly string[],
): { service?: ServiceArg } {
  const text = flagValues.get('service')?.[0]
  const variables = flagValues.get('env')?.map(parseVariable)
  if (text === undefined && variables !== undefined)
    throw new UsageError('--env needs a program. Add --service NAME=COMMAND.')
  if (text === undefined) return {}
  const [, service, command] = /^([^\s=]+)=\s*(\S.*)$/s.exec(text) ?? []
  if (service === undefined || command === undefined)
    throw new UsageError(
      `--service needs a name and a command, as in --service order="python3 main.py", but it is "${text}".`,
    )
  const conflict = conflicts.find((flag) => flagValues.has(flag))
  if (conflict !== undefined)
    throw new UsageError(`--service and --${conflict} cannot be used together.`)
  return { service: { service, command, ...(variables && { env: Object.fromEntries(variables) }) } }
}
