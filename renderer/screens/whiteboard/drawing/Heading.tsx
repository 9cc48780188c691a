/** The caption above a drawing, and its gauges. */
import type { ReactNode } from 'react'
import { CodeText } from '../../../base/controls/CodeText.tsx'
import { t } from '../../../base/i18n/translate.ts'

import './heading.css'

export interface HeadingProps {
  kind: string
  context: string
  caption: string
  isBusy?: boolean
  action?: ReactNode
  children?: ReactNode
}

export function Heading(props: HeadingProps) {
  const { kind, context, caption, isBusy = false, action, children } = props
  return (
    <div className="board-heading">
      <div className="board-caption">
        <small>
          <b>{kind}</b> · {context}
        </small>
        <p
          role="status"
          aria-busy={isBusy}
          data-picture={isBusy ? 'none' : undefined}
          data-long={caption.length > 75}
        >
          <CodeText text={caption} /> {action}
        </p>
      </div>
      {children}
    </div>
  )
}

/** `p99Ms` is null if too many requests failed, and undefined if nothing has been measured. */
export function LatencyGauge(props: {
  p99Ms: number | null | undefined
  limitMs: number
  /** A preview stops waiting for responses after a second. */
  isPreview?: boolean
  previousMs?: number | null | undefined
}) {
  const { p99Ms, limitMs, previousMs, isPreview } = props
  const valueMs = p99Ms === null ? Number.POSITIVE_INFINITY : (p99Ms ?? 0)
  const scaleMs = limitMs * 3
  return (
    <div className="board-gauge" data-over={valueMs > limitMs}>
      {previousMs && Math.round(previousMs) !== Math.round(valueMs)
        ? t('board.latencyWas', { ms: Math.round(previousMs) })
        : t('board.latency')}
      <p>
        <strong>
          {isPreview && Math.round(p99Ms ?? 0) >= 1000 && '≥'}
          {p99Ms === undefined ? '–' : formatLatency(p99Ms)}
        </strong>{' '}
        {t('board.limit', { ms: limitMs })}
      </p>
      <div>
        <i style={{ width: `${Math.min(1, valueMs / scaleMs) * 100}%` }} />
        <span />
      </div>
    </div>
  )
}

export const formatLatency = (ms: number | null): string =>
  ms === null ? '∞' : `${Math.round(ms)} ms`

export function BillGauge({ bill, budget }: { bill: number | null; budget: number | null }) {
  const isOver = budget !== null && (bill ?? 0) > budget
  return (
    <div className="board-gauge" data-bill data-over={isOver}>
      {t(isOver ? 'board.overBudget' : 'board.bill')}
      <p>
        <strong>{bill === null ? '–' : t('challenge.dollars', { amount: bill })}</strong>{' '}
        {budget !== null && t('board.ofBudget', { budget })}
      </p>
      {budget !== null && (
        <div>
          <i style={{ width: `${Math.min(1, (bill ?? 0) / budget) * 100}%` }} />
        </div>
      )}
    </div>
  )
}
