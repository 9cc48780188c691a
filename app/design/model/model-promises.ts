/** Lists the promises that the steps of a model offer. */

import { findStepTarget } from '../vocabulary/code-names.ts'
import type { SystemModel, Verb } from '../vocabulary/model-types.ts'
import { changesTable, listSteps } from '../vocabulary/step-options.ts'
import { fillTemplate } from './check-model.ts'
import { planModel } from './plan-model.ts'
import type { ModelPlan, PlannedOperation, PlannedStep, StepAspect } from './plan-types.ts'
import { type PromiseKind, promiseTexts } from './promise-texts.ts'

export interface ModelPromise {
  /** The ID of the step and the aspect, as in `s2-once`, or the kind if there is no step. */
  readonly id: string
  readonly kind: PromiseKind
  readonly operation?: string
  readonly step?: string
  readonly aspect?: StepAspect
  /** The English texts. A translation uses `kind`, `values`, and `withinMs`. */
  readonly name: string
  readonly hint: string
  readonly values: Readonly<Record<string, string>>
  /** Present if the sentence has a limit. */
  readonly withinMs?: number
  readonly isOff: boolean
}

type Offers = Partial<Record<StepAspect, PromiseKind>>

const offersByVerb: Readonly<Record<Verb, Offers>> = {
  add: { done: 'added', once: 'addedOnce' },
  get: { fresh: 'fresh' },
  list: { fresh: 'fresh' },
  replace: { done: 'replaced' },
  delete: { done: 'replaced' },
  increment: { done: 'counted', once: 'countedOnce' },
  claim: { winner: 'winner', done: 'claimed' },
  replaceIfVersion: { winner: 'winner', done: 'claimed' },
  call: { done: 'called', once: 'calledOnce' },
  forEach: { fresh: 'fresh' },
  push: { done: 'pushed' },
  store: { done: 'stored' },
  serve: { served: 'served' },
}

const defaultLimitsMs: Partial<Record<PromiseKind, number>> = {
  fresh: 2000,
  normal: 500,
  peak: 1000,
}
/** An outbox with its initial settings recovers from a crash within this time. */
const deliveryLimitMs = 5000

/** Returns the step whose commit decides whether a request has happened. */
export const findFirstChange = ({ steps }: PlannedOperation): PlannedStep | undefined =>
  steps.find((step) => changesTable(step) && step.caller === null)

function listOffers(step: PlannedStep, first: PlannedStep | undefined): Offers {
  const offers = offersByVerb[step.verb]
  // The steps within a loop promise that they reach every row.
  if (step.verb === 'forEach' && !step.isRead) return {}
  if (step.verb === 'call' && first) return { ...offers, done: 'calledAfter' }
  if (!changesTable(step) || step === first) return offers
  return { ...offers, done: step.isPerRow ? 'reached' : 'followed' }
}

export function listModelPromises(
  model: SystemModel,
  plan: ModelPlan = planModel(model),
): ModelPromise[] {
  function create(id: string, kind: PromiseKind, values: ModelPromise['values']): ModelPromise {
    const { name, hint } = promiseTexts[kind]
    const setting = model.promises?.[id]
    const withinMs = setting?.withinMs ?? defaultLimitsMs[kind] ?? deliveryLimitMs
    return {
      ...{ id, kind, values, hint, isOff: setting?.isOff ?? false },
      name: fillTemplate(name, { ...values, limit: `${withinMs / 1000} s` }),
      ...(name.includes('{limit}') && { withinMs }),
    }
  }
  const targets = new Map(listSteps(model).map((step) => [step.id, findStepTarget(model, step)]))
  const getTarget = (step: PlannedStep | undefined) => (step ? targets.get(step.id)! : '')
  const own = plan.operations.flatMap((operation) => {
    const first = findFirstChange(operation)
    const { steps } = model.operations.find(({ id }) => id === operation.id)!
    const getNumber = (step?: PlannedStep) => `${steps.findIndex(({ id }) => id === step?.id) + 1}`
    const loop = getTarget(operation.steps.find(({ verb }) => verb === 'forEach'))
    return operation.steps.flatMap((step) => {
      const values = {
        target: getTarget(step),
        first: getTarget(first),
        loop,
        step: getNumber(step),
        firstStep: getNumber(first),
      }
      return Object.entries(listOffers(step, first)).map(([aspect, kind]) => ({
        ...create(`${step.id}-${aspect}`, kind, values),
        ...{ operation: operation.id, step: step.id, aspect: aspect as StepAspect },
      }))
    })
  })
  const general = ['normal', 'peak', 'machine', 'zone'] as const
  return own.length === 0 ? [] : [...own, ...general.map((kind) => create(kind, kind, {}))]
}
