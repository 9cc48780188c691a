/**
 * Decides which runs leave the history. One entry with a live recording or a custom lab can be as
 * large as a thousand others, so such entries have their own allowance and never displace ordinary
 * ones.
 */
import type { RunHistoryEntry } from '../../app/contract/run-history.ts'
import type { SizedEntry } from './jsonl-file.ts'

type Run = SizedEntry<RunHistoryEntry>

interface Allowance {
  readonly entries: number
  readonly characters: number
}

/** This holds about a year of study, or a month if many runs contain user code. */
const ordinaryAllowance: Allowance = { entries: 1_000, characters: 2_000_000 }
/** This holds two recordings of the greatest size. */
const largeAllowance: Allowance = { entries: 200, characters: 6_000_000 }
const maxOrdinaryCharacters = 100_000

function findRecording({ value }: Run): object | undefined {
  const { faults } = value.run
  return Array.isArray(faults) ? faults.find((fault) => fault?.kind === 'live') : undefined
}

const isLarge = (run: Run): boolean =>
  run.characters > maxOrdinaryCharacters ||
  run.value.run.files !== undefined ||
  findRecording(run) !== undefined

const sumCharacters = (runs: readonly Run[]): number =>
  runs.reduce((sum, { characters }) => sum + characters, 0)

/** Of the recording that takes the most room, returns the oldest repetition. */
function createRepetitionChooser(runs: readonly Run[]): (kept: readonly Run[]) => Run {
  const recordings = new Map(runs.map((run) => [run, JSON.stringify(findRecording(run))]))
  return (kept) => {
    const totals = new Map<string | undefined, number>()
    for (const run of kept) {
      const recording = recordings.get(run)
      totals.set(recording, (totals.get(recording) ?? 0) + run.characters)
    }
    const getTotal = (run: Run): number => totals.get(recordings.get(run))!
    return kept.slice(0, -1).reduce((a, b) => (getTotal(b) > getTotal(a) ? b : a))
  }
}

function selectExcess(
  runs: readonly Run[],
  { entries, characters }: Allowance,
  choose: (kept: readonly Run[]) => Run,
): Run[] {
  const kept = runs.slice(-entries)
  const evicted = runs.slice(0, -entries)
  while (kept.length > 1 && sumCharacters(kept) > characters)
    evicted.push(...kept.splice(kept.indexOf(choose(kept)), 1))
  return evicted
}

/** `runs` has the oldest run first. Only runs of the same kind make room for the last one. */
export function selectEvictedRuns(runs: readonly Run[]): Run[] {
  if (isLarge(runs.at(-1)!)) {
    const large = runs.filter(isLarge)
    return selectExcess(large, largeAllowance, createRepetitionChooser(large))
  }
  const ordinary = runs.filter((run) => !isLarge(run))
  return selectExcess(ordinary, ordinaryAllowance, ([oldest]) => oldest!)
}
