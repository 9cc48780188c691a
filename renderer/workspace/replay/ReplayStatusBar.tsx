import { missingFingerprint } from '../../../app/analysis/replay/replay-format.ts'
import { formatReplayVerdict } from '../../../app/analysis/replay/verify-replay.ts'
import { formatCount } from '../../../app/model/trace/text/format-value.ts'
import { Button, IconButton } from '../../base/controls/Button.tsx'
import { stripCodeSpans } from '../../base/controls/code-spans.ts'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { useStore } from '../../create-store.ts'
import { formatShortFingerprint } from '../current-run/format-fingerprint.ts'
import { DivergenceView } from './DivergenceView.tsx'
import { type ReplayStatus, replayStore, setReplayStatus } from './replay-status.ts'
import './replay.css'

/** Says above the panes whether they show the original run of a replay or a new one. */
export function ReplayStatusBar() {
  const { replaying, showsSideBySide } = useStore(replayStore, (state) => state)
  const isOnlyRecording = useStore(labStore, ({ contents }) => contents?.replay?.canRun === false)
  if (replaying === null) return null
  const { verdict, source, fingerprint, shows, showNewRun, showRecording } = replaying
  const compared = typeof verdict === 'string' ? null : verdict
  const divergence = compared?.kind === 'diverged' ? compared : null
  const explanation = stripCodeSpans(explainStatus(replaying))
  return (
    <section className="message-bar replay-line" aria-label={t('replay.bar')}>
      <Icon name={getIcon(replaying)} size={14} />
      <p title={explanation}>
        <b role="status">{formatHeading(replaying)}</b> {explanation}
      </p>
      <span className="dim cut" title={t('replay.fingerprint', { source, fingerprint })}>
        {source}
        {fingerprint !== missingFingerprint && (
          <span className="num"> · {formatShortFingerprint(fingerprint)}</span>
        )}
      </span>
      {showNewRun && <Button onClick={showNewRun}>{t('replay.showNewRun')}</Button>}
      {showRecording && <Button onClick={showRecording}>{t('replay.showRecording')}</Button>}
      {divergence && replaying.expected && (
        <Button weight="quiet" onClick={() => replayStore.set({ showsSideBySide: true })}>
          {t('replay.showDifference')}
        </Button>
      )}
      {!isOnlyRecording && shows !== 'new-run' && (
        <IconButton
          icon="cross"
          size={12}
          label={t('replay.dismiss')}
          onClick={() => setReplayStatus(null)}
        />
      )}
      {divergence && showsSideBySide && (
        <DivergenceView
          replaying={replaying}
          divergence={divergence}
          onClose={() => replayStore.set({ showsSideBySide: false })}
        />
      )}
    </section>
  )
}

function getIcon({ shows, verdict }: ReplayStatus) {
  if (shows === 'events' || shows === 'verdicts' || verdict === null) return 'clock'
  return typeof verdict !== 'string' && verdict.kind === 'identical' ? 'check' : 'warning'
}

function formatHeading({ shows, verdict, awaitsApproval }: ReplayStatus): string {
  if (shows === 'events' || shows === 'verdicts') return t('replay.originalRun')
  if (shows === 'new-run') return t('replay.newRun')
  if (awaitsApproval) return t('replay.notReplayed')
  if (verdict === null) return t('replay.replaying')
  if (shows === 'settings') return t('replay.originalUnavailable')
  if (typeof verdict === 'string') return t('replay.notReplayed')
  return formatReplayVerdict(verdict, formatCount)
}

function explainStatus(status: ReplayStatus): string {
  const { shows, verdict, awaitsApproval, reason } = status
  const hasOnlySettings = shows === 'settings' && (verdict !== null || awaitsApproval)
  const sentences = [
    shows === 'verdicts' && t('replay.onlyVerdicts'),
    hasOnlySettings && t('replay.onlySettings'),
    describeComparison(status),
    reason,
  ]
  return sentences.filter(Boolean).join(' ')
}

/** Returns null if the heading says everything. */
function describeComparison({ shows, verdict, awaitsApproval }: ReplayStatus): string | null {
  if (verdict === null) {
    const showsRecording = shows === 'events' || shows === 'verdicts'
    return showsRecording && !awaitsApproval ? t('replay.comparing') : null
  }
  if (typeof verdict === 'string') return t('replay.cannotRepeat', { reason: verdict })
  if (verdict.kind === 'identical') return null
  if (verdict.kind !== 'diverged') return t(`replay.${verdict.kind}`)
  if (shows === 'run') return null
  const { event, until } = verdict
  return event === until ? t('replay.differsFrom', { event }) : t('replay.differs')
}
