/** Reports the solutions that an exercise accepts although one defect has been introduced. */

import type { ExerciseVerdict } from '../../../model/protocol/exercise-types.ts'
import {
  type Mutation,
  mutationKinds,
  type SourceAnalyzer,
} from '../../../model/protocol/mutation-types.ts'
import type { RunLimits } from '../../../model/protocol/run-limits.ts'
import { groupBy } from '../../../model/trace/collections.ts'
import { pluralize } from '../../../model/trace/text/format-value.ts'
import { isWarmUp } from '../../../simulation/judging/exercise/plan-grading-runs.ts'
import { mergeRaceSummaries } from '../../../simulation/judging/sweep/race-candidates.ts'
import { sampleEvenlyFromGroups } from '../../../simulation/judging/sweep/sampling.ts'
import {
  createSkippedResult,
  type Finding,
  type GradingRequest,
  type VerificationContext,
  type VerificationPart,
} from '../verification-part.ts'
import {
  type Answer,
  capitalize,
  collectExercises,
  createExerciseFinding,
  describeRejection,
  describeUntestedRaces,
  type VerifiedExercise,
} from './exercise-answers.ts'

interface Mutant extends GradingRequest {
  /** Mutants of the same code in different solutions share an ID. */
  readonly id: string
  readonly mutation: Mutation
  readonly solution: Answer
  readonly isRecordedAsEquivalent: boolean
}

/** A mutant without its `sleep` can loop indefinitely, so its runs get tighter limits. */
const runawayFactor = 20
const minEventLimit = 50_000
const maxStillMs = 5_000

export const mutantsPart: VerificationPart = {
  id: 'mutants',
  title: 'Mutants',
  async verify(context) {
    const { description, sample, analyzer } = context
    if (description.exercises.length === 0) return createSkippedResult('The lab has no exercises.')
    const { exercises: all, findings } = collectExercises(context)
    const exercises = all.filter(({ spec }) => !isWarmUp(spec))
    const advice: Finding[] = []
    const result = { findings, advice, warnings: [] as string[], skipped: false }
    const mutantsByExercise = exercises.map((exercise) => listMutants(exercise, analyzer))
    for (const [index, exercise] of exercises.entries())
      findings.push(...findUnknownRecords(exercise, mutantsByExercise[index]!))

    // Every mutant of a rejected solution is rejected too, which would prove nothing.
    const baselines = sample === null ? await gradeSolutions(context, exercises) : null
    findings.push(...(baselines?.findings ?? []))
    if (baselines?.error) return { ...result, tried: [], notTried: [], error: baselines.error }
    const planned = mutantsByExercise.flat()
    const mutants = selectMutants(context, planned).filter(
      ({ solution }) => !baselines?.rejected.has(solution),
    )
    const limits = await findLimits(context, exercises, mutants)
    const { verdicts, error } = await context.grade(
      mutants.map(({ exercise, code }) => ({ exercise, code, limits: limits.get(exercise) })),
    )
    const graded = mutants.flatMap((mutant, index) => {
      const verdict = verdicts[index]
      return verdict === undefined ? [] : [{ ...mutant, verdict }]
    })
    for (const group of groupBy(graded, ({ exercise, id }) => `${exercise} ${id}`).values()) {
      const { exercise, id } = group[0]!
      const count = planned.filter((other) => other.exercise === exercise && other.id === id).length
      for (const finding of judgeMutants(group, group.length === count))
        (finding.code === 'surviving-mutant' ? advice : findings).push(finding)
    }
    for (const { id, verdict } of graded.filter(({ verdict }) => !isRunnable(verdict)))
      result.warnings.push(`The mutant '${id}' could not be run. ${describeRejection(verdict)}`)
    const omitted = planned.length - graded.length
    const notTried = [
      ...(omitted > 0 ? [`Grading omitted ${omitted} of the ${planned.length} mutants.`] : []),
      ...(sample === null ? [] : ['A sample does not confirm that the unchanged solutions pass.']),
      ...(exercises.length < all.length ? ['Warm-ups were not mutated.'] : []),
      ...describeUntestedRaces(verdicts),
      'No mutant had two defects or changed a condition, a number, or a call to a library.',
    ]
    const races = mergeRaceSummaries(graded.map(({ verdict }) => verdict))
    return { ...result, ...races, tried: describeTried(graded), notTried, error }
  },
}

type GradedMutant = Mutant & { readonly verdict: ExerciseVerdict }

/** A mutant that hangs has run, whereas one that does not compile has not. */
const isRunnable = ({ error }: ExerciseVerdict): boolean =>
  error === null || !['syntax', 'import', 'lab'].includes(error.code)

function listMutants(exercise: VerifiedExercise, analyzer: SourceAnalyzer): Mutant[] {
  const { spec, definition, startingFiles } = exercise
  return exercise.solutions.flatMap((solution) => {
    const files = new Set([...spec.editable, ...solution.changedFiles])
    return [...files].flatMap((file) => {
      const startingText = startingFiles[file] ?? ''
      const text = solution.code[file] ?? startingText
      const counts = new Map<string, number>()
      return analyzer.listMutations(file, text, startingText).map((mutation) => {
        const name = `${file} ${mutation.kind} ${mutation.subject}`
        const count = (counts.get(name) ?? 0) + 1
        counts.set(name, count)
        const id = count === 1 ? name : `${name} #${count}`
        const code = { ...solution.code, [file]: mutation.text }
        const isRecordedAsEquivalent = Object.hasOwn(definition.equivalentMutants, id)
        return { id, exercise: spec.id, code, mutation, solution, isRecordedAsEquivalent }
      })
    })
  })
}

function findUnknownRecords({ spec, definition }: VerifiedExercise, mutants: Mutant[]): Finding[] {
  return Object.keys(definition.equivalentMutants)
    .filter((id) => !mutants.some((mutant) => mutant.id === id))
    .map((id) => {
      const message = `equivalentMutants lists '${id}', but no mutant has this ID. Remove the entry.`
      return createExerciseFinding(spec.id, 'unknown-mutant', message)
    })
}

async function gradeSolutions(context: VerificationContext, exercises: VerifiedExercise[]) {
  const requests = exercises.flatMap(({ spec, solutions }) =>
    solutions.map((solution) => ({ exercise: spec.id, solution })),
  )
  const { verdicts, error } = await context.grade(
    requests.map(({ exercise, solution }) => ({ exercise, code: solution.code })),
  )
  const failed = requests.filter((_, index) => verdicts[index]?.solved === false)
  const findings = failed.map(({ exercise, solution }) => {
    const message = `${capitalize(solution.name)} is rejected, so its mutants were not graded.`
    return createExerciseFinding(exercise, 'solution-rejected', message)
  })
  return { rejected: new Set(failed.map(({ solution }) => solution)), findings, error }
}

/** A sample gives each kind of mutation an equal share, and skips the mutants that may survive. */
function selectMutants({ sample }: VerificationContext, mutants: Mutant[]): Mutant[] {
  if (sample === null) return mutants
  const candidates = mutants.filter(({ isRecordedAsEquivalent }) => !isRecordedAsEquivalent)
  const groups = [...groupBy(candidates, ({ mutation }) => mutation.kind).values()]
  return sampleEvenlyFromGroups(groups, sample.size, sample.seed).flat()
}

/** Derives the limits of each exercise from the largest run of its reference solution. */
async function findLimits(
  context: VerificationContext,
  exercises: VerifiedExercise[],
  mutants: Mutant[],
): Promise<Map<string, Partial<RunLimits>>> {
  const limits = new Map<string, Partial<RunLimits>>()
  for (const { spec, solutions } of exercises) {
    if (!mutants.some(({ exercise }) => exercise === spec.id)) continue
    let events = minEventLimit
    for (const { id: scenario, seed } of (spec.system ?? context.description).scenarios) {
      const { variant, knobs = {} } = spec
      const { code } = solutions[0]!
      const count = await context.countEvents({ variant, scenario, seed, knobs, code })
      events = Math.max(events, count * runawayFactor)
    }
    limits.set(spec.id, { events, stillMs: maxStillMs })
  }
  return limits
}

/** Judges the mutants that share an ID. `isComplete` is true if all of them were graded. */
function judgeMutants(group: readonly GradedMutant[], isComplete: boolean): Finding[] {
  const { exercise, id, isRecordedAsEquivalent } = group[0]!
  const survivor = group.find(({ verdict }) => verdict.solved)
  if (survivor === undefined) {
    if (!isRecordedAsEquivalent || !isComplete) return []
    const message = `equivalentMutants lists '${id}', but grading rejects it. Remove the entry.`
    return [createExerciseFinding(exercise, 'rejected-equivalent', message)]
  }
  if (isRecordedAsEquivalent) return []
  const { mutation, solution } = survivor
  const message = `In line ${mutation.line} of ${solution.name}, ${mutation.effect}.`
  const title = `Exercise ${exercise} accepts mutants that equivalentMutants does not list`
  return [{ code: 'surviving-mutant', title, message, exercise, mutant: id }]
}

function describeTried(graded: readonly GradedMutant[]): string[] {
  return mutationKinds.flatMap((kind) => {
    const ofKind = graded.filter(({ mutation }) => mutation.kind === kind)
    if (ofKind.length === 0) return []
    const rejected = ofKind.filter(({ verdict }) => !verdict.solved && isRunnable(verdict)).length
    const equivalent = ofKind.filter((one) => one.verdict.solved && one.isRecordedAsEquivalent)
    const recorded = equivalent.length === 0 ? '' : ` and accepted ${equivalent.length} as recorded`
    return [
      `Of ${pluralize(ofKind.length, `${kind} mutant`)}, grading rejected ${rejected}${recorded}.`,
    ]
  })
}
