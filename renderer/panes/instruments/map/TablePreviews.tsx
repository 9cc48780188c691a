import type { CSSProperties, ReactNode } from 'react'
import { getServiceOfInstance } from '../../../../app/model/trace/fault-target-names.ts'
import { formatCount } from '../../../../app/model/trace/text/format-value.ts'
import { t } from '../../../base/i18n/translate.ts'
import { getServiceColorByName } from '../../../base/theme/colors.ts'
import { listServicesInColorOrder } from '../../../workspace/current-run/service-order.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { mapDimensionsPx } from './layout/constants.ts'
import {
  countExtraTablePreviewLines,
  distributeTablePreviewLines,
  hasReadableKeys,
} from './table-preview-line-counts.ts'
import {
  buildTablePreview,
  type TablePreviewData,
  type TablePreviewToken,
} from './table-previews.ts'

/** The width of a table's name and row count when they share a line with its rows. */
const inlineLabelPx = 116
const paddingPx = 22

/**
 * Previews a database's tables at the cursor, with a token for each row that has a readable key.
 */
export function DatabaseTablePreviews(props: {
  /** The services or instances that own the tables. */
  owners: ReadonlySet<string>
  rows: number
  widthPx: number
  /** A label for the database's fault state. */
  faultLabel?: ReactNode
}) {
  const { owners, rows, widthPx, faultLabel: ails } = props
  const tables = useRun((run) => run.tables)
  const shapes = useRun((run) => run.shapes)
  const changes = useRun((run) => run.changes)
  const row = useRun((run) => run.cursorRow)
  const reader = useRun((run) => run.reader)
  const isEnd = useRun((run) => run.cursorRow === run.rows && run.result !== null)
  const checks = useRun((run) => run.result?.checks)
  const missing = checks?.flatMap((check) => check.missing ?? []) ?? []
  const missingKeys = isEnd ? missing.map(({ value }) => value) : []
  const request = row === 0 ? 0 : reader.request(row)
  const ownedTables = tables?.seek(row).filter(({ service }) => owners.has(service)) ?? []
  const readable = shapes.filter(
    (shape) => owners.has(shape.service) && hasReadableKeys(shape, changes),
  )
  const incomplete = shapes.filter(
    ({ service, table }) =>
      owners.has(service) && missing.some((it) => it.service === service && it.table === table),
  )
  // The name and the rows each get a line, or share one if space is limited. Missing rows go first.
  const wanted = [...new Set([...incomplete, ...readable])]
  const hasRoom = ownedTables.length + wanted.length <= rows
  const expanded = hasRoom || incomplete.length === 0 ? wanted : incomplete
  const spareRows = rows - ownedTables.length - expanded.length
  const wantedLines = countExtraTablePreviewLines({ shapes: expanded, changes })
  const linesByTable = spareRows < 0 ? [] : distributeTablePreviewLines(wantedLines, spareRows)
  const follows = (event: number) =>
    request !== 0 && event !== 0 && reader.request(event) === request
  const services = listServicesInColorOrder(reader)
  return ownedTables.slice(0, rows).map((table, i) => {
    const { service, table: name } = table
    const isSame = (candidate: { service: string; table: string }) =>
      candidate.service === service && candidate.table === name
    const context = { row, follows, missing: missing.filter(isSame), isEnd, missingKeys }
    const lines = linesByTable[expanded.findIndex(isSame)] ?? 0
    const showsTokens = readable.some(isSame) || context.missing.length > 0
    const availablePx = widthPx - paddingPx - (lines > 0 ? 0 : inlineLabelPx)
    const size = { widthPx: availablePx, lines: Math.max(1, lines) }
    const preview = showsTokens
      ? buildTablePreview(table, shapes.find(isSame), size, context)
      : { table: name, count: table.count, omittedRows: table.count, tokens: [] }
    return (
      <div
        key={`${service} ${name}`}
        className="map-tray"
        style={
          { '--c': getServiceColorByName(services, getServiceOfInstance(service)) } as CSSProperties
        }
        title={t('map.tableOfService', { name, service })}
      >
        <TablePreviewRows preview={preview} lines={lines} faultLabel={i === 0 && ails} />
      </div>
    )
  })
}

const getTokenClass = ({ isFollowed, isFresh, isMissing }: TablePreviewToken): string =>
  [isFollowed && 'followed', isFresh && 'fresh', isMissing && 'missing'].filter(Boolean).join(' ')

/** If `lines` is 0, the tokens appear next to the table name. */
function TablePreviewRows({
  preview,
  lines,
  faultLabel,
}: {
  preview: TablePreviewData
  lines: number
  faultLabel: ReactNode
}) {
  const { table, count, omittedRows, tokens } = preview
  const cells = tokens.map((token) => (
    <i key={`${token.slot} ${token.key}`} className={getTokenClass(token)}>
      {token.isMissing && <span className="hidden-text">{t('map.missing')} </span>}
      {token.key}
    </i>
  ))
  const omitted = omittedRows > 0 && tokens.length > 0 && (
    <i className="more" title={t('map.moreRows', { count: omittedRows })}>
      +{omittedRows}
    </i>
  )
  return (
    <>
      <span className="map-fact">
        <span className="cut">{table}</span>
        {faultLabel}
        {lines === 0 && !faultLabel && (
          <span className="map-tokens">
            {cells}
            {omitted}
          </span>
        )}
        <b className="num">{formatCount(count)}</b>
      </span>
      {lines > 0 && (
        <span className="map-tokens" style={{ height: lines * mapDimensionsPx.line }}>
          {cells}
          {omitted}
        </span>
      )}
    </>
  )
}
