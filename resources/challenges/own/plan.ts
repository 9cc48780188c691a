/** The compiler replaces this file with the data of a learner's model. */
import type { WorkloadPlan } from '../../../app/design/model/plan-types.ts'

export declare const plan: WorkloadPlan
/** The promises of the steps, without those that are turned off. */
export declare const promises: readonly { readonly id: string; readonly name: string }[]
