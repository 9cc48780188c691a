import type { ReplayVerdict } from '../../../app/analysis/replay/verify-replay.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import {
  describeEventDetail,
  formatEventKind,
  formatEventPeer,
} from '../../../app/model/trace/text/describe-event.ts'
import { formatCount, formatTimestamp } from '../../../app/model/trace/text/format-value.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Dialog } from '../../base/controls/Dialog.tsx'
import { t } from '../../base/i18n/translate.ts'
import { runStore } from '../current-run/run-store.ts'
import type { ReplayStatus } from './replay-status.ts'

/** The number of rows to list before and after the first difference. */
const rowsBefore = 5
const rowsAfter = 500

/** Shows the recorded and the replayed events side by side around a divergence. */
export function DivergenceView(props: {
  replaying: ReplayStatus
  divergence: Extract<ReplayVerdict, { kind: 'diverged' }>
  onClose: () => void
}) {
  const { replaying, divergence, onClose } = props
  const { expected, actual, source, reason } = replaying
  const { event, until, fields } = divergence
  const isExact = event === until && expected !== null
  const jump = () => {
    onClose()
    runStore.seek(event)
  }
  return (
    <Dialog open onClose={onClose} title={t('replay.firstDifference')} className="sides">
      <p>
        {isExact
          ? t('replay.identicalUpTo', { event: formatCount(event - 1) })
          : t('replay.differenceInRange', {
              event: formatCount(event),
              until: formatCount(until),
            })}{' '}
        {fields.length > 0 &&
          t('replay.differingFields', { event: formatCount(event), fields: fields.join(', ') })}
      </p>
      {reason && <p>{reason}</p>}
      <div className="sides-columns">
        {expected && (
          <TraceColumn
            title={t('replay.recorded', { source })}
            trace={expected}
            event={event}
            marked={isExact}
          />
        )}
        {actual && (
          <TraceColumn
            title={t('replay.newRunColumn')}
            trace={actual}
            event={event}
            marked={isExact}
          />
        )}
      </div>
      <div className="sides-foot">
        <span className="grow" />
        <Button weight="primary" icon="jump" data-first-focus onClick={jump}>
          {t('replay.goToEvent', { event: formatCount(event) })}
        </Button>
      </div>
    </Dialog>
  )
}

function TraceColumn(props: { title: string; trace: TraceReader; event: number; marked: boolean }) {
  const { title, trace, event, marked } = props
  const from = Math.max(1, event - rowsBefore)
  const to = Math.min(trace.count, event + rowsAfter)
  const rows = Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i)
  return (
    <section aria-label={title}>
      <h3 className="cut">{title}</h3>
      <ol>
        {rows.map((row) => (
          <li key={row} className={row < event ? 'dim' : marked && row === event ? 'parts' : ''}>
            <span className="num">{formatCount(row)}</span>
            <span className="num">{formatTimestamp(trace.time(row))}</span>
            <b>{trace.lane(trace.instance(row)).name}</b>
            <span>{formatEventKind(trace, row)}</span>
            <span className="cut" title={describeEventDetail(trace, row)}>
              {formatEventPeer(trace, row)} {describeEventDetail(trace, row, 120)}
            </span>
          </li>
        ))}
        {to < event && <li className="parts">{t('replay.runEnded')}</li>}
      </ol>
    </section>
  )
}
