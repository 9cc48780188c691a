/** The typed builders that lab files use. In tests, imports of `orrery` resolve to this module. */
import { labBuilders } from '../../app/runtime/sdk/lab-builders.ts'

export const { constant, poisson, burst, ramp, closedLoop } = labBuilders as Sdk
export const { crash, restart, start, stop, pause, slow, partition } = labBuilders as Sdk
export const { drop, duplicate, delay, deliver, overtake } = labBuilders as Sdk
export const { lab, scenario, exercise } = labBuilders as Sdk
export const { always, sometimes, eventually, compare, sql } = labBuilders as Sdk

type Sdk = typeof import('../../app/sdk/orrery.d.ts')
