/** The typed builders that lab files use. In tests, imports of `orrery` resolve to this module. */
import { labDefinitionBuilders } from '../../app/simulation/definition/lab-builders.ts'

export const { constant, poisson, burst, ramp, closedLoop } = labDefinitionBuilders as Sdk
export const { crash, restart, start, stop, pause, slow, partition } = labDefinitionBuilders as Sdk
export const { drop, duplicate, delay, deliver, overtake, skew } = labDefinitionBuilders as Sdk
export const { overlap } = labDefinitionBuilders as Sdk
export const { lab, scenario, exercise } = labDefinitionBuilders as Sdk
export const { always, sometimes, eventually, compare, sql } = labDefinitionBuilders as Sdk
export const { atMost, evidence, formatMs, forRequirement, checkLinearizability } =
  labDefinitionBuilders as Sdk

type Sdk = typeof import('../../app/model/sdk/orrery.d.ts')
