/** Copies Markdown, such as a failure's. It loads on demand, because it needs the diff library. */
import { CredentialReplacer } from '../../../app/analysis/inputs/credential-replacer.ts'
import { occursIn } from '../../../app/analysis/inputs/value-forms.ts'
import {
  type FailureReport,
  formatFailureMarkdown,
} from '../../../app/analysis/story/format-failure-markdown.ts'
import { selectInputSettings } from '../../../app/model/protocol/input-settings.ts'
import {
  collectPrintedOutput,
  type PrintedOutput,
} from '../../../app/model/trace/printed-output.ts'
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

export const collectCopiedOutput = (event: number): PrintedOutput =>
  collectPrintedOutput(runStore.state.reader, null, { maxLines: maxOutputLines, event })

export function copyFailure({ given, edits, event, ...rest }: CopiedFailure): void {
  const patch = formatPatch(given, edits)
  const output = event === null ? null : collectCopiedOutput(event)
  copyMarkdown(formatFailureMarkdown({ ...rest, patch, output }), Object.values(given))
}

/** Replaces the credentials that do not occur in `givenTexts`, and says that it has copied. */
export function copyMarkdown(markdown: string, givenTexts: readonly string[]): void {
  const replacer = new CredentialReplacer({ isOwn: (it) => occursIn(givenTexts, it) })
  // An input that an earlier release stored can have a credential, which the output may repeat.
  replacer.replaceInInputs(selectInputSettings(runStore.state.runRequest ?? {}).inputs)
  const text = replacer.replaceInText(removeTerminalCodes(markdown))
  const names = [...replacer.names].join(', ')
  const notice = names === '' ? t('program.copied') : t('story.copiedWithPlaceholders', { names })
  navigator.clipboard.writeText(text).then(() => showNotice(notice), showError)
}
