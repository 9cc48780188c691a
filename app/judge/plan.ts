/**
 * A plan is what distinguishes one judge from another. It is a generator that yields the run that
 * it needs next, receives the result of that run, and finally returns what the runs mean. It
 * executes nothing and reads no clock, so its outcome depends only on those results.
 */

export interface PlanStep<Run> {
  readonly run: Run
  /** The runs that follow if nothing fails. A later step must yield the same objects. */
  readonly upcoming: readonly Run[]
  /** What the run tests, for a progress line. */
  readonly title?: string
  /** The requirements that have held in the runs so far. */
  readonly held?: readonly string[]
}

export type Plan<Run, Result, Outcome> = Generator<PlanStep<Run>, Outcome, Result>

/** Makes a plan of a single run. */
export function* planRun<Run, Result>(run: Run, title?: string): Plan<Run, Result, Result> {
  return yield { run, upcoming: [], ...(title && { title }) }
}

/** Changes each step of a plan at the moment at which it is needed. */
export function* mapSteps<Run, Result, Outcome>(
  plan: Plan<Run, Result, Outcome>,
  change: (step: PlanStep<Run>) => PlanStep<Run>,
  first = plan.next(),
): Plan<Run, Result, Outcome> {
  let state = first
  while (!state.done) state = plan.next(yield change(state.value))
  return state.value
}

/**
 * Follows several plans in order, and returns their outcomes up to and including the first final
 * one. Each plan announces its first step in advance, so it must do nothing before that step.
 */
export function* planInOrder<Run, Result, Outcome>(
  plans: readonly Plan<Run, Result, Outcome>[],
  isFinal: (outcome: Outcome, index: number) => boolean,
): Plan<Run, Result, Outcome[]> {
  const firstStates = plans.map((plan) => plan.next())
  const announced = firstStates.map(({ done, value }) =>
    done ? [] : [value.run, ...value.upcoming],
  )
  const outcomes: Outcome[] = []
  for (const [index, plan] of plans.entries()) {
    const later = announced.slice(index + 1).flat()
    const announce = (step: PlanStep<Run>) => ({ ...step, upcoming: [...step.upcoming, ...later] })
    const outcome = yield* mapSteps(plan, announce, firstStates[index])
    outcomes.push(outcome)
    if (isFinal(outcome, index)) break
  }
  return outcomes
}
