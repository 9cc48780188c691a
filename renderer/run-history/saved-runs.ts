/** The runs of other days: kept as they end, opened again as replays. */
import type { PastRun } from '../../app/contract/history.ts'
import { isViolated } from '../../app/protocol/run.ts'
import { t } from '../i18n/translate.ts'
import { openReplay } from '../replay/replay-store.ts'
import { client, tellFailure } from '../store/client.ts'
import type { KeptRun } from './finished-runs.ts'
import { verdictText } from './tree.ts'

const topic = 'history'

/** What is said of a run that has ended. */
export function verdictOfRun({ result }: Pick<KeptRun, 'result'>): {
  verdict: string
  failed: boolean
} {
  const { checks, error } = result
  return {
    verdict: error === null ? verdictText(checks) : t('runs.brokeOff'),
    failed: error !== null || checks.some(isViolated),
  }
}

/** Puts a run that the reader made into the history; one that can't be made again is left out. */
export function rememberRun({ run, title, result }: KeptRun): void {
  if (run === null || result.host === 'threads') return
  const told = { title: title.slice(0, 300), ...verdictOfRun({ result }) }
  client()
    .keepPastRun({ run, ...told })
    .catch((error) => tellFailure(error, topic))
}

/** Makes a run of another day again and shows it, in its lab and with its code. */
export function openPast({ at, title }: PastRun): void {
  void openReplay({ at }, title)
}
