import { useLayoutEffect } from 'react'
import { isHandDrawn } from '../../../../app/design/whiteboard/empty-board.ts'
import type { ResolvedRoute } from '../../../../app/design/whiteboard/route-types.ts'
import { useElementSize } from '../../../base/controls/use-element-size.ts'
import { t } from '../../../base/i18n/translate.ts'
import { formatRate } from '../model/describe-parts.ts'
import type { BoardDesign } from '../model/design.ts'
import { type DesignGraph, getBoxKey } from '../model/design-graph.ts'
import { layOutTrees, type Tree } from '../model/lay-out-trees.ts'
import { toMachinePlace } from '../model/targets.ts'
import { fitDrawing } from './fit-drawing.ts'
import { Handle } from './Handle.tsx'
import { Band, getBandWidth, Lane } from './Lane.tsx'
import { Cylinder, MachineBox } from './MachineBox.tsx'
import { PartIcon } from './PartIcon.tsx'
import { type Scene, SceneContext, useScene } from './scene.ts'
import { TableBox } from './TableBox.tsx'
import './drawing.css'
import './boxes.css'
import './fit-drawing.css'

/** Returns the keys of some routes, and of the boxes and tables that they touch. */
export function listLitKeys({ arrows }: DesignGraph, routes: readonly ResolvedRoute[]): string[] {
  return arrows.flatMap(({ route, from, to }) =>
    route && routes.some(({ id }) => id === route.id)
      ? [
          `route/${route.id}`,
          getBoxKey(from),
          getBoxKey(to),
          ...route.step.tables.map((name) => `table/${name}`),
        ]
      : [],
  )
}

/** Draws a design with one lane for each step. */
export function Drawing({ scene, graph }: { scene: Scene; graph: DesignGraph }) {
  const { design } = scene
  const { ref } = useElementSize<HTMLDivElement>()
  useLayoutEffect(() => fitDrawing(ref.current!))
  const [main, ...others] = layOutTrees(graph)
  // If nothing else lies below a database, its standby has room for a box.
  const store = main?.children.length === 1 ? main.children[0]!.box : undefined
  const standby = store?.kind === 'database' && design.system.databases?.[store.name]?.standby
  const space = { type: 'board' } as const
  return (
    <SceneContext value={scene}>
      <div ref={ref} className="board-frame" tabIndex={scene.isEditable ? -1 : 0}>
        {main && (
          <div className="board-drawing">
            <Users entry={main} />
            <Subtree tree={main} />
            {standby && (
              <div
                className="board-standby-box"
                data-target={JSON.stringify(toMachinePlace('database', store.name))}
              >
                <small className="board-replication">{t('board.everyCommit')}</small>
                <Cylinder>
                  <b>{t('board.standbyTitle')}</b>
                  <small>{t('board.noReads', { zone: standby })}</small>
                </Cylinder>
              </div>
            )}
            <div className="board-spare">
              {design.mode === 'board' && !isHandDrawn(design.board) && (
                <UnplacedTables design={design} />
              )}
              {others.map((tree) => (
                <Subtree key={getBoxKey(tree.box)} tree={tree} />
              ))}
            </div>
          </div>
        )}
        {scene.accepts?.(space) && (
          <Handle className="board-space" target={space}>
            {t('board.emptySpace')}
          </Handle>
        )}
      </div>
    </SceneContext>
  )
}

export function UnplacedTables({ design }: { design: BoardDesign }) {
  const unplaced = design.kit.tables.filter(({ name }) => !design.board.tables[name])
  return (
    unplaced.length > 0 && (
      <div className="board-unplaced">
        <small>
          {t(
            unplaced.some(({ stage }) => stage <= design.stage)
              ? 'board.dragTable'
              : 'board.laterTables',
          )}
        </small>
        {unplaced.map((table) => (
          <TableBox key={table.name} design={design} table={table} />
        ))}
      </div>
    )
  )
}

function Users({ entry }: { entry: Tree }) {
  const { design, readings, lit, isEditable } = useScene()
  const measured = readings?.operations ?? []
  const lanes = entry.children.flatMap(({ arrows }) => arrows)
  // Each operation faces the highest of its arrows.
  const operations =
    design.mode === 'board'
      ? design.operations
          .filter(({ name }) => lit.has(`operation/${name}`))
          .map((item) => ({
            ...item,
            lane: lanes.findIndex(({ route }) => item.calls.some(({ id }) => id === route?.id)),
          }))
      : measured.map(({ method }) => ({ name: method, summary: '', lane: -1 }))
  return (
    <div className="board-users">
      <b>
        <PartIcon name="users" size={22} /> {t('challenge.users')}{' '}
        {operations.length === 0 && <Band widthPx={getBandWidth(null, 0)} />}
      </b>
      {operations.map(({ name, summary, lane }) => {
        const rate = readings?.operations.length
          ? (measured.find(({ method }) => method === name)?.perSecond ?? 0)
          : undefined
        const isLit = lit.has(`operation/${name}`)
        const hasBand = isLit || design.mode === 'code'
        return (
          <div key={name} className="board-operation" data-lit={hasBand} data-lane={lane}>
            <Handle
              target={{ type: 'operation', operation: name }}
              isLit={isLit}
              title={summary}
              aria-pressed={isEditable ? isLit : undefined}
            >
              <code>{name}</code>{' '}
              <span className="board-operation-rate">{rate !== undefined && formatRate(rate)}</span>
            </Handle>
            <Band widthPx={getBandWidth(readings, hasBand ? rate : 0)} />
            {isLit && (
              <small className="board-summary" lang="en">
                {summary}
              </small>
            )}
          </div>
        )
      })}
    </div>
  )
}

function Subtree({ tree: { box, isReference, children } }: { tree: Tree }) {
  return (
    <div className="board-tree" data-leaf={children.length === 0}>
      <MachineBox box={box} isReference={isReference} />
      {children.length > 0 && (
        <div className="board-branches">
          {children.map((child, index) => (
            <div key={getBoxKey(child.box)} className="board-branch">
              <ol className="board-lanes">
                {child.arrows.map((arrow, lane) => (
                  <Lane key={lane} arrow={arrow} />
                ))}
              </ol>
              {child.box.kind === 'replicas' && !child.isReference && index > 0 && (
                <small className="board-replication">{t('board.everyCommit')}</small>
              )}
              <Subtree tree={child} />
            </div>
          ))}
        </div>
      )}
    </div>
  )
}
