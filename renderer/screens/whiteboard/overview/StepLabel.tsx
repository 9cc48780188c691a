import { Fragment } from 'react'
import { noPartitionKey } from '../../../../app/design/whiteboard/part-catalog.ts'
import type { HopStop } from '../../../../app/design/whiteboard/route-types.ts'
import { Icon } from '../../../base/controls/Icon.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { Handle } from '../drawing/Handle.tsx'
import { useScene } from '../drawing/scene.ts'
import { formatHopTitle, formatRate, summarizeHop } from '../model/describe-parts.ts'
import { describeHopHits } from '../model/describe-readings.ts'
import { labelMachineId, labelService } from '../model/label-machine.ts'
import { describeLeg, getLabelKey, isHarmful, listSlots, readLeg } from './describe-legs.ts'
import { StepNumber } from './Legend.tsx'
import type { Leg } from './list-legs.ts'
import type { LegNumber } from './number-legs.ts'

/** Draws one step of an arrow, with its parts. */
export function StepLabel(props: {
  leg: Leg
  numbers: readonly LegNumber[] | undefined
  neighbors?: readonly Leg[]
  namesEnd?: boolean
}) {
  const { leg, numbers = [], neighbors, namesEnd } = props
  const scene = useScene()
  const { design } = scene
  const labels = design.mode === 'board' ? design.board.drawing?.labels : undefined
  const { route, hops, firstIndex, from, to } = leg
  const [first, ...slots] = listSlots(leg)
  const isLit = numbers.length > 0
  const isCause = isHarmful(scene, leg)
  const rate = (isLit || isCause) && readLeg(scene, leg)
  const nameSlot = (count: number) =>
    t('board.arrow', {
      step: route.id,
      from: labelMachineId(design, from.name),
      to: labelMachineId(design, to.name),
      position: firstIndex + count + 1,
    })
  return (
    <div className="overview-step" data-lit={isLit} data-harm={isCause}>
      <Handle className="overview-slot" target={first!} isLit={isLit} title={route.step.summary}>
        <span className="hidden-text">{nameSlot(0)}</span>
        {isCause && !scene.mark && <Icon name="cross" size={12} />}
        {numbers.map((number) => (
          <StepNumber key={number.position} {...number} />
        ))}{' '}
        {labels?.[getLabelKey(design, leg)]?.trim() || describeLeg(leg, design, neighbors)}{' '}
        {namesEnd && t('overview.inService', { name: labelService(design, to.name) })}{' '}
        {rate ? <small>{formatRate(rate)}</small> : null}
      </Handle>
      {hops.map((stop, count) => (
        <Fragment key={stop.index}>
          <Part route={route.id} stop={stop} isLit={isLit} />
          {slots[count] && scene.accepts?.(slots[count]) && (
            <Handle className="overview-slot" target={slots[count]} isLit={isLit}>
              <span className="hidden-text">{nameSlot(count + 1)}</span>
              <Icon name="plus" size={14} />
            </Handle>
          )}
        </Fragment>
      ))}
      {isCause && scene.mark && <strong>{scene.mark.text}</strong>}
    </div>
  )
}

function Part(props: { route: string; stop: HopStop; isLit: boolean }) {
  const { route, stop, isLit } = props
  const { hop, index } = stop
  const { readings } = useScene()
  // A shared cache shows its hits in its own box.
  const hits = hop.part === 'cache' && !stop.machine && describeHopHits(readings, route, index)
  return (
    <Handle className="overview-part" target={{ type: 'hop', route, index }} isLit={isLit}>
      {formatHopTitle(hop)}{' '}
      <span className="hidden-text">{t('board.onStep', { step: route })}</span>
      {['cache', 'batch', 'timer'].includes(hop.part) && summarizeHop(hop)}
      {hop.part === 'outbox' &&
        t(stop.isInTransaction ? 'overview.sameCommit' : 'overview.ownCommit')}
      {hop.partitionKey &&
        t('overview.partitionKey', {
          key: hop.partitionKey,
          hasKey: String(hop.partitionKey !== noPartitionKey),
        })}
      {hop.onDuplicate === 'skip' && ` ${t('overview.skipsDuplicates')}`}
      {hits && ` · ${hits}`}
    </Handle>
  )
}
