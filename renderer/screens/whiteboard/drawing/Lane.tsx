/** Draws an arrow with its parts. The pieces between the parts stretch. */
import { type CSSProperties, Fragment } from 'react'
import { Icon } from '../../../base/controls/Icon.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { formatRate } from '../model/describe-parts.ts'
import type { Arrow } from '../model/design-graph.ts'
import { labelStep, quoteStep } from '../model/label-step.ts'
import { causesOverload, type Readings, readArrow, readMachine } from '../model/readings.ts'
import { Handle } from './Handle.tsx'
import { PartCard } from './PartCard.tsx'
import { useScene } from './scene.ts'

const [linePx, maxBandPx] = [2, 22]

/** The busiest operation or call has the widest band. */
export function getBandWidth(readings: Readings | null, rate: number | undefined): number {
  const all = readings?.operations.length ? readings.operations : (readings?.links ?? [])
  const highest = Math.max(1, ...all.map(({ perSecond }) => perSecond))
  const widthPx = Math.round(Math.min(1, (rate ?? 0) / highest) * maxBandPx)
  return widthPx < 4 ? linePx : widthPx
}

export function Band({ widthPx }: { widthPx: number }) {
  const isLine = widthPx === linePx
  const height = widthPx + 10
  return (
    <span className="board-band" data-line={isLine}>
      <i style={{ height: widthPx }} />
      <svg width={12} height={height} aria-hidden="true">
        <path d={isLine ? 'M4 1l7 5-7 5' : `M0 0L12 ${height / 2}L0 ${height}z`} />
      </svg>
    </span>
  )
}

export function Lane({ arrow }: { arrow: Arrow }) {
  const { design, readings, lit } = useScene()
  const { route, hops, firstIndex, from, to, call, followsCall, isIdle } = arrow
  const isLit = route ? lit.has(`route/${route.id}`) : !isIdle
  const isCause = causesOverload(design, readings, arrow)
  const rates = [...hops, null].map((_, count) => readArrow(design, readings, arrow, count))
  const widths = rates.map((rate) => getBandWidth(readings, isLit || isCause ? rate : 0))
  const isNotable = call?.shards && (call.shards !== 'one' || call.to === call.service)
  const needsTimer =
    route?.step.kind === 'job' &&
    route.stops.every((stop) => stop.type === 'call' || stop.hop.part !== 'timer')
  const caller =
    design.mode === 'board' &&
    from.name === route?.from &&
    design.routes.find(({ calls }) => calls.includes(route))
  const sharesTransaction =
    route?.isInTransaction && route.stops.every((stop) => stop.isInTransaction)
  const note =
    (route?.step.kind === 'download' && t('board.directDownload')) ||
    (needsTimer && t('board.neverRuns')) ||
    (isNotable && t('board.toShards', { shards: call.shards })) ||
    (caller &&
      sharesTransaction &&
      t('board.inTransactionOf', { step: quoteStep(design, caller.id) })) ||
    (caller && from.name === design.system.entry && to.kind !== 'service'
      ? t('board.within', { step: quoteStep(design, caller.id) })
      : '')
  const name = route
    ? labelStep(design, route.id)
    : rates[0] === undefined
      ? ''
      : formatRate(rates[0])
  const style = {
    '--label': `${name.length * 7.4 + note.length * 6.6 + 26}px`,
    // The lane has room for its band even while it is not lit, so that a selection moves nothing.
    '--widest': `${getBandWidth(readings, rates[0])}px`,
    '--band': `${widths[0]}px`,
  }
  const passesExternal = route?.step.external && route.store && to.kind !== 'service'
  return (
    <li
      className="board-lane"
      data-lit={isLit}
      data-idle={isIdle || needsTimer}
      data-cause={isCause}
      data-parts={hops.length > 0}
      style={style as CSSProperties}
    >
      <span className="board-label">
        <code>{name}</code> {note}
      </span>
      {widths.map((widthPx, count) => {
        const stop = hops[count]
        const rate = rates[count]
        const band = <Band widthPx={widthPx} />
        if (!route)
          return (
            <span key={count} className="board-piece">
              {band}
            </span>
          )
        const side =
          followsCall && count === 0
            ? 'owner'
            : !stop && call && to.kind === 'service'
              ? 'caller'
              : undefined
        const label = t('board.arrow', {
          step: route.id,
          from: from.name,
          to: to.name,
          position: firstIndex + count + 1,
        })
        return (
          <Fragment key={count}>
            <Handle
              className="board-piece"
              target={{ type: 'slot', route: route.id, index: firstIndex + count, side }}
              isLit={isLit}
              title={route.step.summary}
            >
              <span className="hidden-text">{label}</span>
              {band}
              {isLit && count > 0 && rate !== undefined && rate !== rates[count - 1] && (
                <small className="board-rate" style={{ marginBottom: widthPx / 2 }}>
                  {formatRate(rate)}
                </small>
              )}
              <span className="board-slot" data-picture="none">
                <Icon name="plus" size={14} />
              </span>
            </Handle>
            {stop && <PartCard route={route.id} stop={stop} isLit={isLit} />}
          </Fragment>
        )
      })}
      {passesExternal && (
        <>
          <span className="board-reference">
            <b>{route.step.external}</b>
          </span>
          <span className="board-piece">
            <Band widthPx={widths.at(-1)!} />
          </span>
        </>
      )}
      {isCause && (
        <Pile count={readMachine(readings, readings!.exhausted!.machine)?.backlog ?? 0} />
      )}
    </li>
  )
}

const [dotPx, dotRows, maxDots] = [7, 9, 144]

/** Draws one dot for each waiting request, as far as there is room. */
function Pile({ count }: { count: number }) {
  if (count === 0) return null
  const dots = Math.min(count, maxDots)
  const rows = Math.min(dotRows, Math.ceil(Math.sqrt(dots * 1.5)))
  const width = Math.ceil(dots / rows) * dotPx
  return (
    <span className="board-pile" style={{ maxWidth: width }}>
      <span>
        <svg width={width} height={(rows + 0.5) * dotPx} aria-hidden="true">
          {Array.from({ length: dots }, (_, dot) => {
            const column = Math.floor(dot / rows)
            const row = (dot % rows) + (column % 2) / 2
            return (
              <circle
                key={dot}
                cx={width - (column + 0.5) * dotPx}
                cy={(row + 0.5) * dotPx}
                r={2.8}
              />
            )
          })}
        </svg>
      </span>
      <b>{t('challenge.waiting', { count })}</b>
    </span>
  )
}
