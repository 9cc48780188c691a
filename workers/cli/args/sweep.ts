/** What a sweep varies, as written after `sweep <lab>`. */
import { instead } from '../../../app/lab/suggestions.ts'
import type { CrashSet, SweepMode } from '../../../app/protocol/sweep.ts'
import type { Flag } from './flag-type.ts'
import { type Given, UsageError, whole } from './usage-error.ts'

/** What to vary, how far, and where to keep what was found. */
export interface SweepWords {
  readonly mode: SweepMode
  readonly seeds: number
  /** Absent words are the sweep's to fill. */
  readonly bound?: number
  readonly services?: readonly string[]
  readonly crashes?: CrashSet
  readonly max?: number
  readonly delayMs?: number
  /** File for the smallest failing schedule. */
  readonly file?: string
}

/** The modes, in the order they are told of. */
export const sweepModes: readonly SweepMode[] = [
  'seeds',
  'crash-points',
  'messages',
  'orders',
  'mix',
  'comparisons',
]

const crashSets: readonly CrashSet[] = ['all', 'calls']

/** Flags of `sweep` besides those that say which run. */
export const sweepFlags: Record<string, Flag> = {
  mode: { value: sweepModes.join('|') },
  'crash-points': {},
  crashes: { value: crashSets.join('|') },
  seeds: { value: 'n' },
  bound: { value: 'k' },
  services: { value: 'a,b' },
  max: { value: 'n' },
  delay: { value: 'ms' },
  output: { value: 'FILE', short: 'o' },
}

const usedBy: Readonly<Record<string, readonly SweepMode[]>> = {
  bound: ['messages', 'orders', 'mix'],
  services: ['crash-points', 'messages', 'orders', 'mix'],
  crashes: ['crash-points', 'mix'],
  delay: ['messages', 'orders', 'mix'],
}

/** Its runs are those of the lab's `checks.ts`, but for the seed and the reader's code. */
const fixedInComparisons = ['scenario', 'set', 'fault', 'no-scenario-faults', 'max', 'output']

/** Reads them. Throws a {@link UsageError} for what does not go together. */
export function sweepWords(given: Given): SweepWords {
  const mode = modeOf(given)
  for (const [flag, modes] of Object.entries(usedBy)) {
    if (given.has(flag) && !modes.includes(mode)) {
      throw new UsageError(
        `--${flag} means nothing in --mode ${mode}, only in ${modes.join(', ')}.`,
      )
    }
  }
  const fixed = mode === 'comparisons' ? fixedInComparisons.find((flag) => given.has(flag)) : null
  if (fixed) {
    throw new UsageError(`--${fixed} means nothing in --mode comparisons: the lab says which runs.`)
  }
  const number = (flag: string, high: number): number | undefined => {
    const [text] = given.get(flag) ?? []
    return text === undefined ? undefined : whole(`--${flag}`, text, 1, high)
  }
  const bound = number('bound', 8)
  const max = number('max', 10_000_000)
  const delayMs = number('delay', 3_600_000)
  const file = given.get('output')?.[0]
  const services = given
    .get('services')?.[0]
    ?.split(',')
    .filter((name) => name !== '')
  if (services?.length === 0) throw new UsageError('--services takes names: --services a,b.')
  const crashes = crashSetOf(given)
  return {
    mode,
    seeds: number('seeds', 1_000_000) ?? (mode === 'seeds' ? (max ?? 200) : 1),
    ...(bound === undefined ? {} : { bound }),
    ...(services === undefined ? {} : { services }),
    ...(crashes === undefined ? {} : { crashes }),
    ...(max === undefined ? {} : { max }),
    ...(delayMs === undefined ? {} : { delayMs }),
    ...(file === undefined ? {} : { file }),
  }
}

function crashSetOf(given: Given): CrashSet | undefined {
  const [written] = given.get('crashes') ?? []
  const crashes = crashSets.find((one) => one === written)
  if (written === undefined || crashes !== undefined) return crashes
  throw new UsageError(`--crashes must be "all" or "calls", but it is "${written}".`)
}

function modeOf(given: Given): SweepMode {
  const [written] = given.get('mode') ?? []
  const isShort = given.has('crash-points')
  if (written === undefined) return isShort ? 'crash-points' : 'seeds'
  const mode = sweepModes.find((one) => one === written)
  if (mode === undefined) {
    throw new UsageError(`No mode is called "${written}": ${instead(written, sweepModes)}`)
  }
  if (isShort && mode !== 'crash-points') {
    throw new UsageError('--crash-points is short for --mode crash-points: choose one mode.')
  }
  return mode
}
