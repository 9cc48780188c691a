import { findStore, getOwn } from '../../../../app/design/whiteboard/board-lookup.ts'
import type { KitTable } from '../../../../app/design/whiteboard/kit-types.ts'
import { t } from '../../../base/i18n/translate.ts'
import { listIndexes } from '../model/board-edits.ts'
import type { BoardDesign } from '../model/design.ts'
import { sum } from '../model/readings.ts'
import { Handle } from './Handle.tsx'
import { PartIcon } from './PartIcon.tsx'
import { useScene } from './scene.ts'

/** Draws a table with its columns and indexes. A crowded board shows only the indexes. */
export function TableBox({ design, table }: { design: BoardDesign; table: KitTable }) {
  const { readings, lit } = useScene()
  const { name, primaryKey, stage } = table
  const { board, system } = design
  const at = board.tables[name]?.at
  const counts =
    readings?.tables?.filter((item) => item.table === name).map(({ rows }) => rows) ?? []
  const notes = new Map(Object.keys(table.columns).map((column) => [column, '']))
  const shardKey = getOwn(board.shardKeys, at ?? '') ?? ''
  if (table.shardKeys.includes(shardKey))
    notes.set(shardKey, t('board.indexKind', { kind: 'shard' }))
  // If the same columns have both kinds of index, the unique one is shown.
  for (const { kind, columns } of listIndexes(board, name).toReversed())
    notes.set(columns.join(', '), t('board.indexKind', { kind }))
  if (primaryKey) notes.set(primaryKey.join(', '), t('board.indexKind', { kind: 'primary' }))
  const unique = board.tables[name]?.unique?.map((columns) => columns.join(', ')) ?? []
  const rows = findStore(system, at)?.kind === 'database' ? [...notes] : []
  return (
    <Handle
      className="board-table"
      target={{ type: 'table', table: name }}
      title={table.summary}
      isLit={lit.has(`table/${name}`)}
    >
      <span className="board-table-head">
        <PartIcon name="grip" size={14} />
        <span className="hidden-text">{t('boardPart.table')}</span>
        <code>{table.label ?? name}</code>
        {at === undefined && stage > design.stage && (
          <small>{t('board.forStage', { stage })}</small>
        )}
        {counts.length > 0 && <small>{t('board.rows', { count: sum(counts) })}</small>}
      </span>
      {rows.map(([columns, note]) => (
        <span
          key={columns}
          className="board-column"
          data-plain={note === ''}
          data-unique={unique.includes(columns)}
        >
          <code>{columns}</code> <small>{note}</small>
        </span>
      ))}
    </Handle>
  )
}
