/** Replaces the outside credentials in the inputs of a command before its run. */
import {
  CredentialReplacer,
  formatReplacementNotice,
  listCredentials,
  listStrings,
  readRunTexts,
} from '../../app/analysis/inputs/credential-replacer.ts'
import { occursIn } from '../../app/analysis/inputs/value-forms.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { TraceReader } from '../../app/model/trace/reader.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import type { Terminal } from './output/terminal.ts'

/**
 * A file of inputs can use a token that an earlier run has issued, because the run repeats. Trial
 * runs with placeholders show which values the lab issues. One token can be the key to the next.
 */
export async function replaceCredentials(
  { supervisor, terminal }: { readonly supervisor: Supervisor; readonly terminal: Terminal },
  spec: RunSpec,
): Promise<RunSpec> {
  const { inputs = [] } = spec
  const files = listStrings([spec.lab.files, spec.code, spec.knobs])
  const values = new Set(inputs.flatMap(listCredentials).map(({ value }) => value))
  let outside = [...values].filter((value) => !occursIn(files, value))
  const texts = [...files, ...listStrings(inputs)]
  while (outside.length > 0) {
    const replacer = new CredentialReplacer({
      isOwn: (value) => (values.has(value) ? !outside.includes(value) : occursIn(texts, value)),
    })
    const replaced = { ...spec, inputs: replacer.replaceInInputs(inputs) }
    const trace = new TraceReader()
    const { result } = await supervisor.run(replaced, (report) => {
      if (report.type === 'trace') trace.append(report)
    }).done
    const remaining = outside.filter((value) => !occursIn(readRunTexts(trace, result), value))
    if (remaining.length === outside.length) {
      terminal.warnOnce(formatReplacementNotice(replacer.names))
      return replaced
    }
    outside = remaining
  }
  return spec
}
