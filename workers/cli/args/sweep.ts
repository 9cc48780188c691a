import { suggestAlternatives } from '../../../app/model/lab/name-suggestions.ts'
import type {
  SweepCrashPointScope,
  SweepMode,
  SweepShare,
} from '../../../app/model/protocol/sweep-types.ts'
import type { CliFlagTable } from './flag-definition.ts'
import { parseShardArg, shardFlag } from './shard.ts'
import { type CliFlagValues, parseIntegerFlag, UsageError } from './usage-error.ts'

/** The arguments that are specific to the `sweep` command. */
export interface SweepArgs {
  readonly mode: SweepMode
  readonly seeds: number
  /** The sweep supplies defaults for omitted values. */
  readonly bound?: number
  readonly services?: readonly string[]
  readonly crashes?: SweepCrashPointScope
  readonly max?: number
  readonly delayMs?: number
  readonly shard?: SweepShare
  /** The file to which the smallest failing schedule is saved. */
  readonly file?: string
}

/** The modes in display order. */
const sweepModes: readonly SweepMode[] = [
  'seeds',
  'crash-points',
  'messages',
  'orders',
  'mix',
  'clocks',
  'comparisons',
]

/** Each run of an outside program takes real time. */
const programSeeds = 5

const crashSets: readonly SweepCrashPointScope[] = ['all', 'calls']

/** The flags of `sweep`, other than those that select the run. */
export const sweepFlags: CliFlagTable = {
  mode: {
    value: sweepModes.join('|'),
    help: {
      seeds: 'Vary only the seed (default).',
      'crash-points':
        'Crash every instance, database, and the broker. With --service, crash\nand pause the program. That is its default.',
      messages: 'Drop, duplicate, and delay each message.',
      orders: 'Vary the order in which messages are delivered.',
      mix: 'Inject random combinations of faults.',
      clocks: "Offset, drift, and step each instance's wall clock.",
      comparisons: "Evaluate the lab's comparisons instead of searching.",
    } satisfies Record<SweepMode, string>,
  },
  'crash-points': { help: 'Same as --mode crash-points.' },
  crashes: {
    value: crashSets.join('|'),
    help: 'With calls, crash instances only at SDK calls (default: all).',
  },
  seeds: {
    value: 'N',
    help: 'Use N seeds from --seed on (default: 200 in seeds mode, 5 with\n--service, otherwise 1).',
  },
  bound: {
    value: 'N',
    help: 'Inject at most N faults per run (default: 3 in mix mode, otherwise 1).',
  },
  services: { value: 'a,b', help: 'Inject only faults that involve these services or databases.' },
  max: {
    value: 'N',
    help: 'Run at most N schedules (default: 1,000 in messages, orders, and mix).',
  },
  delay: {
    value: 'MS',
    help: 'Delay or hold back a message for this long (default: 250).\nWith --service, pause the program for this long (default: 3,000).',
  },
  shard: shardFlag,
  output: {
    value: 'FILE',
    short: 'o',
    help: 'Save the smallest failing schedule as a replay file (.orrery).',
  },
}

const modesByFlag: Readonly<Record<string, readonly SweepMode[]>> = {
  bound: ['messages', 'orders', 'mix'],
  services: ['crash-points', 'messages', 'orders', 'mix', 'clocks'],
  crashes: ['crash-points', 'mix'],
  delay: ['messages', 'orders', 'mix'],
}

/**
 * In `comparisons` mode, `checks.ts` defines the runs, and the user chooses only the seed and the
 * code.
 */
const fixedInComparisons = [
  'scenario',
  'set',
  'fault',
  'no-scenario-faults',
  'max',
  'output',
  'report',
]

/** Throws a {@link UsageError} for invalid or conflicting arguments. */
export function parseSweepArgs(flagValues: CliFlagValues): SweepArgs {
  const hasProgram = flagValues.has('service')
  const mode = parseMode(flagValues)
  if (hasProgram && mode !== 'seeds' && mode !== 'crash-points')
    throw new UsageError(`--service works with the modes seeds and crash-points, but not ${mode}.`)
  for (const [flag, modes] of Object.entries(modesByFlag)) {
    if (flagValues.has(flag) && !modes.includes(mode) && !hasProgram) {
      throw new UsageError(
        `--${flag} cannot be used with --mode ${mode}. It applies to these modes: ${modes.join(', ')}.`,
      )
    }
  }
  const fixed =
    mode === 'comparisons' ? fixedInComparisons.find((flag) => flagValues.has(flag)) : null
  if (fixed) {
    throw new UsageError(
      `--${fixed} cannot be used with --mode comparisons, because the lab defines the runs.`,
    )
  }
  const number = (flag: string, upperLimit: number): number | undefined => {
    const [text] = flagValues.get(flag) ?? []
    return text === undefined ? undefined : parseIntegerFlag(`--${flag}`, text, 1, upperLimit)
  }
  const bound = number('bound', 8)
  const max = number('max', 10_000_000)
  const delayMs = number('delay', 3_600_000)
  const file = flagValues.get('output')?.[0]
  const services = flagValues
    .get('services')?.[0]
    ?.split(',')
    .filter((name) => name !== '')
  if (services?.length === 0)
    throw new UsageError('--services requires at least one service name, as in --services a,b.')
  const crashes = parseCrashSet(flagValues)
  const simulatedSeeds = mode === 'seeds' ? (max ?? 200) : 1
  const defaultSeeds = hasProgram ? programSeeds : simulatedSeeds
  return {
    mode,
    seeds: number('seeds', hasProgram ? 1_000 : 1_000_000) ?? defaultSeeds,
    ...(bound === undefined ? {} : { bound }),
    ...(services === undefined ? {} : { services }),
    ...(crashes === undefined ? {} : { crashes }),
    ...(max === undefined ? {} : { max }),
    ...(delayMs === undefined ? {} : { delayMs }),
    ...(file === undefined ? {} : { file }),
    ...parseShardArg(flagValues),
  }
}

function parseCrashSet(flagValues: CliFlagValues): SweepCrashPointScope | undefined {
  const [written] = flagValues.get('crashes') ?? []
  const crashes = crashSets.find((candidate) => candidate === written)
  if (written === undefined || crashes !== undefined) return crashes
  throw new UsageError(`--crashes must be "all" or "calls", but it is "${written}".`)
}

function parseMode(flagValues: CliFlagValues): SweepMode {
  const [written] = flagValues.get('mode') ?? []
  const isShort = flagValues.has('crash-points')
  if (written === undefined) return isShort || flagValues.has('service') ? 'crash-points' : 'seeds'
  const mode = sweepModes.find((candidate) => candidate === written)
  if (mode === undefined) {
    throw new UsageError(`Unknown mode "${written}": ${suggestAlternatives(written, sweepModes)}`)
  }
  if (isShort && mode !== 'crash-points') {
    throw new UsageError(
      '--crash-points is short for --mode crash-points and cannot be combined with another mode.',
    )
  }
  return mode
}
