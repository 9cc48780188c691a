/** Finds what needs care when inputs pass from one person to another: code and credentials. */

import type { InputSettings } from '../../model/protocol/input-settings.ts'
import { getInputCode } from '../../model/protocol/user-inputs.ts'
import type { UserInput } from '../../model/sdk/orrery.d.ts'
import { listCredentials } from './credential-replacer.ts'

/** Lists the inputs that carry text, including those of a live run. */
function listSentTexts({
  inputs = [],
  liveRecording,
}: InputSettings): Pick<UserInput, 'sql' | 'command'>[] {
  return [...(liveRecording?.inputs ?? []), ...inputs].filter(
    (input) => input.kind === 'send' || input.kind === 'data',
  )
}

/** Returns the SQL and the scripts of a run's inputs, under names such as `input-2.sql`. */
export function listInputCode(settings: InputSettings): Record<string, string> {
  const entries = listSentTexts(settings).flatMap((input, index) => {
    const code = getInputCode(input)
    return code === undefined ? [] : [[`input-${index + 1}.${input.sql ? 'sql' : 'redis'}`, code]]
  })
  return Object.fromEntries(entries)
}

/** Finds the inputs anywhere in a JSON text. It accepts more than the readers of the files do. */
export function findInputsInJson(text: string): UserInput[] {
  const inputs: UserInput[] = []
  try {
    JSON.parse(text.trim(), (_, value) => {
      if (
        (value?.kind === 'send' || value?.kind === 'data') &&
        [value.sql ?? '', value.command ?? ''].every((it) => typeof it === 'string')
      )
        inputs.push(value)
      return value
    })
  } catch {
    // No reader accepts this text either.
  }
  return inputs
}

/**
 * Returns the names of the credentials in the inputs that a value contains anywhere. Releases up to
 * 0.9.0 stored inputs without replacing their credentials.
 */
export function listCredentialNames(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return []
  const { kind, outsideCredentials } = value as Record<string, unknown>
  if (kind === 'live' && Array.isArray(outsideCredentials)) return outsideCredentials.map(String)
  const names =
    kind === 'send' || kind === 'data'
      ? listCredentials(value).map(({ name }) => name)
      : Object.values(value).flatMap(listCredentialNames)
  return [...new Set(names)]
}
