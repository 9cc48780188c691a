import { useState } from 'react'
import { decodeStatusMessage } from '../../../app/model/protobuf/rpc-bodies.ts'
import type { LiveActivity } from '../../../app/model/protocol/live-types.ts'
import { describeStatus } from '../../../app/model/trace/response-status.ts'
import { t } from '../../base/i18n/translate.ts'
import { foldRepeatedReads } from '../../workspace/live/fold-activity.ts'
import { maxListedActivity } from '../../workspace/live/live-store.ts'
import './send.css'

export const formatClock = (ms: number): string =>
  `${Math.floor(ms / 60_000)}:${String(Math.floor(ms / 1000) % 60).padStart(2, '0')}`

const hasFailed = ({ kind, status = '', rpcStatus }: LiveActivity): boolean =>
  ['failed', 'refused', 'timeout', 'lost', 'invalid'].includes(status) ||
  (kind === 'http' && describeStatus(Number(status), rpcStatus).code >= 400)

/** With these outcomes, the client cannot know what the service has done. */
const uncertainOutcomes = ['aborted', 'timeout', 'lost']

const describeOutcome = (outcome: string): string =>
  [...uncertainOutcomes, 'refused'].includes(outcome)
    ? t('runOverview.outcome', { outcome })
    : outcome

interface ActivityListProps {
  readonly entries: readonly LiveActivity[]
  readonly stepLabel: string
  readonly onStep: (event: number) => void
}

/**
 * Lists what has reached a live run, newest first. The newest or the chosen entry shows its
 * response.
 */
export function ActivityList({ entries, stepLabel, onStep }: ActivityListProps) {
  const [chosen, setChosen] = useState<number | null>(null)
  const listed = foldRepeatedReads(entries.slice(-maxListedActivity)).reverse()
  return (
    <ul className="activity-list" aria-label={t('live.activity')}>
      {listed.length === 0 && <li className="dim">{t('live.noActivity')}</li>}
      {listed.map((entry) => {
        const { id, atMs, kind, to, title, status = '…', rpcStatus, body, event, count } = entry
        const time = <span className="dim num">{formatClock(atMs)}</span>
        if (kind === 'notice' || title === '')
          return (
            <li key={id} className={kind === 'crash' ? 'failed' : undefined}>
              {time} {title || t('live.action', { kind, to })}
            </li>
          )
        const isOpen = id === (chosen ?? listed[0]!.id)
        return (
          <li key={id}>
            <button
              type="button"
              className="send-row"
              aria-expanded={isOpen}
              onClick={() => setChosen(id === chosen ? null : id)}
            >
              {time}
              <span className="dim">{to}</span>
              <span className="mono cut grow">{title}</span>
              {count > 1 && <span className="dim num">{t('result.times', { count })}</span>}
              <b className={hasFailed(entry) ? 'failed' : undefined}>
                {rpcStatus ?? describeOutcome(status)}
              </b>
            </button>
            {isOpen && (
              <div className="send-row">
                <pre className="grow">
                  {rpcStatus ? decodeStatusMessage(body ?? '') : body}
                  {uncertainOutcomes.includes(status) && `\n${t('live.mayHaveEffect')}`}
                </pre>
                {event > 0 && (
                  <button type="button" className="send-link" onClick={() => onStep(event)}>
                    {stepLabel}
                  </button>
                )}
              </div>
            )}
          </li>
        )
      })}
      {entries.length >= maxListedActivity && (
        <li className="dim">{t('live.earlier', { count: maxListedActivity })}</li>
      )}
    </ul>
  )
}
