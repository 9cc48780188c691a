import { suggestAlternatives } from '../../../app/model/lab/name-suggestions.ts'
import { type CliFlagValues, UsageError } from './usage-error.ts'

/** These test an outside program. */
export const programTemplateNames = ['api', 'consumer', 'webhook', 'job'] as const
const templateNames = [
  'basic',
  'http',
  ...programTemplateNames,
  'kafka-streams',
  'kafka-connect',
] as const
export type TemplateName = (typeof templateNames)[number]

export function parseTemplateArg(flagValues: CliFlagValues): { template?: TemplateName } {
  const written = flagValues.get('template')?.[0]
  if (written === undefined) return {}
  const template = templateNames.find((name) => name === written)
  if (template !== undefined) return { template }
  throw new UsageError(
    `Unknown template "${written}": ${suggestAlternatives(written, templateNames)}`,
  )
}
