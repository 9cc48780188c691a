/** The words of a lab's own files, with their types; also what `orrery` means to a test. */
import { labWords } from '../../app/runtime/sdk/lab-builders.ts'

/** Loads, faults and checks as labs write them. */
export const { constant, poisson, burst, ramp, closedLoop } = labWords as Sdk
export const { crash, restart, start, stop, pause, slow, partition } = labWords as Sdk
export const { drop, duplicate, delay, deliver, overtake } = labWords as Sdk
export const { lab, scenario, exercise } = labWords as Sdk
export const { always, sometimes, eventually, compare, sql } = labWords as Sdk

type Sdk = typeof import('../../app/sdk/orrery.d.ts')
