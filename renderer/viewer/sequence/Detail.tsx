import { causesOf } from '../../../app/trace/causes.ts'
import { Kind } from '../../../app/trace/format.ts'
import type { TraceReader } from '../../../app/trace/reader.ts'
import { partnersOf, payloadRow, whatHappened } from '../../../app/trace/text/describe-event.ts'
import { durationText, grouped, timeText } from '../../../app/trace/text/format-value.ts'
import { Button } from '../../controls/Button.tsx'
import { Empty } from '../../controls/Empty.tsx'
import { runStore } from '../../current-run/run-store.ts'
import { useRun, useRunStore } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { openWhatIf } from '../../run-history/branch.ts'
import { useLaneColours } from '../use-lanes.ts'
import { requestOf } from './marks.ts'
import { prettyPayload } from './payload-text.ts'
import './detail.css'

/** All about the event at the cursor: what it carries, and why it happened. */
export function Detail() {
  const store = useRunStore()
  const trace = useRun((run) => run.reader)
  const row = useRun((run) => run.cursorRow)
  const filtered = useRun((run) => run.filter.request)
  if (row === 0) return <Empty>{t('sequence.noEventIsChosen')}</Empty>
  const request = requestOf(trace, row)
  const place = placeOf(trace, row)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by the keyboard
    <section className="scroll detail" tabIndex={0} aria-label={t('sequence.theEventAtThe')}>
      <h3>
        <b>{trace.kindName(row)}</b>
        <span className="cut">{partnersOf(trace, row)}</span>
      </h3>
      <dl>
        <dt>{t('sequence.at')}</dt>
        <dd className="num">
          {t('sequence.sEvent', { seconds: timeText(trace.time(row)), event: grouped(row) })}
        </dd>
        <dt>{t('sequence.on')}</dt>
        <dd>
          {trace.lane(trace.instance(row)).name || t('sequence.nobody')}
          {place !== '' && <span className="dim">, {place}</span>}
        </dd>
        {request !== 0 && (
          <>
            <dt>{t('sequence.for')}</dt>
            <dd>
              <span className="num">
                {t('sequence.requestIn', {
                  request,
                  into: durationText(trace.time(row) - trace.time(request)),
                })}
              </span>
            </dd>
          </>
        )}
      </dl>
      <Payload trace={trace} row={row} />
      {request !== 0 && (
        <Button
          icon="filter"
          aria-pressed={filtered === request}
          onClick={() => store.setFilter({ request: filtered === request ? 0 : request })}
        >
          {filtered === request ? t('sequence.showAllRequests') : t('sequence.onlyThisRequest')}
        </Button>
      )}
      {store === runStore && (
        <Button
          icon="branch"
          onClick={({ currentTarget }) => {
            const { left, bottom } = currentTarget.getBoundingClientRect()
            openWhatIf({ x: left, y: bottom })
          }}
        >
          {t('sequence.whatIf')}
        </Button>
      )}
      <Why trace={trace} row={row} />
    </section>
  )
}

/** `order.ts:12`; '' where the row names no line. */
function placeOf(trace: TraceReader, row: number): string {
  const line = trace.line(row)
  return line === 0 ? '' : `${trace.lane(trace.instance(row)).service}.ts:${line}`
}

function Payload({ trace, row }: { trace: TraceReader; row: number }) {
  const kind = trace.kind(row)
  const sql = kind === Kind.query || kind === Kind.execute ? whatHappened(trace, row, 4_000) : ''
  if (sql !== '') return <pre className="payload">{sql}</pre>
  const holder = payloadRow(trace, row)
  if (holder === 0) {
    const words = whatHappened(trace, row, 4_000)
    return words === '' ? null : <p>{words}</p>
  }
  return <pre className="payload">{prettyPayload(trace.payload(holder))}</pre>
}

/** The chain of events that led here, the first at the top; each is a way to go there. */
function Why({ trace, row }: { trace: TraceReader; row: number }) {
  const store = useRunStore()
  const colours = useLaneColours()
  const causes = causesOf(trace, row)
  if (causes.length < 2) return null
  return (
    <>
      <h4>{t('sequence.why')}</h4>
      <ol className="causes">
        {causes.map((cause) => (
          <li key={cause}>
            <button
              type="button"
              aria-current={cause === row ? 'step' : undefined}
              onClick={() => {
                store.pause()
                store.seek(cause)
              }}
            >
              <i className="swatch" style={{ background: colours(trace.instance(cause)) }} />
              <span className="num dim">{timeText(trace.time(cause))}</span>
              <span className="cut">
                {trace.lane(trace.instance(cause)).name} {trace.kindName(cause)}{' '}
                {partnersOf(trace, cause) || whatHappened(trace, cause, 60)}
              </span>
            </button>
          </li>
        ))}
      </ol>
    </>
  )
}
