/** Saves finished runs to the persistent history and reopens them as replays. */
import type { PastRun } from '../../app/contract/history.ts'
import { isViolated } from '../../app/protocol/run.ts'
import { t } from '../i18n/translate.ts'
import { openReplay } from '../replay/replay-store.ts'
import { client, showError } from '../store/client.ts'
import type { RunRecord } from './finished-runs.ts'
import { verdictText } from './tree.ts'

const topic = 'history'

export function verdictOfRun({ result }: Pick<RunRecord, 'result'>): {
  verdict: string
  failed: boolean
} {
  const { checks, error } = result
  return {
    verdict: error === null ? verdictText(checks) : t('runs.brokeOff'),
    failed: error !== null || checks.some(isViolated),
  }
}

/** Saves a run to the history. Runs on real threads are skipped because they cannot be replayed. */
export function rememberRun({ run, title, result }: RunRecord): void {
  if (run === null || result.host === 'threads') return
  const summary = { title: title.slice(0, 300), ...verdictOfRun({ result }) }
  client()
    .keepPastRun({ run, ...summary })
    .catch((error) => showError(error, topic))
}

/** Replays a run from the history in its lab and with its code. */
export function openPast({ at, title }: PastRun): void {
  void openReplay({ at }, title)
}
