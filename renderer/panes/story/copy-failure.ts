/** Copies a failure as Markdown. It loads on demand, because it needs the diff library. */
import {
  findCredentials,
  listCredentialNames,
} from '../../../app/analysis/inputs/inspect-inputs.ts'
import {
  type FailureReport,
  formatFailureMarkdown,
} from '../../../app/analysis/story/format-failure-markdown.ts'
import { selectInputSettings } from '../../../app/model/protocol/input-settings.ts'
import { collectPrintedOutput } from '../../../app/model/trace/printed-output.ts'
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
  const text = formatFailureMarkdown({ ...rest, patch, output })
  const copy = (): void =>
    void navigator.clipboard.writeText(text).then(() => showNotice(t('program.copied')), showError)
  const added = patch.split('\n').filter((line) => line.startsWith('+'))
  const names = new Set([
    ...listCredentialNames(selectInputSettings(runRequest ?? {})),
    ...findCredentials(added.join('\n').replaceAll("'", '"')).map(({ name }) => name),
  ])
  if (names.size === 0) copy()
  else
    showNotice(t('story.credentials', { names: [...names].join(', ') }), {
      isPersistent: true,
      action: { label: t('story.copyAnyway'), run: copy },
    })
}
