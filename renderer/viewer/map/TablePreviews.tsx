import type { CSSProperties, ReactNode } from 'react'
import { servicesOf } from '../../../app/trace/indexes/lane-order.ts'
import { serviceOf } from '../../../app/trace/target-names.ts'
import { grouped } from '../../../app/trace/text/format-value.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { colourOf } from '../../theme/colours.ts'
import { px } from './layout/constants.ts'
import { sharedLines, spareLines } from './table-preview-lines.ts'
import { type Token, type Tray, trayOf } from './table-previews.ts'

/** Width of a table's name and count beside its rows. */
const besidePx = 116
const rimPx = 22

/** The tables on a disk as they are at this instant, a token a row. */
export function Trays(props: {
  /** Services or instances whose tables they are. */
  keepers: ReadonlySet<string>
  rows: number
  widthPx: number
  /** What ails their database. */
  ails?: ReactNode
}) {
  const { keepers, rows, widthPx, ails } = props
  const tables = useRun((run) => run.tables)
  const shapes = useRun((run) => run.shapes)
  const changes = useRun((run) => run.changes)
  const row = useRun((run) => run.cursorRow)
  const reader = useRun((run) => run.reader)
  const isEnd = useRun((run) => run.cursorRow === run.rows && run.result !== null)
  const checks = useRun((run) => run.result?.checks)
  const missing = checks?.flatMap((check) => check.missing ?? []) ?? []
  const sought = isEnd ? missing.map(({ value }) => value) : []
  const request = row === 0 ? 0 : reader.request(row)
  const own = tables?.seek(row).filter(({ service }) => keepers.has(service)) ?? []
  // A line for the name and one for the rows, or both in one where there is less room.
  const isRoomy = rows >= 2 * own.length
  const room = widthPx - rimPx - (isRoomy ? 0 : besidePx)
  const wishes = spareLines({
    shapes: shapes.filter(({ service }) => keepers.has(service)),
    changes,
  })
  const lines = sharedLines(wishes, rows - 2 * own.length)
  const follows = (event: number) =>
    request !== 0 && event !== 0 && reader.request(event) === request
  const services = servicesOf(reader)
  return own.slice(0, isRoomy ? own.length : rows).map((table, i) => {
    const { service, table: name } = table
    const isSame = (one: { service: string; table: string }) =>
      one.service === service && one.table === name
    const look = { row, follows, missing: missing.filter(isSame), isEnd, sought }
    const tray = trayOf(table, shapes.find(isSame), { widthPx: room, lines: lines[i] ?? 1 }, look)
    return (
      <div
        key={`${service} ${name}`}
        className="map-tray"
        style={{ '--c': colourOf(services, serviceOf(service)) } as CSSProperties}
        title={t('map.of', { name, service })}
      >
        <TrayLine tray={tray} lines={isRoomy ? (lines[i] ?? 1) : 0} ails={i === 0 && ails} />
      </div>
    )
  })
}

const looksOf = ({ isFollowed, isFresh, isMissing }: Token): string =>
  [isFollowed && 'followed', isFresh && 'fresh', isMissing && 'missing'].filter(Boolean).join(' ')

/** With no lines of their own the tokens stand beside the name. */
function TrayLine({ tray, lines, ails }: { tray: Tray; lines: number; ails: ReactNode }) {
  const { table, count, tokens } = tray
  const cells = tokens.map((token) => (
    <i key={`${token.slot} ${token.key}`} className={looksOf(token)}>
      {token.isMissing && <span className="hidden-text">{t('map.missing')} </span>}
      {token.key}
    </i>
  ))
  return (
    <>
      <span className="map-fact">
        <span className="cut">{table}</span>
        {ails}
        {lines === 0 && !ails && <span className="map-tokens">{cells}</span>}
        <b className="num">{grouped(count)}</b>
      </span>
      {lines > 0 && (
        <span className="map-tokens" style={{ height: lines * px.line }}>
          {cells}
        </span>
      )}
    </>
  )
}
