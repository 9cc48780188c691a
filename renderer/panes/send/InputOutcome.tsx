import { useMemo, useState } from 'react'
import type { InputResponse } from '../../../app/model/protocol/user-inputs.ts'
import { describeStatus } from '../../../app/model/trace/response-status.ts'
import { formatDuration } from '../../../app/model/trace/text/format-value.ts'
import { Button } from '../../base/controls/Button.tsx'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { Select } from '../../base/controls/Select.tsx'
import { t } from '../../base/i18n/translate.ts'
import { getInputKey } from '../../base/store/saved-inputs.ts'
import { useStore } from '../../create-store.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import {
  findInputResult,
  moveInputToEnd,
  runWithInputs,
} from '../../workspace/inputs/send-input.ts'
import { sendStore } from '../../workspace/inputs/send-store.ts'
import { useIsRunOutdated } from '../../workspace/run-history/use-outdated-run.ts'
import { stopCurrentRun } from '../../workspace/run-settings/start-and-stop-run.ts'
import { openInTrace, useStepping } from '../../workspace/stepping/stepping-store.ts'
import { listInputEffects } from './list-effects.ts'

export const formatStatus = ({ status, rpcStatus }: InputResponse): string =>
  typeof status === 'number' ? (rpcStatus ?? String(status)) : t('send.status', { status })

const formatFullStatus = (response: InputResponse): string =>
  typeof response.status === 'number'
    ? describeStatus(response.status, response.rpcStatus).text
    : formatStatus(response)

/** Shows the response to an input, and what the input caused. */
export function InputOutcome({ id }: { id: string }) {
  const isRunning = useRun(({ phase }) => phase === 'starting' || phase === 'running')
  const refusal = useRun(
    ({ refused, problem, result }) =>
      refused?.problem ?? (result?.inputs && problem?.code !== 'stopped' ? null : problem),
  )
  const changes = useStore(sendStore, (state) => state.changes)
  const [copy, setCopy] = useState('0')
  const isOutdated = useIsRunOutdated({ countsRefusedRun: true })
  const result = findInputResult(id)
  if (isRunning)
    return (
      <div className="send-row">
        <span className="dim" role="status">
          {t('send.running')}
        </span>
        <Button weight="quiet" onClick={stopCurrentRun}>
          {t('own.cancel')}
        </Button>
      </div>
    )
  if (refusal && !isOutdated)
    return (
      <p className="send-problem" role="alert">
        {refusal.message}
      </p>
    )
  if (result === undefined) return <RunAgain reason={t('send.notInRun')} />
  const { responses } = result
  const response = responses?.[Number(copy)] ?? result.response
  const { event, latencyMs, body, headers = {} } = response
  const change = copy === '0' ? changes.get(getInputKey(result)) : undefined
  return (
    <section className="send-outcome" aria-label={t('send.response')}>
      {isOutdated && <RunAgain reason={t('result.outdated')} />}
      {responses && (
        <div className="send-row">
          <Select
            label={t('send.response')}
            value={copy}
            onChange={setCopy}
            options={responses.map((it, index) => ({
              value: String(index),
              label: t('send.copy', { number: index + 1, status: formatStatus(it) }),
            }))}
          />
          {countStatuses(responses)}
        </div>
      )}
      <div className="send-row" role="status">
        <b>{formatFullStatus(response)}</b>
        {latencyMs !== undefined && (
          <span className="dim">{t('send.after', { time: formatDuration(latencyMs * 1000) })}</span>
        )}
        <span className="grow" />
        {event > 0 && (
          <button type="button" className="send-link" onClick={() => openInTrace(event)}>
            {t('send.step')}
          </button>
        )}
      </div>
      {body !== '' && <pre>{breakAfterObjects(body)}</pre>}
      {(response.status === 'lost' || response.status === 'refused') && (
        <button type="button" className="send-link" onClick={() => moveInputToEnd(id)}>
          {t('send.atEnd')}
        </button>
      )}
      {change && (
        <p className="dim">
          {t('send.before', {
            cause: change.isAfterEdit ? 'edit' : 'run',
            status: formatFullStatus(change.before),
          })}{' '}
          <span className="mono">{change.before.body.slice(0, maxEarlierCharacters)}</span>
        </p>
      )}
      {event > 0 && <Effects event={event} />}
      {Object.keys(headers).length > 0 && (
        <details>
          <summary>{t('send.responseHeaders')}</summary>
          <pre>
            {Object.entries(headers)
              .map(([name, value]) => `${name}: ${value}`)
              .join('\n')}
          </pre>
        </details>
      )}
    </section>
  )
}

function RunAgain({ reason }: { reason: string }) {
  return (
    <p className="send-row dim">
      {reason} <Button onClick={() => void runWithInputs()}>{t('send.run')}</Button>
    </p>
  )
}

const maxEarlierCharacters = 500
const maxEffects = 30

/** Puts each object of a JSON list on its own line, and leaves strings as they are. */
const breakAfterObjects = (body: string): string =>
  /^[[{]/.test(body)
    ? body.replace(/"(?:\\.|[^"\\])*"|(\[|\},)(?=\{)/g, (text, end) => (end ? `${end}\n` : text))
    : body

function countStatuses(responses: readonly InputResponse[]): string {
  const all = responses.map(formatFullStatus)
  return [...new Set(all)]
    .map((status) => `${all.filter((it) => it === status).length} × ${status}`)
    .join(', ')
}

function Effects({ event }: { event: number }) {
  const { recording, status } = useStepping()
  const trace = useRun((run) => run.reader)
  const changes = useRun((run) => run.changes)
  const effects = useMemo(
    () => listInputEffects(trace, changes, event, recording?.run),
    [trace, changes, event, recording],
  )
  const isComplete = status === 'ready' && recording?.run.steps.cuts.length === 0
  return (
    <>
      <b>{t('send.caused')}</b>
      <ul>
        {effects.slice(0, maxEffects).map(({ row, actor, text, count }, index) => (
          <li key={index}>
            <button type="button" className="send-link" onClick={() => openInTrace(row)}>
              {actor}
            </button>{' '}
            <CodeText text={text} />{' '}
            <span className="dim">
              {t('send.delay', {
                count,
                time: formatDuration(trace.time(row) - trace.time(event)),
              })}
            </span>
          </li>
        ))}
      </ul>
      {effects.length > maxEffects && (
        <p className="dim">{t('send.more', { count: effects.length - maxEffects })}</p>
      )}
      {isComplete && effects.length === 0 && <p className="dim">{t('send.noEffects')}</p>}
      {!isComplete && (
        <p className="dim">
          {t(status === 'ready' || status === 'refused' ? 'send.partialRoute' : 'send.following')}
        </p>
      )}
    </>
  )
}
