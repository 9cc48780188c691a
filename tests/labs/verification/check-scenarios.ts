/** Verifies that a lab's checks accept its correct variants and reject its faulty ones. */
import { type CheckResult, isCheckViolated } from '../../../app/model/protocol/run-types.ts'
import { getSweepSeedBudget } from '../../support/event-budget.ts'
import { isThoroughTestRun } from '../../support/test-scope.ts'
import { collectProblems, type LabCheck } from './lab-session.ts'

const formatCheck = ({ kind, name, witness }: CheckResult) => `${kind} ${name}: ${witness?.because}`

const checkCorrectVariants: LabCheck = async (session) => {
  const { variants, scenarios } = session.description
  const pairs = variants
    .filter((variant) => session.isCorrectVariant(variant))
    .flatMap((variant) => scenarios.map(({ id: scenario }) => ({ variant, scenario })))
  let events = 0
  for (const { variant, scenario } of pairs)
    events += (await session.runBaseline(variant, scenario)).events
  const seeds = getSweepSeedBudget(events, session.services)
  return collectProblems(pairs, async ({ variant, scenario }) => {
    const { checks } = await session.runBaseline(variant, scenario)
    const failures = checks.filter((check) => !check.judged || isCheckViolated(check))
    const problems = failures.map((check) => `${variant} in ${scenario}: ${formatCheck(check)}`)
    if (!isThoroughTestRun) return problems
    // The scenario's own seed has already run, so the sweep starts at the next one.
    const own = session.createSpec(variant, scenario)
    const base = { ...own, seed: own.seed + 1 }
    return [...problems, ...(await session.sweep({ base, mode: 'seeds', seeds }))]
  })
}

const checkFaultyVariants: LabCheck = async (session) => {
  const { scenarios } = session.description
  const faulty = scenarios.filter(({ variant }) => !session.isCorrectVariant(variant))
  if (faulty.length === 0) return ['No scenario uses a faulty variant.']
  return collectProblems(faulty, async ({ id: scenario, variant }) => {
    const { checks } = await session.runBaseline(variant, scenario)
    return [
      ...(checks.some(isCheckViolated) ? [] : [`${variant} passes in ${scenario}.`]),
      // A check that could not be evaluated does not demonstrate the fault.
      ...checks.filter(({ judged }) => !judged).map(formatCheck),
    ]
  })
}

const checkEveryCheckIsUsed: LabCheck = async (session) => {
  const results: CheckResult[] = []
  for (const { id: scenario, variant } of session.description.scenarios) {
    for (const candidate of new Set(['pattern', variant]))
      results.push(...(await session.runBaseline(candidate, scenario)).checks)
  }
  const observed = new Set(results.filter(({ held }) => held).map(({ name }) => name))
  const evaluated = new Set(results.map(({ name }) => name))
  return session.description.checks.flatMap(({ kind, name }) => {
    if (!evaluated.has(name)) return [`No scenario evaluates the check "${name}".`]
    return kind === 'sometimes' && !observed.has(name) ? [`No scenario observes "${name}".`] : []
  })
}

export const checkScenarios: LabCheck = (session) =>
  collectProblems([checkCorrectVariants, checkFaultyVariants, checkEveryCheckIsUsed], (check) =>
    check(session),
  )
