import type { HistoryViewData } from '../../../app/protocol/lab-views.ts'
import { formatTime } from '../../../app/trace/text/format-value.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import type { DrawingProps } from './drawing-props.ts'
import { computeHistoryState, type ShownOperation } from './history-state.ts'

const rowPx = 26
const clientPx = 56
const characterPx = 6.2
const minBarPx = 4
/** The height of the verdict, the axis, and the legend. */
const otherPx = 84
const minOperations = 6

const formatMs = (ms: number): string => formatTime(Math.round(ms * 1_000))

const getLabel = ({ label, order, status }: ShownOperation): string =>
  `${status === 'violation' ? '✗ ' : order === undefined ? '' : `${order}. `}${label}`

const describe = (operation: ShownOperation): string =>
  t('labViews.operation', {
    label: getLabel(operation),
    status: operation.status,
    from: formatMs(operation.startMs),
    to: formatMs(operation.endMs ?? 0),
  })

/** Draws each operation as a bar from its request to its response, with its client and label. */
export function HistoryDrawing({ data, row, widthPx, heightPx }: DrawingProps<HistoryViewData>) {
  const nowMs = useRun(({ reader }) =>
    row > 0 && row <= reader.count ? reader.time(row) / 1_000 : 0,
  )
  const plotPx = widthPx - clientPx
  const capacity = Math.max(minOperations, Math.floor((heightPx - otherPx) / rowPx))
  const state = computeHistoryState(data, row, nowMs, capacity)
  const { operations, fromMs, toMs, violation, key, omitted } = state
  if (operations.length === 0) return <p className="dim">{t('labViews.noOperations')}</p>
  const getX = (ms: number) =>
    ((Math.min(ms, toMs) - fromMs) / (toMs - fromMs)) * (plotPx - minBarPx)
  return (
    <div className="history-view">
      {violation && (
        <p className="view-failure">{t('labViews.notLinearizable', { label: violation.label })}</p>
      )}
      <ul>
        {operations.map((operation) => (
          <Operation key={operation.index} operation={operation} getX={getX} plotPx={plotPx} />
        ))}
      </ul>
      <p className="history-axis num" style={{ marginLeft: clientPx }}>
        <span>{formatMs(fromMs)}</span>
        <span>{formatMs(toMs)}</span>
      </p>
      <p className="view-legend">
        {key !== undefined && <span>{t('labViews.historyKey', { key })}</span>}
        {omitted > 0 && <span>{t('labViews.earlierOperations', { count: omitted })}</span>}
        {violation && <span>{t('labViews.numbersAreOrder')}</span>}
        {operations.some(({ status }) => status === 'unknown') && (
          <span>
            <i className="legend-stored" />
            {t('labViews.unknownOutcome')}
          </span>
        )}
      </p>
    </div>
  )
}

function Operation(props: {
  operation: ShownOperation
  getX: (ms: number) => number
  plotPx: number
}) {
  const { operation, getX, plotPx } = props
  const { client, status, startMs, endMs = Infinity } = operation
  const label = getLabel(operation)
  const x = getX(startMs)
  return (
    <li className={`history-operation ${status}`} title={describe(operation)}>
      <b className="cut" style={{ width: clientPx }}>
        {client}
      </b>
      <svg width={plotPx} height={rowPx} role="img" aria-label={describe(operation)}>
        <rect x={x} y={15} width={Math.max(minBarPx, getX(endMs) - x)} height={7} rx={2} />
        <text x={Math.max(0, Math.min(x, plotPx - label.length * characterPx))} y={11}>
          {label}
        </text>
      </svg>
    </li>
  )
}
