/** Validates the exports of a lab's files and describes the lab for the catalogue. */

import {
  describeCheckIdentity,
  findCheckByReference,
  validateCheckIdentities,
} from '../../model/lab/check-ids.ts'
import { findKnobAliasProblem, listKnobNames } from '../../model/lab/knob-names.ts'
import { splitFaultList } from '../../model/protocol/input-settings.ts'
import type { LabDescription } from '../../model/protocol/lab-description.ts'
import type {
  Check,
  Exercise,
  Fault,
  Knob,
  LabSpec,
  NamedComparison,
  RequestRules,
  ScenarioSpec,
  ServiceSpec,
  ViewSpec,
} from '../../model/sdk/orrery.d.ts'
import { validateComparisonRuns } from '../judging/checks/evaluate-comparison.ts'
import { describeExercise } from '../judging/exercise/describe-exercise.ts'
import { findExerciseFieldProblem } from '../judging/exercise/validate-exercise.ts'
import { findTaskProblem } from '../judging/exercise/validate-task.ts'
import { describeView, validateViews } from '../judging/views/validate-views.ts'
import { findCpuCostProblem } from './cpu-costs.ts'
import { findDatabaseOptionProblem } from './database-options.ts'
import { migrateToldRequirements } from './migrate-told-requirements.ts'
import { findProcessOptionProblem } from './process-options.ts'
import { resolveScenarioFaults } from './scenario-lists.ts'
import { findLoadScaleProblem } from './validate-load-scale.ts'
import { findMeteringProblem } from './validate-metering.ts'
import { validateUntoleratedFaults } from './validate-untolerated-faults.ts'

/** The validated exports of `lab.ts`, `checks.ts`, and `exercises.ts`. */
export interface LabDefinition {
  readonly id: string
  readonly spec: LabSpec
  readonly checks: readonly Check[]
  /** The claims about several runs, which `checks.ts` exports together with the checks. */
  readonly comparisons: readonly NamedComparison[]
  readonly exercises: readonly Exercise[]
  /** The views of `views.ts`, if it was evaluated, and then the other views of `lab.ts`. */
  readonly views: readonly ViewSpec[]
  /**
   * Whether a check might read metrics. Runs that are not displayed collect metrics only if it is
   * true.
   */
  readonly mayReadMetrics: boolean
  /** Undefined if `checks.ts` declares nothing about the user's inputs. */
  readonly requestRules?: RequestRules | undefined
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
  lab: [
    'services',
    'topics',
    'links',
    'knobs',
    'scenarios',
    'database',
    'loadScale',
    'maxHoldMs',
    'charts',
    'views',
    'untoleratedFaults',
    'broker',
    'stepOver',
    'env',
  ],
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
  service: [
    'replicas',
    'database',
    'restartAfterMs',
    'startMs',
    'places',
    'cores',
    'routes',
    'cpuMs',
    'meter',
    'component',
    'env',
    'args',
  ],
  topic: ['partitions', 'retentionMs'],
}

function validateRoutes(file: string, service: string, routes: unknown): void {
  const isRoute = (route: unknown) => typeof route === 'string' && /^\/[^\s?#]*$/.test(route)
  if (Array.isArray(routes) && routes.every(isRoute)) return
  const expected = "an array of paths without a method, such as ['/users/:name', '/files/*']"
  throw new LabError(file, `The routes of service '${service}' must be ${expected}.`)
}

function validateStepOver(file: string, modules: unknown): void {
  const isModule = (name: unknown) => typeof name === 'string' && /^[a-z].*\/.+\.ts$/.test(name)
  if (Array.isArray(modules) && modules.every(isModule)) return
  throw new LabError(file, "stepOver must be an array of modules, such as ['lib/outbox.ts'].")
}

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
      `${subject} has an unknown key '${key}'. Valid keys: ${keys.join(', ')}.`,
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
export function createLabDefinition(
  id: string,
  exports: Record<string, unknown>,
  code = '',
): LabDefinition {
  const spec = exports['lab.ts'] as LabSpec | undefined
  const file = `${id}/lab.ts`
  if (spec === null || typeof spec !== 'object') {
    throw new LabError(
      file,
      'The default export of lab.ts must be lab({ services, scenarios, … }).',
    )
  }
  rejectUnknownKeys(file, 'The lab', allowedKeys.lab, spec)
  if (Object.keys(spec.services ?? {}).length === 0) {
    throw new LabError(
      file,
      'The lab declares no services. Add at least one, as in services: { api: {} }.',
    )
  }
  for (const [name, service] of Object.entries(spec.services)) {
    // Stored labs have this key, because the templates of earlier releases set it.
    const { crashOnUnhandledError = true, ...options } = service
    if (crashOnUnhandledError !== true) {
      throw new LabError(
        file,
        `Service '${name}' cannot turn off crashOnUnhandledError, because an unhandled error always ends the instance. Remove the option, and catch the error.`,
      )
    }
    rejectUnknownKeys(file, `Service '${name}'`, allowedKeys.service, options)
    validateStartMs(file, name, service)
    validateRoutes(file, name, service.routes ?? [])
    const problem =
      findCpuCostProblem(name, service) ?? findProcessOptionProblem(`service '${name}'`, service)
    if (problem !== null) throw new LabError(file, problem)
  }
  for (const [name, topic] of Object.entries(spec.topics ?? {})) {
    rejectUnknownKeys(file, `Topic '${name}'`, allowedKeys.topic, topic)
  }
  const envProblem = findProcessOptionProblem('the lab', spec)
  if (envProblem !== null) throw new LabError(file, envProblem)
  validateStepOver(file, spec.stepOver ?? [])
  const databaseProblem = findDatabaseOptionProblem(spec)
  if (databaseProblem !== null) throw new LabError(file, databaseProblem)
  for (const { title, windowMs } of spec.charts ?? []) {
    if (windowMs === undefined || (windowMs > 0 && windowMs < Number.POSITIVE_INFINITY)) continue
    throw new LabError(
      file,
      `The windowMs of chart '${title}' must be a finite number greater than 0, but is ${windowMs}.`,
    )
  }
  const meteringProblem = findMeteringProblem(spec)
  if (meteringProblem !== null) throw new LabError(file, meteringProblem)
  const aliasProblem = findKnobAliasProblem(listKnobNames(spec))
  if (aliasProblem !== null) throw new LabError(file, aliasProblem)
  const scaleProblem = findLoadScaleProblem(spec)
  if (scaleProblem !== null) throw new LabError(file, scaleProblem)
  const { maxHoldMs = 0 } = spec
  if (!(Number.isFinite(maxHoldMs) && maxHoldMs >= 0))
    throw new LabError(file, 'maxHoldMs must be a number that is not negative.')
  const declarationProblem = validateUntoleratedFaults(spec.untoleratedFaults ?? [])
  if (declarationProblem !== '') throw new LabError(file, declarationProblem)
  for (const [name, knob] of Object.entries(spec.knobs ?? {})) {
    if (!('verifiedMax' in knob) || knob.verifiedMax === undefined) continue
    if (knob.verifiedMax > knob.min && knob.verifiedMax <= knob.max) continue
    throw new LabError(
      file,
      `The verifiedMax of parameter '${name}' must be above ${knob.min} and at most ${knob.max}, but is ${knob.verifiedMax}.`,
    )
  }
  if (Object.keys(spec.scenarios ?? {}).length === 0) {
    throw new LabError(file, 'The lab declares no scenarios. Add at least one scenario.')
  }
  for (const [name, scenario] of Object.entries(spec.scenarios)) {
    rejectUnknownKeys(file, `Scenario '${name}'`, allowedKeys.scenario, scenario)
    if (typeof scenario.endMs !== 'function') validateEndMs(file, name, scenario.endMs)
    const { seed = 1 } = scenario
    if (!Number.isSafeInteger(seed) || seed < 0) {
      throw new LabError(
        file,
        `The seed of scenario '${name}' must be a non-negative integer, but is ${seed}.`,
      )
    }
    for (const knob of Object.keys(scenario.knobs ?? {})) {
      if (spec.knobs?.[knob] !== undefined) continue
      throw new LabError(
        file,
        `Scenario '${name}' sets the unknown parameter '${knob}'. Correct the name, or declare it, as in knobs: { ${knob}: { about: 'Description', unit: 'ms', min: 0, max: 100, default: 10 } }.`,
      )
    }
  }
  const views = parseViews(id, exports, spec)
  const { checks, comparisons } = parseChecks(id, exports, Object.keys(spec.scenarios))
  for (const comparison of comparisons) {
    const problem = validateComparisonRuns(spec, comparison)
    if (problem !== '') throw new LabError(`${id}/checks.ts`, problem)
  }
  const exercises = parseExercises(id, exports, spec, checks)
  const all = [...checks, ...exercises.map(({ check }) => check)]
  return { id, spec, checks, comparisons, exercises, views, mayReadMetrics: asksMetrics(all, code) }
}

function parseViews(id: string, exports: Record<string, unknown>, spec: LabSpec): ViewSpec[] {
  const parse = (file: string, views: unknown) => {
    const problem = validateViews(views, spec)
    if (problem !== '') throw new LabError(`${id}/${file}`, problem)
    return views as readonly ViewSpec[]
  }
  const inline = parse('lab.ts', spec.views ?? [])
  const own = Object.hasOwn(exports, 'views.ts') ? parse('views.ts', exports['views.ts']) : []
  return [...own, ...inline.filter(({ title }) => own.every((view) => view.title !== title))]
}

/** Rejects `startMs` for a service with per-instance databases, because it cannot scale out. */
function validateStartMs(file: string, name: string, { database, startMs }: ServiceSpec): void {
  if (typeof database !== 'object' || startMs === undefined) return
  const problem =
    'has a database for each instance, so the platform cannot start more instances. Remove startMs.'
  throw new LabError(file, `Service '${name}' ${problem}`)
}

function validateEndMs(file: string, scenario: string, endMs: number): number {
  if (endMs > 0 && Number.isFinite(endMs)) return endMs
  throw new LabError(
    file,
    `The endMs of scenario '${scenario}' must be a finite number greater than 0, but is ${endMs}.`,
  )
}

/**
 * Returns the end time of a scenario in virtual milliseconds. Calls `knobs` only if the end time
 * depends on them.
 */
export function getScenarioEndMs(
  { id, spec }: LabDefinition,
  name: string,
  knobs: () => Readonly<Record<string, number | string>>,
): number {
  const { endMs } = spec.scenarios[name]!
  return typeof endMs === 'function' ? validateEndMs(`${id}/lab.ts`, name, endMs(knobs())) : endMs
}

const checkRoles = ['invariant', 'performance', 'demonstration']

function parseChecks(
  id: string,
  exports: Record<string, unknown>,
  scenarios: readonly string[],
): Pick<LabDefinition, 'checks' | 'comparisons'> {
  const all = Object.hasOwn(exports, 'checks.ts') ? exports['checks.ts'] : []
  const isComparison = (entry: Check | NamedComparison) => entry?.kind === 'compare'
  const comparisons = Array.isArray(all) ? all.filter(isComparison) : []
  const checks = Array.isArray(all) ? all.filter((entry) => !isComparison(entry)) : [null]
  if (checks.every((check) => typeof check?.test === 'function')) {
    const names = new Set<string>()
    for (const { name, scenarios: checkScenarios = [] } of [...checks, ...comparisons] as Check[]) {
      for (const scenario of checkScenarios) {
        if (scenarios.includes(scenario)) continue
        const message = `The check '${name}' refers to the unknown scenario '${scenario}'. Available scenarios: ${scenarios.join(', ')}.`
        throw new LabError(`${id}/checks.ts`, message)
      }
      if (names.has(name))
        throw new LabError(
          `${id}/checks.ts`,
          `Two checks are named '${name}'. Give each check a unique name.`,
        )
      names.add(name)
    }
    const problem = validateCheckIdentities([...checks, ...comparisons])
    if (problem !== null) throw new LabError(`${id}/checks.ts`, problem)
    for (const { name, role } of checks as Check[]) {
      if (role === undefined || checkRoles.includes(role)) continue
      const message = `The check '${name}' has the unknown role '${role}'. Valid roles: ${checkRoles.join(', ')}.`
      throw new LabError(`${id}/checks.ts`, message)
    }
    return { checks, comparisons }
  }
  throw new LabError(
    `${id}/checks.ts`,
    'The default export of checks.ts must be an array of checks, such as [always(…)].',
  )
}

function parseExercises(
  id: string,
  exports: Record<string, unknown>,
  spec: LabSpec,
  checks: readonly Check[],
): readonly Exercise[] {
  const file = `${id}/exercises.ts`
  const exported = exports['exercises.ts'] ?? []
  if (!Array.isArray(exported)) {
    throw new LabError(
      file,
      'The default export of exercises.ts must be an array of exercises, such as [exercise({…})].',
    )
  }
  const exercises = exported.map((exercise) => migrateToldRequirements(exercise, checks))
  const reject = (exercise: Exercise, problem: string) => {
    throw new LabError(file, `The exercise '${exercise.id}' ${problem}`)
  }
  for (const exercise of exercises) {
    const { trials = [], races = [], suspends = [] } = exercise
    const fieldProblem = findExerciseFieldProblem(exercise, Object.keys(spec.scenarios))
    if (fieldProblem !== null) reject(exercise, fieldProblem)
    for (const { scenario, knobs = {} } of [exercise, ...trials, ...races]) {
      if (scenario !== undefined && spec.scenarios[scenario] === undefined) {
        reject(
          exercise,
          `uses the unknown scenario '${scenario}'. Declare it in lab.ts, or correct the name.`,
        )
      }
      for (const knob of Object.keys(knobs)) {
        if (spec.knobs?.[knob] === undefined)
          reject(
            exercise,
            `sets the unknown parameter '${knob}'. Declare it under knobs in lab.ts, or correct the name.`,
          )
      }
    }
    const problem = exercise.check ? validateCheckIdentities([...checks, exercise.check]) : null
    if (problem !== null) throw new LabError(file, problem)
    for (const name of suspends) {
      if (findCheckByReference(checks, name) !== undefined) continue
      reject(
        exercise,
        `suspends the unknown check '${name}'. Use the ID or the name of a check in checks.ts.`,
      )
    }
    const taskProblem = findTaskProblem(exercise, exercises, checks)
    if (taskProblem !== null) reject(exercise, taskProblem)
  }
  return exercises.map((exercise) => resolveSuspendedChecks(exercise, checks))
}

/** Replaces the IDs and former names in `suspends` with the current names of the checks. */
function resolveSuspendedChecks(exercise: Exercise, checks: readonly Check[]): Exercise {
  const suspends = exercise.suspends?.map((name) => findCheckByReference(checks, name)!.name)
  return suspends === undefined ? exercise : { ...exercise, suspends }
}

/** Returns the named scenario, or throws a {@link LabError}. */
export function getScenarioSpec({ id, spec }: LabDefinition, name: string): ScenarioSpec {
  const scenario = spec.scenarios[name]
  if (scenario !== undefined) return scenario
  const names = Object.keys(spec.scenarios).join(', ')
  throw new LabError(
    `${id}/lab.ts`,
    `The scenario '${name}' does not exist. Available scenarios: ${names}.`,
  )
}

/**
 * Resolves a run's parameters. User values override scenario values, which override the defaults.
 */
export function resolveScenarioKnobs(
  { id, spec }: LabDefinition,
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
      throw new LabError(
        `${id}/lab.ts`,
        `The parameter '${name}' does not exist. Available parameters: ${names}.`,
      )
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
    return `The parameter '${name}' cannot be '${value}'. Valid values: ${knob.options.join(', ')}.`
  }
  if (typeof value === 'number' && value >= knob.min && value <= knob.max) return ''
  return `The parameter '${name}' must be between ${knob.min} and ${knob.max} ${knob.unit}, but is ${value}.`
}

/** Returns a scenario's faults for its default parameters and seed, or none if that throws. */
function getDefaultFaults(definition: LabDefinition, scenario: ScenarioSpec): readonly Fault[] {
  try {
    const knobs = resolveScenarioKnobs(definition, scenario, {})
    return splitFaultList(resolveScenarioFaults(scenario, knobs, scenario.seed ?? 1)).faults
  } catch {
    // The error is reported when the scenario runs.
    return []
  }
}

/** Creates the description of a lab that the catalogue displays. */
export function createLabDescription(
  definition: LabDefinition,
  variants: readonly string[],
  views: readonly ViewSpec[] = definition.views,
): LabDescription {
  const { id, spec, checks, comparisons, exercises } = definition
  const services = Object.keys(spec.services)
  const caches = services.filter((name) => spec.services[name]!.component?.kind === 'cache')
  return {
    id,
    variants,
    services,
    ...(caches.length > 0 && { caches }),
    ...(spec.maxHoldMs !== undefined && { maxHoldMs: spec.maxHoldMs }),
    restartDelaysMs: Object.fromEntries(
      Object.entries(spec.services).flatMap(([name, { restartAfterMs }]) =>
        restartAfterMs === undefined ? [] : [[name, restartAfterMs]],
      ),
    ),
    scenarios: Object.entries(spec.scenarios).map(([name, scenario]) => ({
      id: name,
      title: scenario.title,
      about: scenario.about,
      variant: scenario.variant ?? 'pattern',
      seed: scenario.seed ?? 1,
      endMs: getScenarioEndMs(definition, name, () =>
        resolveScenarioKnobs(definition, scenario, {}),
      ),
      knobs: scenario.knobs ?? {},
      faults: getDefaultFaults(definition, scenario),
    })),
    knobs: Object.entries(spec.knobs ?? {}).map(([name, knob]) => ({
      id: name,
      ...(knob.alias && { alias: knob.alias }),
      about: knob.about,
      unit: 'options' in knob ? '' : knob.unit,
      min: 'options' in knob ? null : knob.min,
      max: 'options' in knob ? null : knob.max,
      step: 'options' in knob ? null : (knob.step ?? null),
      ...('verifiedMax' in knob && { verifiedMax: knob.verifiedMax }),
      options: 'options' in knob ? knob.options : null,
      default: knob.default,
    })),
    checks: checks.map((check) => ({
      ...describeCheckIdentity(check),
      kind: check.kind,
      ...(check.role && { role: check.role }),
    })),
    comparisons: comparisons.map((comparison) => ({
      ...describeCheckIdentity(comparison),
      runs: Object.keys(comparison.runs),
    })),
    ...(spec.loadScale === undefined ? {} : { loadScale: spec.loadScale }),
    charts: spec.charts ?? [],
    views: views.map(describeView),
    ...(spec.untoleratedFaults?.length ? { untoleratedFaults: spec.untoleratedFaults } : {}),
    exercises: exercises.map((exercise) => describeExercise(exercise, checks)),
  }
}
