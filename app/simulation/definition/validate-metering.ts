/** Validates the `meter` of each service and the `broker` of a lab. */
import type { LabSpec, MeterSpec } from '../../model/sdk/orrery.d.ts'
import { safeToString } from '../../model/trace/text/safe-to-string.ts'

const meterAmounts = ['requestMs', 'sendMs', 'kilobyteMs', 'stepMs', 'memoryKb']
const meterKeys = [...meterAmounts, 'broker', 'externalServices', 'callCpuMs', 'commitWaitMs']
const brokerKeys = ['messageMs', 'kilobyteMs', 'storageKb']

const isRecord = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** Returns an error message if a lab's metering options are invalid, or null. */
export function findMeteringProblem({ services, broker }: LabSpec): string | null {
  for (const [name, { meter }] of Object.entries(services)) {
    if (meter === undefined) continue
    const subject = `The meter of service '${name}'`
    const problem =
      findShapeProblem(subject, meter, meterKeys, meterAmounts) ??
      findOptionProblem(subject, meter, Object.keys(services))
    if (problem !== null) return problem
  }
  if (broker === undefined) return null
  return (
    findShapeProblem('The broker', broker, [...brokerKeys, 'logRecordMs'], brokerKeys) ??
    findAmountProblem('The broker', [['logRecordMs', broker.logRecordMs ?? 0]])
  )
}

function findShapeProblem(
  subject: string,
  value: unknown,
  keys: readonly string[],
  amounts: readonly string[],
): string | null {
  if (!isRecord(value)) return `${subject} must be an object with the keys ${keys.join(', ')}.`
  const unknown = Object.keys(value).find((key) => !keys.includes(key))
  if (unknown !== undefined) {
    return `${subject} has an unknown key '${unknown}'. Valid keys: ${keys.join(', ')}.`
  }
  return findAmountProblem(
    subject,
    amounts.map((key) => [key, value[key]]),
  )
}

function findAmountProblem(subject: string, entries: [string, unknown][]): string | null {
  for (const [key, amount] of entries) {
    if (typeof amount === 'number' && amount >= 0 && Number.isFinite(amount)) continue
    return `${subject} needs a finite, non-negative number for ${key}, but has ${safeToString(amount)}.`
  }
  return null
}

function findOptionProblem(
  subject: string,
  { broker, externalServices = [], callCpuMs = {}, commitWaitMs = 0 }: MeterSpec,
  services: readonly string[],
): string | null {
  if (typeof broker !== 'boolean') return `${subject} needs broker: true or broker: false.`
  const isService = (name: string): boolean => services.includes(name)
  if (!Array.isArray(externalServices) || !externalServices.every(isService)) {
    return `${subject} needs an array of service names for externalServices. Available services: ${services.join(', ')}.`
  }
  if (!isRecord(callCpuMs)) {
    return `${subject} needs an object for callCpuMs, such as { 'media.transcode': 200 }.`
  }
  return findAmountProblem(subject, [['commitWaitMs', commitWaitMs], ...Object.entries(callCpuMs)])
}
