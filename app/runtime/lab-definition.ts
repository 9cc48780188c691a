/** A lab as its files define it: evaluated, checked for sense, described for a catalogue. */

import type { LabDescription } from '../protocol/lab-description.ts'
import type {
  Check,
  Exercise,
  Fault,
  Knob,
  LabSpec,
  NamedComparison,
  ScenarioSpec,
  ServiceSpec,
} from '../sdk/orrery.d.ts'
import { wrongRuns } from './checks/evaluate-comparison.ts'

/** What `lab.ts`, `checks.ts` and `exercises.ts` export. */
export interface Definition {
  readonly id: string
  readonly spec: LabSpec
  readonly checks: readonly Check[]
  /** Claims over several runs, which stand among the checks. */
  readonly comparisons: readonly NamedComparison[]
  readonly exercises: readonly Exercise[]
  /** A check may ask what was measured: only then do runs that nobody looks at measure anything. */
  readonly asksMetrics: boolean
}

/** A mistake in a lab's own files; `file` is which. */
export class LabError extends Error {
  readonly file: string
  constructor(file: string, message: string) {
    super(message)
    this.name = 'LabError'
    this.file = file
  }
}

const known = {
  lab: ['services', 'topics', 'links', 'knobs', 'scenarios', 'database', 'charts'],
  scenario: [
    'title',
    'about',
    'endMs',
    'load',
    'faults',
    'knobs',
    'variant',
    'seed',
    'crashPoints',
  ],
  service: ['replicas', 'database', 'restartAfterMs', 'startMs', 'places', 'cores'],
  topic: ['partitions', 'retentionMs'],
}

/** Connections of an instance: more would share few processors, and the server has 400 in all. */
const mostSessions = 50

function refuseUnknown(file: string, what: string, keys: readonly string[], value: object): void {
  for (const key of Object.keys(value)) {
    if (keys.includes(key)) continue
    throw new LabError(file, `${what} has an unknown key '${key}' (known are: ${keys.join(', ')})`)
  }
}

/** Any mention of `metric` counts, because a check can pass the function on as a value. */
const measuring = /\bmetric\b/
const asksMetrics = (checks: readonly Check[], code: string): boolean =>
  measuring.test(code) || checks.some(({ sql = '' }) => /\bmetrics\b/i.test(sql))

/**
 * Puts the exports together. Throws a {@link LabError} that says what is wrong where. `code` is
 * that of the files with checks.
 */
export function define(id: string, exports: Record<string, unknown>, code = ''): Definition {
  const spec = exports['lab.ts'] as LabSpec | undefined
  const file = `${id}/lab.ts`
  if (spec === null || typeof spec !== 'object') {
    throw new LabError(file, 'lab.ts must export default lab({ services, scenarios, … })')
  }
  refuseUnknown(file, 'The lab', known.lab, spec)
  if (Object.keys(spec.services ?? {}).length === 0) {
    throw new LabError(file, 'The lab declares no services')
  }
  for (const [name, service] of Object.entries(spec.services)) {
    refuseUnknown(file, `Service '${name}'`, known.service, service)
    checkStart(file, name, service)
  }
  for (const [name, topic] of Object.entries(spec.topics ?? {})) {
    refuseUnknown(file, `Topic '${name}'`, known.topic, topic)
  }
  const { sessions = 1, pageMs = 0 } = spec.database ?? {}
  if (!Number.isSafeInteger(sessions) || sessions < 1 || sessions > mostSessions) {
    const wrong = `database.sessions must be a whole number from 1 to ${mostSessions}, not ${sessions}`
    throw new LabError(file, wrong)
  }
  if (!(pageMs >= 0 && pageMs < Number.POSITIVE_INFINITY)) {
    throw new LabError(file, `database.pageMs must be a number from 0, not ${pageMs}`)
  }
  if (pageMs > 0 && spec.database?.sessions !== undefined) {
    const why = 'database.pageMs counts the pages of the built-in Postgres, not those of a server'
    throw new LabError(file, `${why}: leave out sessions, or pageMs`)
  }
  for (const { title, windowMs } of spec.charts ?? []) {
    if (windowMs === undefined || (windowMs > 0 && windowMs < Number.POSITIVE_INFINITY)) continue
    throw new LabError(file, `The chart '${title}' needs a windowMs above 0, not ${windowMs}`)
  }
  if (Object.keys(spec.scenarios ?? {}).length === 0) {
    throw new LabError(file, 'The lab declares no scenarios')
  }
  for (const [name, scenario] of Object.entries(spec.scenarios)) {
    refuseUnknown(file, `Scenario '${name}'`, known.scenario, scenario)
    if (typeof scenario.endMs !== 'function') checkedEnd(file, name, scenario.endMs)
    const { seed = 1 } = scenario
    if (!Number.isSafeInteger(seed) || seed < 0) {
      throw new LabError(file, `Scenario '${name}' needs a whole number as its seed, not ${seed}`)
    }
    for (const knob of Object.keys(scenario.knobs ?? {})) {
      if (spec.knobs?.[knob] !== undefined) continue
      throw new LabError(file, `Scenario '${name}' sets '${knob}', which is no knob of the lab`)
    }
  }
  const { checks, comparisons } = checksOf(id, exports, Object.keys(spec.scenarios))
  for (const comparison of comparisons) {
    const wrong = wrongRuns(spec, comparison)
    if (wrong !== '') throw new LabError(`${id}/checks.ts`, wrong)
  }
  const exercises = exercisesOf(id, exports, spec, checks)
  const all = [...checks, ...exercises.map(({ check }) => check)]
  return { id, spec, checks, comparisons, exercises, asksMetrics: asksMetrics(all, code) }
}

/** No other instance can be started where each has a disk of its own. */
function checkStart(file: string, name: string, { database, startMs }: ServiceSpec): void {
  if (typeof database !== 'object' || startMs === undefined) return
  const why = 'has a database for each instance, so the platform starts no more: leave out startMs'
  throw new LabError(file, `Service '${name}' ${why}`)
}

function checkedEnd(file: string, scenario: string, endMs: number): number {
  if (endMs > 0 && Number.isFinite(endMs)) return endMs
  throw new LabError(file, `Scenario '${scenario}' needs endMs above 0`)
}

/** When a run of a scenario is over, virtual ms; `knobs` are asked for where that depends. */
export function endOf(
  { id, spec }: Definition,
  name: string,
  knobs: () => Readonly<Record<string, number | string>>,
): number {
  const { endMs } = spec.scenarios[name]!
  return typeof endMs === 'function' ? checkedEnd(`${id}/lab.ts`, name, endMs(knobs())) : endMs
}

function checksOf(
  id: string,
  exports: Record<string, unknown>,
  scenarios: readonly string[],
): Pick<Definition, 'checks' | 'comparisons'> {
  const all = exports['checks.ts']
  const isComparison = (one: Check | NamedComparison) => one?.kind === 'compare'
  const comparisons = Array.isArray(all) ? all.filter(isComparison) : []
  const checks = Array.isArray(all) ? all.filter((one) => !isComparison(one)) : [null]
  if (checks.every((check) => typeof check?.test === 'function')) {
    const names = new Set<string>()
    for (const { name, scenarios: asked = [] } of [...checks, ...comparisons] as Check[]) {
      for (const scenario of asked) {
        if (scenarios.includes(scenario)) continue
        const message = `The check '${name}' is asked of '${scenario}', which is no scenario`
        throw new LabError(`${id}/checks.ts`, message)
      }
      if (names.has(name)) throw new LabError(`${id}/checks.ts`, `Two checks are named '${name}'`)
      names.add(name)
    }
    return { checks, comparisons }
  }
  throw new LabError(`${id}/checks.ts`, 'checks.ts must export default [always(…), …]')
}

function exercisesOf(
  id: string,
  exports: Record<string, unknown>,
  spec: LabSpec,
  checks: readonly Check[],
): readonly Exercise[] {
  const file = `${id}/exercises.ts`
  const exercises = exports['exercises.ts'] ?? []
  if (!Array.isArray(exercises)) {
    throw new LabError(file, 'exercises.ts must export default [exercise({…}), …]')
  }
  const refuse = (exercise: Exercise, wrong: string) => {
    throw new LabError(file, `The exercise '${exercise.id}' ${wrong}`)
  }
  for (const exercise of exercises as Exercise[]) {
    const { trials = [], suspends = [] } = exercise
    for (const { scenario, knobs = {} } of [exercise, ...trials]) {
      if (scenario !== undefined && spec.scenarios[scenario] === undefined) {
        refuse(exercise, `is tried in '${scenario}', which is no scenario`)
      }
      for (const knob of Object.keys(knobs)) {
        if (spec.knobs?.[knob] === undefined) refuse(exercise, `sets '${knob}', which is no knob`)
      }
    }
    for (const name of suspends) {
      if (checks.some((check) => check.name === name)) continue
      refuse(exercise, `suspends '${name}', which is no check of the lab`)
    }
  }
  return exercises
}

/** The scenario of this name. */
export function scenarioOf({ id, spec }: Definition, name: string): ScenarioSpec {
  const scenario = spec.scenarios[name]
  if (scenario !== undefined) return scenario
  const names = Object.keys(spec.scenarios).join(', ')
  throw new LabError(`${id}/lab.ts`, `There is no scenario '${name}' (there are: ${names})`)
}

/** The run's knobs: the lab's defaults, over them the scenario's, over them the reader's. */
export function knobsOf(
  { id, spec }: Definition,
  scenario: ScenarioSpec,
  given: Readonly<Record<string, number | string>>,
): Record<string, number | string> {
  const knobs: Record<string, number | string> = {}
  for (const [name, knob] of Object.entries(spec.knobs ?? {})) knobs[name] = knob.default
  for (const [name, value] of [...Object.entries(scenario.knobs ?? {}), ...Object.entries(given)]) {
    const knob = spec.knobs?.[name]
    if (knob === undefined) {
      const names = Object.keys(knobs).join(', ') || 'none'
      throw new LabError(`${id}/lab.ts`, `There is no knob '${name}' (there are: ${names})`)
    }
    const wrong = wrongValue(name, knob, value)
    if (wrong !== '') throw new LabError(`${id}/lab.ts`, wrong)
    knobs[name] = value
  }
  return knobs
}

function wrongValue(name: string, knob: Knob, value: number | string): string {
  if ('options' in knob) {
    if (knob.options.includes(String(value))) return ''
    return `Knob '${name}' cannot be '${value}' (it can be: ${knob.options.join(', ')})`
  }
  if (typeof value === 'number' && value >= knob.min && value <= knob.max) return ''
  return `Knob '${name}' must be between ${knob.min} and ${knob.max} ${knob.unit}, not ${value}`
}

/** A scenario's faults while no knob is turned; none where they cannot be told without a run. */
function usualFaults(definition: Definition, scenario: ScenarioSpec): readonly Fault[] {
  const { faults = [] } = scenario
  try {
    return typeof faults === 'function' ? faults(knobsOf(definition, scenario, {})) : faults
  } catch {
    // The run itself says what is wrong.
    return []
  }
}

/** What a catalogue shows of it. */
export function describe(definition: Definition, variants: readonly string[]): LabDescription {
  const { id, spec, checks, comparisons, exercises } = definition
  return {
    id,
    variants,
    services: Object.keys(spec.services),
    scenarios: Object.entries(spec.scenarios).map(([name, scenario]) => ({
      id: name,
      title: scenario.title,
      about: scenario.about,
      variant: scenario.variant ?? 'pattern',
      seed: scenario.seed ?? 1,
      endMs: endOf(definition, name, () => knobsOf(definition, scenario, {})),
      knobs: scenario.knobs ?? {},
      faults: usualFaults(definition, scenario),
    })),
    knobs: Object.entries(spec.knobs ?? {}).map(([name, knob]) => ({
      id: name,
      about: knob.about,
      unit: 'options' in knob ? '' : knob.unit,
      min: 'options' in knob ? null : knob.min,
      max: 'options' in knob ? null : knob.max,
      step: 'options' in knob ? null : (knob.step ?? null),
      options: 'options' in knob ? knob.options : null,
      default: knob.default,
    })),
    checks: checks.map(({ name, kind }) => ({ name, kind })),
    comparisons: comparisons.map(({ name, runs }) => ({ name, runs: Object.keys(runs) })),
    charts: spec.charts ?? [],
    exercises: exercises.map((exercise) => ({
      id: exercise.id,
      title: exercise.title,
      task: exercise.task,
      hint: exercise.hint ?? '',
      scenario: exercise.scenario,
      variant: exercise.variant ?? 'pattern',
      ...(exercise.knobs === undefined ? {} : { knobs: exercise.knobs }),
      ...(exercise.seed === undefined ? {} : { seed: exercise.seed }),
    })),
  }
}
