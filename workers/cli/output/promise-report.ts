/** Formats the result of `board test`. */

import { listModelPromises } from '../../../app/design/model/model-promises.ts'
import { chooseHint } from '../../../app/design/model/promise-texts.ts'
import type { ModelTestResult } from '../../../app/design/model/test-types.ts'
import type { SystemModel } from '../../../app/design/vocabulary/model-types.ts'
import { countRequirements, deriveOwnDesignVerdict } from '../../../app/judge/verdict.ts'
import { pluralize } from '../../../app/model/trace/text/format-value.ts'
import type { CliCommandContext } from '../resolve-run-arguments.ts'
import { formatRequirement } from './format-verdict.ts'

/** Returns the output of `--json`. */
export function summarizeModelTest({ name }: SystemModel, result: ModelTestResult): object {
  const { passed, gaps, scale, bill, warnings, runs, error } = result
  const promises = result.promises.map(({ breach, ...promise }) => ({
    ...promise,
    ...(breach && { trial: breach.trial, moment: breach.moment }),
  }))
  const notTested = gaps.map(({ message }) => message)
  return { name, passed, promises, notTested, scale, bill, warnings, runs, ...(error && { error }) }
}

function describeLoad({ declaredRate, normalRate, peakRate }: ModelTestResult['scale']): string {
  const load = `${normalRate} requests per second and a peak of ${peakRate}`
  if (normalRate >= Math.round(declaredRate)) return load
  return `${load}, not with the declared ${declaredRate.toLocaleString('en-US')}`
}

export function formatPromiseReport(
  terminal: CliCommandContext['terminal'],
  model: SystemModel,
  result: ModelTestResult,
): string[] {
  const { gaps, scale, warnings } = result
  const { requirements } = deriveOwnDesignVerdict(result)
  const offered = listModelPromises(model)
  const groups = offered.map(({ operation, rule }) =>
    rule
      ? 'Rules'
      : (model.operations.find(({ id }) => id === operation)?.name ?? 'The whole system'),
  )
  const lines = requirements.flatMap((item, index) => {
    const { text, state, probes, reason, breach } = item
    const heading = groups[index] === groups[index - 1] ? [] : ['', groups[index]!]
    const details = breach && [
      `${breach.title}: ${reason}`,
      breach.verdict.bottleneck ?? [],
      `Hint: ${chooseHint(offered[index]!, reason)}`,
    ]
    const described = {
      state,
      text: state === 'met' ? `${text} Held in ${pluralize(probes, 'probe')}.` : text,
      reason: details?.flat().join('\n') ?? reason,
    }
    return [...heading, ...formatRequirement(terminal, described)]
  })
  const { met, failed, untested } = countRequirements(requirements)
  return [
    model.name,
    `Tested with ${describeLoad(scale)}.`,
    `A table starts with at most ${scale.rows} rows. The machines are deliberately slow, so this is not capacity planning.`,
    ...lines,
    ...(gaps.length > 0 ? ['', 'Not tested', ...gaps.map(({ message }) => `  – ${message}`)] : []),
    '',
    ...warnings.map(({ message }) => `Warning: ${message}`),
    `At ${scale.normalRate} requests per second: ${met} held, ${failed} broken, ${untested} not tested`,
  ]
}
