/** Copies a failure as Markdown. It loads on demand, because it needs the diff library. */
import { CredentialReplacer } from '../../../app/analysis/inputs/credential-replacer.ts'
import { occursIn } from '../../../app/analysis/inputs/value-forms.ts'
import {
  type FailureReport,
  formatFailureMarkdown,
} from '../../../app/analysis/story/format-failure-markdown.ts'
import { selectInputSettings } from '../../../app/model/protocol/input-settings.ts'
import { collectPrintedOutput } from '../../../app/model/trace/printed-output.ts'
import { removeTerminalCodes } from '../../../app/model/trace/remove-terminal-codes.ts'
import { formatPatch } from '../../../app/simulation/judging/exercise/format-patch.ts'
import { t } from '../../base/i18n/translate.ts'
import { showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import type { FileTextsByName } from '../../base/store/variant-files.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'

export interface CopiedFailure extends Omit<FailureReport, 'patch' | 'output'> {
  /** The code that the learner was given, which must not contain the solution. */
  readonly given: FileTextsByName
  readonly edits: FileTextsByName
  /** The event of the failure, or null if the displayed run is another one. */
  readonly event: number | null
}

const maxOutputLines = 40

export function copyFailure({ given, edits, event, ...rest }: CopiedFailure): void {
  const { reader, runRequest } = runStore.state
  const patch = formatPatch(given, edits)
  const output =
    event === null ? null : collectPrintedOutput(reader, null, { maxLines: maxOutputLines, event })
  const replacer = new CredentialReplacer({ isOwn: (it) => occursIn(Object.values(given), it) })
  // An input that an earlier release stored can have a credential, which the output may repeat.
  replacer.replaceInInputs(selectInputSettings(runRequest ?? {}).inputs)
  const text = replacer.replaceInText(
    removeTerminalCodes(formatFailureMarkdown({ ...rest, patch, output })),
  )
  const names = [...replacer.names].join(', ')
  const notice = names === '' ? t('program.copied') : t('story.copiedWithPlaceholders', { names })
  navigator.clipboard.writeText(text).then(() => showNotice(notice), showError)
}
