/** The four comparisons of figures. Each yields one result for every pair of runs. */

import { listKnobs } from '../../../model/lab/code-changes.ts'
import { replaceKnobAliases } from '../../../model/lab/knob-names.ts'
import { type LabFileMap, resolveVariantFiles } from '../../../model/lab/lab-files.ts'
import type { ExerciseVerdict } from '../../../model/protocol/exercise-types.ts'
import type { LabDescription } from '../../../model/protocol/lab-description.ts'
import type { DrawnView } from '../../../model/protocol/lab-views.ts'
import type { RunSpec } from '../../../model/protocol/run-types.ts'
import { collectDrawnRequests } from '../../../model/protocol/view-values.ts'
import { summarizeFaults } from '../../../model/trace/fault-marks.ts'
import { listViewProblems } from '../content/figure-findings.ts'
import type { VerifiedExercise } from '../exercises/exercise-answers.ts'
import type { GradingRequest, VerificationSubject } from '../verification-part.ts'
import { differVisibly, findFalseChanges } from './compare-views.ts'
import { type DrawnRun, haveSameEvents } from './drawn-run.ts'
import { editFiles, harmlessEdits, inlineKnob } from './harmless-edits.ts'

export type FigureRunSpec = Omit<RunSpec, 'lab'>

export interface FigureRunner {
  run(spec: FigureRunSpec): Promise<DrawnRun>
  grade(request: GradingRequest): Promise<ExerciseVerdict>
  isStopped(): boolean
}

export interface FigureProblem {
  /** The key under which a view can declare an exception. */
  readonly id: string
  /** The titles of the views that can declare it. */
  readonly views: readonly string[]
  readonly message: string
}

/** The problems of one pair of runs, or a sentence that says why they were not compared. */
export type Comparison = readonly FigureProblem[] | string

export interface Baseline {
  readonly spec: FigureRunSpec
  readonly run: DrawnRun
}

type Context = VerificationSubject & FigureRunner

/** A witness often points to the cause, so its effect may take this share of the run to appear. */
const aftermathShare = 0.1

const nameRun = ({ scenario, variant }: FigureRunSpec) => `${scenario}/${variant}`
const listDrawn = ({ views }: DrawnRun) =>
  views.filter((view): view is DrawnView => view.kind !== 'problem')
const listTitles = ({ views }: DrawnRun) => views.map(({ title }) => title)

function compareAlike(
  baseline: Baseline,
  edited: DrawnRun,
  id: string,
  effect: string,
): FigureProblem[] {
  return listDrawn(baseline.run).flatMap((view) => {
    const after = edited.views.find(({ title }) => title === view.title)!
    return findFalseChanges(view, after).map(({ property, text }) => ({
      id: `${id} in ${property}`,
      views: listTitles(edited),
      message: `After ${effect}, ${nameRun(baseline.spec)} behaves as before, but "${view.title}" ${text}.`,
    }))
  })
}

export async function* compareHarmlessEdits(
  context: Context,
  baseline: Baseline,
): AsyncGenerator<Comparison> {
  const files = resolveVariantFiles(context.lab.files, baseline.spec.variant)!
  for (const { id, effect, apply } of harmlessEdits) {
    const code = editFiles(files, apply)
    if (Object.keys(code).length === 0) continue
    const edited = await context.run({ ...baseline.spec, code })
    const [before, after] = [baseline.run, edited].map(({ failures }) => JSON.stringify(failures))
    yield haveSameEvents(baseline.run, edited) && before === after
      ? compareAlike(baseline, edited, id, effect)
      : `In ${nameRun(baseline.spec)}, ${effect} changes the events or the checks.`
  }
}

/** Writes a parameter's value into the code and then changes the parameter, which has no effect. */
export async function* compareUnusedParameters(
  context: Context,
  baseline: Baseline,
): AsyncGenerator<Comparison> {
  const { lab, description } = context
  const { spec, run } = baseline
  const files = resolveVariantFiles(lab.files, spec.variant)!
  const withIds = replaceKnobAliases(description.knobs, files)
  const read = listKnobs(Object.values(withIds).join('\n'))
  // To save runs, a parameter is tested only if the code of the views contains its name.
  const words = new Set(
    (lab.files['views.ts'] ?? lab.files['lab.ts']!)
      .replace(/\bknob: '\w+'|\/\/.*|\/\*.*/g, '')
      .split(/\W+/),
  )
  for (const knob of description.knobs.filter(({ id }) => read.includes(id) && words.has(id))) {
    const { id } = knob
    const value = run.knobs[id]!
    const other = chooseOtherValue(knob, value)
    if (other === undefined) continue
    const code = editFiles(withIds, (text) => inlineKnob(text, id, value))
    const edited = await context.run({ ...spec, code, knobs: { ...spec.knobs, [id]: other } })
    const effect = `replacing knob('${id}') with ${value} and setting the parameter to ${other}`
    yield haveSameEvents(run, edited)
      ? compareAlike(baseline, edited, `parameter ${id}`, effect)
      : `The parameter ${id} also affects ${nameRun(spec)} from outside the services.`
  }
}

function chooseOtherValue(
  { min, max, options }: LabDescription['knobs'][number],
  value: number | string,
) {
  if (typeof value === 'string') return options?.find((option) => option !== value)
  return [Math.min(max ?? Infinity, 2 * value || 1), min ?? 0].find((other) => other !== value)
}

/** Lists the views of a run that differ from those of another run. */
function listChangedViews(
  run: DrawnRun,
  other: DrawnRun,
  untilMs: number,
  scope: 'whole' | 'mechanism',
) {
  return listDrawn(run).filter((view) => {
    const counterpart = listDrawn(other).find(({ title }) => title === view.title)
    return (
      !counterpart ||
      differVisibly({ view, run }, { view: counterpart, run: other }, untilMs, scope)
    )
  })
}

export async function compareSuggestedEdit(
  context: Context,
  { spec, run }: Baseline,
  code: LabFileMap,
): Promise<Comparison> {
  const edited = await context.run({ ...spec, code })
  const messages = edited.views.flatMap(listViewProblems)
  if (listChangedViews(edited, run, run.timesMs.at(-1)!, 'mechanism').length === 0)
    messages.push('no figure draws a different mechanism.')
  return messages.map((text) => ({
    id: 'suggested edit',
    views: listTitles(run),
    message: `After the lesson's suggested edit to ${nameRun(spec)}, ${text}`,
  }))
}

export async function compareStartingCode(
  context: Context,
  exercise: VerifiedExercise,
): Promise<Comparison> {
  const { id } = exercise.spec
  const failure = await findFailure(context, exercise)
  if (failure === null) return `The starting code of ${id} fails no check in a run that has a view.`
  const { spec, run, event } = failure
  const solution = await context.run({ ...spec, code: exercise.solutions[0]!.code })
  const request = run.requests[event] ?? 0
  // A witness can point to the start of the request whose outcome is wrong.
  const untilMs =
    run.timesMs[request > 0 ? run.requests.lastIndexOf(request) : event] ?? run.timesMs.at(-1)!
  const isEventual = run.failures.some((it) => it.event === event && it.isEventual)
  const graceMs = (isEventual ? 1 : aftermathShare) * run.timesMs.at(-1)!
  const changed = listChangedViews(run, solution, untilMs + graceMs, 'whole')
  const hasRequest = ({ data }: DrawnView) =>
    request === 0 || collectDrawnRequests(data, (row) => run.requests[row] ?? 0).has(request)
  if (changed.some(hasRequest)) return []
  const text =
    changed.length === 0
      ? 'every figure equals that of the solution'
      : 'no figure that differs from that of the solution contains the failing request'
  const message = `When the starting code of ${id} fails in ${spec.scenario} at ${Math.round(untilMs)} ms, ${text}.`
  return [{ id: `exercise ${id}`, views: listTitles(run), message }]
}

/** Most starting code fails in the exercise's own run, so grading is rarely needed. */
async function findFailure(
  context: Context,
  { spec: exercise, start: { code } }: VerifiedExercise,
) {
  const { id, scenario, variant, knobs = {} } = exercise
  const seed = exercise.seed ?? context.description.scenarios.find((it) => it.id === scenario)!.seed
  let spec: FigureRunSpec = { exercise: id, variant, scenario, seed, knobs, code }
  let run = await context.run(spec)
  let event = run.failures[0]?.event
  if (event === undefined) {
    const { failed } = await context.grade({ exercise: id, code })
    if (failed === null) return null
    const { scenario, seed, knobs, faults, withoutScenarioFaults } = failed
    spec = { ...spec, scenario, seed, knobs, faults, withoutScenarioFaults }
    run = await context.run(spec)
    event = failed.event
  }
  return run.views.length > 0 ? { spec, run, event } : null
}

/** Crashes one instance of each service in turn, while the clients send requests. */
export async function compareCrashes(
  context: Context,
  { spec, run }: Baseline,
): Promise<Comparison> {
  const fromMs = run.timesMs[run.requests.findIndex(Boolean)]
  if (fromMs === undefined)
    return `Nothing was crashed in ${nameRun(spec)}, because it has no requests.`
  const turnMs =
    Math.ceil(
      (run.timesMs[run.requests.findLastIndex(Boolean)]! - fromMs) / (run.instances.length + 1),
    ) || 1
  const faults = run.instances.map((target, i) => ({
    kind: 'crash' as const,
    target,
    when: { atMs: Math.ceil(fromMs + (i + 0.5) * turnMs) },
    restartAfterMs: Math.ceil(turnMs / 2),
  }))
  const crashed = await context.run({ ...spec, faults, withoutScenarioFaults: true })
  if (crashed.views.length === 0)
    return `The services of ${nameRun(spec)} could not be crashed in turn.`
  const messages = crashed.views.flatMap(listViewProblems).map((text) => `the view ${text}`)
  for (const { kind, target, from, to } of crashed.marks.faults) {
    if (kind !== 'crash' || !run.instances.includes(target)) continue
    if (!summarizeFaults(crashed.marks, from).named.some((fault) => fault.target === target))
      messages.push(`the figure does not name the crash of ${target}.`)
    const counted = new Set(crashed.marks.failures.map(({ endEvent }) => endEvent))
    if (crashed.refusals.some((event) => from < event && event < to && !counted.has(event)))
      messages.push(`the figure omits requests that were refused while ${target} was down.`)
  }
  if (crashed.marks.faults.length === 0) messages.push('the figure shows no fault.')
  return messages.map((text) => ({
    id: 'crashes',
    views: listTitles(run),
    message: `If each service of ${nameRun(spec)} crashes in turn, ${text}`,
  }))
}
