/** Defines and parses the options that make the exit code depend on the verdict. */
import type { CliFlagTable } from './flag-definition.ts'
import { type CliFlagValues, UsageError } from './usage-error.ts'

export const failOnViolationFlags: CliFlagTable = {
  'fail-on-violation': {
    help:
      'Exit with code 3 if a check fails, or 4 if the result is inconclusive.\n' +
      'This is the default for exercise, challenge submit, board test, merge,\n' +
      'race, and sweep without --shard.',
  },
  'no-fail-on-violation': { help: 'Exit with code 0 whatever the verdict is.' },
}

/** `isDefault` is true for a command that exists to give a verdict. */
export function parseFailOnViolation(flagValues: CliFlagValues, isDefault: boolean): boolean {
  const isOn = flagValues.has('fail-on-violation')
  const isOff = flagValues.has('no-fail-on-violation')
  if (isOn && isOff)
    throw new UsageError('--fail-on-violation and --no-fail-on-violation cannot be used together.')
  return isOn || (isDefault && !isOff)
}
