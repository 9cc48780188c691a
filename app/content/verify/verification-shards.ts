/**
 * Divides a verification among shards. Each shard records the raw results of its share. The merge
 * then evaluates every part on all recorded results, because some rules, such as the detection of
 * an unused declaration, need all of them.
 */
import { hashText } from '../../analysis/formats/text-hash.ts'
import type { ExerciseVerdict } from '../../model/protocol/exercise-types.ts'
import type { RunProblem } from '../../model/protocol/run-types.ts'
import type { SweepResult, SweepShare, SweepSpec } from '../../model/protocol/sweep-types.ts'
import { mergeSweepResults } from '../../simulation/judging/sweep/merge-sweep-results.ts'
import {
  createSkippedResult,
  type GradingRequest,
  type PartResult,
  type VerificationExecutor,
} from './verification-part.ts'

/** The raw results of one shard, keyed by a hash of their inputs. */
export interface VerificationRecord {
  readonly sweeps: Record<string, SweepResult>
  readonly verdicts: Record<string, ExerciseVerdict>
  /** Only runs whose views have problems are recorded. */
  viewProblems?: Record<string, readonly string[]>
  /** Only the first shard compares the figures and makes the harmless edits. */
  figures?: PartResult
  edits?: PartResult
}

/** Each shard runs the race tests on its own candidates, so these are not part of the key. */
const getSweepKey = (spec: Omit<SweepSpec, 'base'>): string =>
  hashText(JSON.stringify({ ...spec, raceCandidates: spec.raceCandidates && [] }))

function getAnswerKey({ exercise, code, enoughEvents, lab, scope }: GradingRequest): string {
  const files = Object.keys(code).sort()
  const texts = files.flatMap((file) => [file, code[file]])
  const setting = lab === undefined ? [] : [JSON.stringify([lab.files, scope])]
  return hashText([exercise, enoughEvents, ...setting, ...texts].join('\0'))
}

/** Restricts an executor to one shard and adds its results to `record`. */
export function createShardExecutor(
  executor: VerificationExecutor,
  shard: SweepShare,
  record: VerificationRecord,
): VerificationExecutor {
  const isInShard = (key: string) => Number.parseInt(key.slice(0, 8), 16) % shard.of === shard.index
  return {
    countEvents: executor.countEvents,
    async findViewProblems(spec) {
      const problems = await executor.findViewProblems(spec)
      if (problems.length > 0)
        record.viewProblems = { ...record.viewProblems, [hashText(JSON.stringify(spec))]: problems }
      return problems
    },
    async compareFigures() {
      record.figures = await executor.compareFigures()
      return record.figures
    },
    async compareVerdicts() {
      record.edits = await executor.compareVerdicts()
      return record.edits
    },
    async sweep(spec, maxProcesses) {
      const result = await executor.sweep({ ...spec, shard }, maxProcesses)
      record.sweeps[getSweepKey(spec)] = result
      return result
    },
    async grade(requests) {
      const own = requests.filter((request) => isInShard(getAnswerKey(request)))
      const { verdicts, error } = await executor.grade(own)
      for (const [index, verdict] of verdicts.entries())
        if (verdict !== undefined) record.verdicts[getAnswerKey(own[index]!)] = verdict
      return { verdicts: requests.map((request) => record.verdicts[getAnswerKey(request)]), error }
    },
  }
}

const missingResults: RunProblem = {
  code: 'stopped',
  message:
    'The shards lack results that the verification needs. Run them again with this version of Orrery.',
}

/** Returns an executor that runs nothing. `records` must be ordered by shard. */
export function createMergingExecutor(
  records: readonly VerificationRecord[],
): VerificationExecutor {
  const known = new Map(records.flatMap((record) => Object.entries(record.verdicts)))
  return {
    // The count only sets the limits for grading, which the shards have already done.
    countEvents: async () => 0,
    findViewProblems: async (spec) =>
      records.flatMap(({ viewProblems }) => viewProblems?.[hashText(JSON.stringify(spec))] ?? []),
    compareFigures: async () =>
      records[0]?.figures ?? createSkippedResult('The shards did not compare the figures.'),
    compareVerdicts: async () =>
      records[0]?.edits ?? createSkippedResult('The shards did not make the edits.'),
    async sweep(spec) {
      const results = records.flatMap(({ sweeps }) => sweeps[getSweepKey(spec)] ?? [])
      if (results.length === 0) throw new Error(missingResults.message)
      return mergeSweepResults(results, results.find(({ error }) => error)?.error ?? null)
    },
    async grade(requests) {
      const verdicts = requests.map((request) => known.get(getAnswerKey(request)))
      return { verdicts, error: verdicts.includes(undefined) ? missingResults : null }
    },
  }
}
