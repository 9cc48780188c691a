import { usesMachine } from '../../../../app/design/whiteboard/edit-machines.ts'
import type { HopStop } from '../../../../app/design/whiteboard/route-types.ts'
import { t } from '../../../base/i18n/translate.ts'
import { formatHopTitle, summarizeHop } from '../model/describe-parts.ts'
import { describeHopHits } from '../model/describe-readings.ts'
import { isExhausted, readMachine } from '../model/readings.ts'
import { getTargetAttributes, Handle } from './Handle.tsx'
import { normalBacklog } from './MachineBox.tsx'
import { Meters, Price } from './Meters.tsx'
import { PartIcon } from './PartIcon.tsx'
import { useScene } from './scene.ts'

const broker = { kind: 'broker', name: 'broker' } as const

/** Draws a part on an arrow, together with the cache or the broker that it uses. */
export function PartCard({ route, stop, isLit }: { route: string; stop: HopStop; isLit: boolean }) {
  const scene = useScene()
  const { design, readings } = scene
  const { hop, index } = stop
  const target = { type: 'hop', route, index } as const
  const own =
    stop.machine && ['cache', 'log', 'broker'].includes(stop.machine.kind) ? stop.machine : null
  const machine = own?.kind === 'log' ? broker : own
  const boxes = [...new Set([own ?? [], machine ?? []].flat())]
  const hits = hop.part === 'cache' && describeHopHits(readings, route, index)
  const topic = readings?.links.find(
    (link) => link.step === route && link.hop === index && link.to.startsWith('broker/'),
  )
  const backlog = readMachine(readings, topic?.to ?? '')?.backlog ?? 0
  const { resource, machine: exhausted } = readings?.exhausted ?? {}
  const isFull =
    resource === 'consumers'
      ? exhausted === topic?.to
      : boxes.some((box) => isExhausted(design, readings, box))
  // The price of a machine appears only on the first part that uses it.
  const hops = design.mode === 'board' ? Object.values(design.board.routes).flat() : []
  // A cache that stores a table has its own box, which shows the price.
  const tables = design.mode === 'board' ? Object.values(design.board.tables) : []
  const billed = boxes
    .filter(({ kind, name }) => kind !== 'cache' || tables.every(({ at }) => at !== name))
    .filter((box) => hops.find((other) => usesMachine(other, box)) === hop)
  const summary = summarizeHop(hop)
  return (
    <div className="board-part" data-exhausted={isFull} {...getTargetAttributes(scene, target)}>
      <Handle className="board-title" target={target} isLit={isLit}>
        <PartIcon name={hop.part} />
        <b>{formatHopTitle(hop)}</b>
        <span className="hidden-text">{t('board.onStep', { step: route })}</span>
        <Price boxes={billed} />
      </Handle>
      {summary !== '' && (
        <span className="board-detail">
          {summary} <b>{hits}</b>
        </span>
      )}
      {machine && (
        <Handle
          className="board-host"
          target={{ type: 'machine', machine }}
          title={t('challenge.settingsOf', { name: machine.name })}
        >
          <span className={machine.name !== 'cache' ? 'board-detail' : 'hidden-text'}>
            {machine.name}
          </span>
          <Meters box={machine} />
        </Handle>
      )}
      {backlog > normalBacklog && (
        <span className="board-detail" data-harm={isFull}>
          {t('challenge.waiting', { count: backlog })}
        </span>
      )}
    </div>
  )
}
