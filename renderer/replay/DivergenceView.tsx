import type { Verdict } from '../../app/replay/verdict.ts'
import type { TraceReader } from '../../app/trace/reader.ts'
import { partnersOf, whatHappened } from '../../app/trace/text/describe-event.ts'
import { grouped, timeText } from '../../app/trace/text/format-value.ts'
import { Button } from '../controls/Button.tsx'
import { Dialog } from '../controls/Dialog.tsx'
import { runStore } from '../current-run/run-store.ts'
import { t } from '../i18n/translate.ts'
import type { Replaying } from './replay-store.ts'

/** Rows shown before the first that differs, and from it on, as far as one scrolls. */
const before = 5
const after = 500

/** Both sides of a divergence: the rows as they were kept, and as they are here. */
export function Sides(props: {
  replaying: Replaying
  parted: Extract<Verdict, { kind: 'diverged' }>
  onClose: () => void
}) {
  const { replaying, parted, onClose } = props
  const { expected, actual, source, reason } = replaying
  const { event, until, fields } = parted
  const known = event === until && expected !== null
  const jump = () => {
    onClose()
    runStore.seek(event)
  }
  return (
    <Dialog open onClose={onClose} title={t('replay.whereTheTwoRuns')} className="sides">
      <p>
        {known
          ? t('replay.upToEventThey', { event: grouped(event - 1) })
          : t('replay.theFirstEventThat', { event: grouped(event), until: grouped(until) })}{' '}
        {fields.length > 0 &&
          t('replay.eventDiffersIn', { event: grouped(event), fields: fields.join(', ') })}
      </p>
      {reason && <p>{reason}</p>}
      <div className="sides-columns">
        {expected && (
          <Side
            title={t('replay.asKept', { source })}
            trace={expected}
            event={event}
            marked={known}
          />
        )}
        {actual && (
          <Side title={t('replay.asItIsHere')} trace={actual} event={event} marked={known} />
        )}
      </div>
      <div className="sides-foot">
        <span className="grow" />
        <Button weight="primary" icon="jump" data-first-focus onClick={jump}>
          {t('replay.toEvent', { event: grouped(event) })}
        </Button>
      </div>
    </Dialog>
  )
}

function Side(props: { title: string; trace: TraceReader; event: number; marked: boolean }) {
  const { title, trace, event, marked } = props
  const from = Math.max(1, event - before)
  const to = Math.min(trace.count, event + after)
  const rows = Array.from({ length: Math.max(0, to - from + 1) }, (_, i) => from + i)
  return (
    <section aria-label={title}>
      <h3 className="cut">{title}</h3>
      <ol>
        {rows.map((row) => (
          <li key={row} className={row < event ? 'dim' : marked && row === event ? 'parts' : ''}>
            <span className="num">{grouped(row)}</span>
            <span className="num">{timeText(trace.time(row))} s</span>
            <b>{trace.lane(trace.instance(row)).name}</b>
            <span>{trace.kindName(row)}</span>
            <span className="cut" title={whatHappened(trace, row)}>
              {partnersOf(trace, row)} {whatHappened(trace, row, 120)}
            </span>
          </li>
        ))}
        {to < event && <li className="parts">{t('replay.theRunHadEnded')}</li>}
      </ol>
    </section>
  )
}
