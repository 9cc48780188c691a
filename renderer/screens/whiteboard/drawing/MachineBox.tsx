import type { HTMLAttributes } from 'react'
import { findStore, getOwn } from '../../../../app/design/whiteboard/board-lookup.ts'
import { Icon } from '../../../base/controls/Icon.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { describePlace, describeShards, describeSize } from '../model/describe-parts.ts'
import { describeCacheHits } from '../model/describe-readings.ts'
import { type Box, getBoxKey, isSameBox, listMachines } from '../model/design-graph.ts'
import { formatBoxName } from '../model/label-machine.ts'
import { labelChoice } from '../model/label-step.ts'
import { isExhausted, readBox, sum } from '../model/readings.ts'
import { toMachinePlace } from '../model/targets.ts'
import { getTargetAttributes, Handle } from './Handle.tsx'
import { Meters, Price } from './Meters.tsx'
import { PartIcon } from './PartIcon.tsx'
import { getServiceColor, useScene } from './scene.ts'
import { TableBox } from './TableBox.tsx'

/** A machine that keeps up can have this many requests in progress. */
export const normalBacklog = 5

export function Cylinder({ children, ...rest }: HTMLAttributes<HTMLDivElement>) {
  const cap = (d: string) => (
    <svg viewBox="0 0 180 20" preserveAspectRatio="none" aria-hidden="true">
      <path d={d} />
    </svg>
  )
  return (
    <div className="board-cylinder" {...rest}>
      {cap('M0 10a90 10 0 0 0 180 0a90 10 0 0 0-180 0')}
      <div>{children}</div>
      {cap('M0 10a90 10 0 0 0 180 0')}
    </div>
  )
}

export function MachineBox({ box, isReference }: { box: Box; isReference: boolean }) {
  const scene = useScene()
  const { design, readings, lit } = scene
  const { kind, name } = box
  if (isReference || kind === 'external' || kind === 'unplaced' || kind === 'local') {
    const table = kind === 'unplaced' && name.split(', ')[0]
    return (
      <span
        className="board-reference"
        data-kind={kind}
        {...(table && getTargetAttributes(scene, { type: 'table', table }))}
      >
        {kind === 'service' && (
          <i className="swatch" style={{ background: getServiceColor(design, name) }} />
        )}
        <b>{formatBoxName(design, box)}</b> <small>{t('board.reference', { kind })}</small>
      </span>
    )
  }
  const target = toMachinePlace(kind === 'replicas' ? 'database' : kind, name)
  const count = listMachines(design, box).length
  const title =
    kind === 'replicas' ? t('board.replicaCount', { count }) : formatBoxName(design, box)
  const measured = readBox(design, readings, box)
  const backlog = sum(measured.map((item) => item.backlog))
  const isFull = isExhausted(design, readings, box)
  const standby = kind === 'database' && getOwn(design.system.databases, name)?.standby
  const isStore = kind === 'database' || kind === 'replicas' || kind === 'objectStore'
  const content = (
    <>
      <Handle className="board-title" target={target} isLit={lit.has(getBoxKey(box))}>
        {kind === 'service' && (
          <i className="swatch" style={{ background: getServiceColor(design, name) }} />
        )}
        {!isStore && kind !== 'service' && <PartIcon name={kind === 'broker' ? 'queue' : kind} />}
        {kind !== 'replicas' && kind !== 'objectStore' && (
          <span className="hidden-text">{t('challenge.kind', { kind })}</span>
        )}
        <b className="cut">{title}</b>
        {kind === 'database' && (
          <small className="board-role">
            {t(count > 0 ? 'challenge.primaryRow' : 'board.unused')}
          </small>
        )}
        <Price boxes={[box]} />
      </Handle>
      {kind === 'service' && <ServiceDecisions name={name} />}
      {!isStore && (
        <span className="board-detail">
          {describeSize(design, box)} <b>{describeCacheHits(measured)}</b>
        </span>
      )}
      {kind !== 'log' && <Meters box={box} />}
      {!isStore && backlog > normalBacklog && (
        <span className="board-detail" data-harm={isFull}>
          {t('challenge.waiting', { count: backlog })}
        </span>
      )}
      {standby && (
        <span className="board-standby" title={t('board.standbyHelp')}>
          {t('board.standby', { zone: standby })}
        </span>
      )}
      {design.mode === 'board' &&
        design.kit.tables
          .filter((table) =>
            isSameBox(
              box,
              findStore(design.system, design.board.tables[table.name]?.at) ?? undefined,
            ),
          )
          .map((table) => <TableBox key={table.name} design={design} table={table} />)}
    </>
  )
  const attributes = {
    ...getTargetAttributes(scene, target),
    'data-kind': kind,
    'data-exhausted': isFull,
  }
  if (isStore) return <Cylinder {...attributes}>{content}</Cylinder>
  return (
    <div className="board-box" {...attributes}>
      {content}
    </div>
  )
}

/** Shows the shards of a service, and the choices that select its code. */
export function ServiceDecisions({ name }: { name: string }) {
  const { design } = useScene()
  const hasShards = getOwn(design.system.services, name)?.shards !== undefined
  if (design.mode === 'code')
    return hasShards && <span className="board-shards">{describeShards(design, name)}</span>
  // Only one route of a step lists its choices, but they apply wherever the step runs.
  const steps = design.routes.filter(({ service }) => service === name).map(({ step }) => step)
  const code = [
    ...design.operations.filter(({ service }) => service === name),
    ...design.routes.filter(({ step }) => steps.includes(step)),
  ]
  return (
    <>
      {hasShards && (
        <Handle className="board-shards" target={{ type: 'shardKey', service: name }}>
          {describeShards(design, name)}
        </Handle>
      )}
      {[...new Set(code.flatMap(({ drawnChoices = [] }) => drawnChoices))].map((choice) => (
        <Handle key={choice} className="board-choice" target={{ type: 'choice', choice }}>
          {describePlace(design, { type: 'choice', choice })?.title ??
            t('board.chooseOption', { choice: labelChoice(choice) })}
          <Icon name="down" size={12} />
        </Handle>
      ))}
    </>
  )
}
