import { useEffect, useRef } from 'react'
import { formatOrderWait } from '../../../app/judge/order-wording.ts'
import type { OrderStep } from '../../../app/model/protocol/order-types.ts'
import { HighlightedCode } from '../../base/controls/HighlightedCode.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { selectStep } from './order-search.ts'
import { RowsTable } from './RowsTable.tsx'

const maxResultRows = 8

/** Shows the steps of an order from top to bottom, in one column for each session. */
export function OrderSteps(props: {
  sessions: readonly string[]
  steps: readonly OrderStep[]
  selected: number | null
}) {
  const { sessions, steps, selected } = props
  const area = useRef<HTMLElement>(null)
  const failed = steps.findIndex(({ error }) => error)
  useEffect(() => {
    const rows = area.current!.querySelectorAll(':scope > table > tbody > tr')
    // The area shrinks when the results of further levels arrive.
    const observer = new ResizeObserver(() =>
      rows[selected ?? failed]?.scrollIntoView({ block: 'nearest' }),
    )
    observer.observe(area.current!)
    return () => observer.disconnect()
  }, [selected, failed])
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
    <section ref={area} className="order-steps scroll" tabIndex={0} aria-label={t('races.order')}>
      <table>
        <thead>
          <tr>
            <th>
              <span className="hidden-text">{t('races.stepColumn')}</span>
            </th>
            {sessions.map((name) => (
              <th key={name}>{t('races.session', { name })}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {steps.map((step, index) => (
            <tr
              key={index}
              aria-current={index === selected ? 'step' : undefined}
              data-later={(selected !== null && index > selected) || undefined}
              onClick={() => selectStep(index)}
            >
              <th scope="row">{index + 1}</th>
              {sessions.map((name, session) => (
                <td key={name}>{session === step.session && <StepCell step={step} />}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  )
}

function StepCell({ step }: { step: OrderStep }) {
  const { tag = '', columns = [] } = step.result ?? {}
  const hasCount = columns.length === 0 && /\d$/.test(tag)
  const remark = step.line === null ? t('races.added') : hasCount && tag
  return (
    <div className="order-step">
      <pre>
        {step.continues ? (
          t('orders.continues', { state: step.state })
        ) : (
          <HighlightedCode text={step.sql} language="sql" />
        )}
        {remark && <small className="dim"> {remark}</small>}
      </pre>
      <StepResult step={step} />
    </div>
  )
}

function StepResult({ step }: { step: OrderStep }) {
  const { state, result, error, wait, isBetweenLocks } = step
  if (error)
    return (
      <p className="step-error">
        <Icon name="cross" size={13} />
        {error.message} ({error.code})
      </p>
    )
  if (result === undefined)
    return (
      <p className="step-wait">
        <Icon name={state === 'pauses' ? 'pause' : 'lock'} size={13} />
        {wait
          ? formatOrderWait(t, wait)
          : t('orders.pauses', { isBetweenLocks: `${isBetweenLocks}` })}
      </p>
    )
  const { columns, rows } = result
  if (columns.length === 0) return null
  if (rows.length > 1)
    return (
      <div className="step-rows">
        <RowsTable table={result} maxRows={maxResultRows} />
      </div>
    )
  // A function without a result, such as `pg_advisory_lock`, returns an empty text.
  const values = rows[0]?.map((cell, i) => (cell === '' ? '' : `${columns[i]} = ${cell}`))
  const text = values?.filter(Boolean).join(', ') ?? t('orders.noRows')
  return text !== '' && <p className="step-values">{text}</p>
}
