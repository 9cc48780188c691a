/** Validates the exports of a lab's files and describes the lab for the catalogue. */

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

/** The validated exports of `lab.ts`, `checks.ts`, and `exercises.ts`. */
export interface Definition {
  readonly id: string
  readonly spec: LabSpec
  readonly checks: readonly Check[]
  /** The claims about several runs, which `checks.ts` exports together with the checks. */
  readonly comparisons: readonly NamedComparison[]
  readonly exercises: readonly Exercise[]
  /**
   * Whether a check might read metrics. Runs that are not displayed collect metrics only if it is
   * true.
   */
  readonly asksMetrics: boolean
}

/** An error in a lab's definition. `file` is the file that contains the error. */
export class LabError extends Error {
  readonly file: string
  constructor(file: string, message: string) {
    super(message)
    this.name = 'LabError'
    this.file = file
  }
}

const allowedKeys = {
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

/**
 * The maximum number of connections per instance. More would compete for few CPUs, and the server
 * allows 400 in total.
 */
const maxSessions = 50

function rejectUnknownKeys(
  file: string,
  subject: string,
  keys: readonly string[],
  value: object,
): void {
  for (const key of Object.keys(value)) {
    if (keys.includes(key)) continue
    throw new LabError(
      file,
      `${subject} has an unknown key '${key}' (known are: ${keys.join(', ')})`,
    )
  }
}

/** Any mention of `metric` counts, because a check can pass the function on as a value. */
const metricUsePattern = /\bmetric\b/
const asksMetrics = (checks: readonly Check[], code: string): boolean =>
  metricUsePattern.test(code) || checks.some(({ sql = '' }) => /\bmetrics\b/i.test(sql))

/**
 * Validates and combines the exports of a lab's files. Throws a {@link LabError} if they are
 * invalid. `code` is the compiled code of the files that contain checks.
 */
export function define(id: string, exports: Record<string, unknown>, code = ''): Definition {
  const spec = exports['lab.ts'] as LabSpec | undefined
  const file = `${id}/lab.ts`
  if (spec === null || typeof spec !== 'object') {
    throw new LabError(file, 'lab.ts must export default lab({ services, scenarios, … })')
  }
  rejectUnknownKeys(file, 'The lab', allowedKeys.lab, spec)
  if (Object.keys(spec.services ?? {}).length === 0) {
    throw new LabError(file, 'The lab declares no services')
  }
  for (const [name, service] of Object.entries(spec.services)) {
    rejectUnknownKeys(file, `Service '${name}'`, allowedKeys.service, service)
    validateStartMs(file, name, service)
  }
  for (const [name, topic] of Object.entries(spec.topics ?? {})) {
    rejectUnknownKeys(file, `Topic '${name}'`, allowedKeys.topic, topic)
  }
  const { sessions = 1, pageMs = 0 } = spec.database ?? {}
  if (!Number.isSafeInteger(sessions) || sessions < 1 || sessions > maxSessions) {
    const problem = `database.sessions must be a whole number from 1 to ${maxSessions}, not ${sessions}`
    throw new LabError(file, problem)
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
    rejectUnknownKeys(file, `Scenario '${name}'`, allowedKeys.scenario, scenario)
    if (typeof scenario.endMs !== 'function') validateEndMs(file, name, scenario.endMs)
    const { seed = 1 } = scenario
    if (!Number.isSafeInteger(seed) || seed < 0) {
      throw new LabError(file, `Scenario '${name}' needs a whole number as its seed, not ${seed}`)
    }
    for (const knob of Object.keys(scenario.knobs ?? {})) {
      if (spec.knobs?.[knob] !== undefined) continue
      throw new LabError(file, `Scenario '${name}' sets '${knob}', which is no knob of the lab`)
    }
  }
  const { checks, comparisons } = parseChecks(id, exports, Object.keys(spec.scenarios))
  for (const comparison of comparisons) {
    const problem = wrongRuns(spec, comparison)
    if (problem !== '') throw new LabError(`${id}/checks.ts`, problem)
  }
  const exercises = parseExercises(id, exports, spec, checks)
  const all = [...checks, ...exercises.map(({ check }) => check)]
  return { id, spec, checks, comparisons, exercises, asksMetrics: asksMetrics(all, code) }
}

/** Rejects `startMs` for a service with per-instance databases, because it cannot scale out. */
function validateStartMs(file: string, name: string, { database, startMs }: ServiceSpec): void {
  if (typeof database !== 'object' || startMs === undefined) return
  const why = 'has a database for each instance, so the platform starts no more: leave out startMs'
  throw new LabError(file, `Service '${name}' ${why}`)
}

function validateEndMs(file: string, scenario: string, endMs: number): number {
  if (endMs > 0 && Number.isFinite(endMs)) return endMs
  throw new LabError(file, `Scenario '${scenario}' needs endMs above 0`)
}

/**
 * Returns the end time of a scenario in virtual milliseconds. Calls `knobs` only if the end time
 * depends on them.
 */
export function endOf(
  { id, spec }: Definition,
  name: string,
  knobs: () => Readonly<Record<string, number | string>>,
): number {
  const { endMs } = spec.scenarios[name]!
  return typeof endMs === 'function' ? validateEndMs(`${id}/lab.ts`, name, endMs(knobs())) : endMs
}

function parseChecks(
  id: string,
  exports: Record<string, unknown>,
  scenarios: readonly string[],
): Pick<Definition, 'checks' | 'comparisons'> {
  const all = exports['checks.ts']
  const isComparison = (entry: Check | NamedComparison) => entry?.kind === 'compare'
  const comparisons = Array.isArray(all) ? all.filter(isComparison) : []
  const checks = Array.isArray(all) ? all.filter((entry) => !isComparison(entry)) : [null]
  if (checks.every((check) => typeof check?.test === 'function')) {
    const names = new Set<string>()
    for (const { name, scenarios: checkScenarios = [] } of [...checks, ...comparisons] as Check[]) {
      for (const scenario of checkScenarios) {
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

function parseExercises(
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
  const reject = (exercise: Exercise, problem: string) => {
    throw new LabError(file, `The exercise '${exercise.id}' ${problem}`)
  }
  for (const exercise of exercises as Exercise[]) {
    const { trials = [], suspends = [] } = exercise
    for (const { scenario, knobs = {} } of [exercise, ...trials]) {
      if (scenario !== undefined && spec.scenarios[scenario] === undefined) {
        reject(exercise, `is tried in '${scenario}', which is no scenario`)
      }
      for (const knob of Object.keys(knobs)) {
        if (spec.knobs?.[knob] === undefined) reject(exercise, `sets '${knob}', which is no knob`)
      }
    }
    for (const name of suspends) {
      if (checks.some((check) => check.name === name)) continue
      reject(exercise, `suspends '${name}', which is no check of the lab`)
    }
  }
  return exercises
}

/** Returns the named scenario, or throws a {@link LabError}. */
export function scenarioOf({ id, spec }: Definition, name: string): ScenarioSpec {
  const scenario = spec.scenarios[name]
  if (scenario !== undefined) return scenario
  const names = Object.keys(spec.scenarios).join(', ')
  throw new LabError(`${id}/lab.ts`, `There is no scenario '${name}' (there are: ${names})`)
}

/**
 * Resolves a run's parameters. User values override scenario values, which override the defaults.
 */
export function knobsOf(
  { id, spec }: Definition,
  scenario: ScenarioSpec,
  overrides: Readonly<Record<string, number | string>>,
): Record<string, number | string> {
  const knobs: Record<string, number | string> = {}
  for (const [name, knob] of Object.entries(spec.knobs ?? {})) knobs[name] = knob.default
  for (const [name, value] of [
    ...Object.entries(scenario.knobs ?? {}),
    ...Object.entries(overrides),
  ]) {
    const knob = spec.knobs?.[name]
    if (knob === undefined) {
      const names = Object.keys(knobs).join(', ') || 'none'
      throw new LabError(`${id}/lab.ts`, `There is no knob '${name}' (there are: ${names})`)
    }
    const problem = validateKnobValue(name, knob, value)
    if (problem !== '') throw new LabError(`${id}/lab.ts`, problem)
    knobs[name] = value
  }
  return knobs
}

function validateKnobValue(name: string, knob: Knob, value: number | string): string {
  if ('options' in knob) {
    if (knob.options.includes(String(value))) return ''
    return `Knob '${name}' cannot be '${value}' (it can be: ${knob.options.join(', ')})`
  }
  if (typeof value === 'number' && value >= knob.min && value <= knob.max) return ''
  return `Knob '${name}' must be between ${knob.min} and ${knob.max} ${knob.unit}, not ${value}`
}

/** Returns a scenario's faults for its default parameters, or none if computing them throws. */
function getDefaultFaults(definition: Definition, scenario: ScenarioSpec): readonly Fault[] {
  const { faults = [] } = scenario
  try {
    return typeof faults === 'function' ? faults(knobsOf(definition, scenario, {})) : faults
  } catch {
    // The error is reported when the scenario runs.
    return []
  }
}

/** Creates the description of a lab that the catalogue displays. */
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
      faults: getDefaultFaults(definition, scenario),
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
