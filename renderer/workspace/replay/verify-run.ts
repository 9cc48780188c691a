import { computeReplayVerdict } from '../../../app/analysis/replay/verify-replay.ts'
import { isRealTimeHost } from '../../../app/model/protocol/run-types.ts'
import { t } from '../../base/i18n/translate.ts'
import { showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { executeHiddenRun } from '../current-run/execute-hidden-run.ts'
import { runStore } from '../current-run/run-store.ts'
import { getRunNotReproducibleMessage } from '../run-settings/not-reproducible-notice.ts'
import { type ReplayStatus, replayStore, setReplayStatus } from './replay-status.ts'

/** Repeats the current run and reports whether the result is identical. */
export async function verifyRunIsRepeatable(): Promise<void> {
  const { spec, result, reader, batches, recording } = runStore.state
  if (isRealTimeHost(result?.host)) {
    showNotice(getRunNotReproducibleMessage())
    return
  }
  if (spec === null || result === null || result.fingerprint === '' || recording) {
    showNotice(t('replay.nothingToVerify'))
    return
  }
  const { fingerprint } = result
  const replaying: ReplayStatus = {
    source: t('replay.repeatedRun'),
    fingerprint,
    shows: 'run',
    verdict: null,
    expected: reader,
    actual: null,
    reason: null,
  }
  setReplayStatus(replaying)
  const outcome = await executeHiddenRun({ ...spec, history: false })
  if (replayStore.get().replaying !== replaying) return
  if (outcome.status !== 'finished') {
    setReplayStatus(null)
    if (outcome.status === 'refused') showNotice(outcome.problem.message)
    return
  }
  if (outcome.result.fingerprint === '') {
    const verdict = outcome.result.error?.message ?? t('replay.secondRunAborted')
    setReplayStatus({ ...replaying, verdict })
    return
  }
  const trace = outcome.run.reader
  const expected = { fingerprint, events: result.events, batches }
  const actual = { ...outcome.result, batches: outcome.run.batches, trace }
  const verdict = computeReplayVerdict(expected, reader, actual)
  setReplayStatus({ ...replaying, verdict, actual: trace })
}
