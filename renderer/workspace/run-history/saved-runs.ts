/** Saves finished runs to the persistent history and reopens them as replays. */

import type { PastRun } from '../../../app/contract/run-history.ts'
import { isCheckViolated, isRealTimeHost } from '../../../app/model/protocol/run-types.ts'
import { stripCodeSpans } from '../../base/controls/code-spans.ts'
import { t } from '../../base/i18n/translate.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { getVariantLabel } from '../../base/store/variant-label.ts'
import { describeUnevaluatedChecks, getRunVerdict } from '../current-run/run-verdict.ts'
import { openReplay } from '../replay/open-replay.ts'
import { formatCheckSummary } from './branch-tree.ts'
import type { RunRecord } from './finished-runs.ts'
import { replaceVariantInTitle } from './run-title.ts'

const topic = 'history'

export function summarizeRunVerdict({ result }: Pick<RunRecord, 'result'>): {
  verdict: string
  failed: boolean
  unevaluated: string
} {
  const { checks, error } = result
  const summary = formatCheckSummary(checks)
  const ended = error === null ? summary : t('runs.withUnhandledError', { summary })
  return {
    verdict: getRunVerdict(result) === 'aborted' ? t('runs.aborted') : ended,
    unevaluated: stripCodeSpans(describeUnevaluatedChecks(checks)).slice(0, 500),
    failed: error !== null || checks.some(isCheckViolated),
  }
}

/** Saves a run to the history. Runs on real threads are skipped because they cannot be replayed. */
export function saveRunToHistory({ run, title, result, spec }: RunRecord): void {
  if (run === null || isRealTimeHost(result.host)) return
  const label = getVariantLabel(spec.variant, spec.scenario)
  const stored = replaceVariantInTitle(title, label, spec.variant)
  const summary = { title: stored.slice(0, 300), ...summarizeRunVerdict({ result }) }
  getRpcClient()
    .keepPastRun({ run, ...summary })
    .catch((error) => showError(error, topic))
}

/** Replays a run from the history in its lab and with its code. */
export function openPastRun({ at, title }: PastRun): void {
  void openReplay({ at }, title)
}
