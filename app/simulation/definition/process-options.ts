/** Validates and resolves the `env` and `args` of a service. */
import { findTimeZoneProblem } from '../../model/lab/time-zone.ts'
import type { LabSpec, ServiceSpec } from '../../model/sdk/orrery.d.ts'

const isScalar = (value: unknown): boolean => ['string', 'number', 'boolean'].includes(typeof value)

export function findProcessOptionProblem(
  subject: string,
  { env = {}, args = [] }: Pick<ServiceSpec, 'env' | 'args'>,
): string | null {
  if (!Array.isArray(args) || !args.every(isScalar))
    return `The args of ${subject} must be an array of strings, such as ['--queue', 'orders'].`
  if (typeof env !== 'object' || env === null || Array.isArray(env))
    return `The env of ${subject} must be an object, such as { PORT: '3000' }.`
  const invalid = Object.keys(env).find((variable) => !isScalar(env[variable]))
  if (invalid !== undefined)
    return `The variable ${invalid} in the env of ${subject} must be a string, a number, or a boolean.`
  const zoneProblem = findTimeZoneProblem(String(env.TZ ?? 'UTC'))
  return zoneProblem && `The variable TZ in the env of ${subject} ${zoneProblem}`
}

export const resolveProcessOptions = (lab: LabSpec, { env = {}, args = [] }: ServiceSpec) => ({
  env: Object.fromEntries(
    Object.entries({ ...lab.env, ...env }).map(([name, value]) => [name, String(value)]),
  ),
  args: args.map(String),
})
