/** A table as a grid of pages, with the pages that a statement accesses and its rows. */
import { useMemo } from 'react'
import { t } from '../../../../base/i18n/translate.ts'
import { tones } from '../../parts/colors.ts'
import type { Box } from '../../parts/geometry.ts'
import { Legend, swatchBox } from '../../parts/Legend.tsx'
import { InlineHeading, measureText } from '../../parts/text.tsx'
import { getBoxPath, PageShapes } from './PageShapes.tsx'
import type { PageGrid } from './pages-layout.ts'
import { type Access, getPhase, listAccessedPages, type Shown } from './pages-state.ts'

/** With more pages than this, an outline no longer sets a page apart. */
const maxOutlinedPages = 24

export function PagesTable(props: Shown & { access: Access; grid: PageGrid; area: Box }) {
  const { statement, progress, access, grid, area } = props
  const { table, isScan, isIndexOnly } = access
  const { matches = [], isWrite } = statement
  const pages = useMemo(() => listAccessedPages(statement, access), [statement, access])
  const toBoxes = (numbers: Iterable<number>) =>
    [...new Set(Array.from(numbers, grid.getBoxOfPage))].sort((a, b) => a - b)
  const all = toBoxes(pages)
  const share = isScan || isWrite ? progress : getPhase(progress, 0.75, 1)
  const accessed = new Set(all.slice(0, Math.floor(all.length * share)))
  const found = toBoxes(matches.map(({ page }) => page))
    .filter((box) => accessed.has(box) || (isIndexOnly && progress === 1))
    .map(grid.getBox)
  const unread = Array.from({ length: grid.count }, (_, i) => i).filter((i) => !accessed.has(i))
  const isSchematic = progress === 1 && pages.size > matches.length && pages.size < table.pages
  const title = t('pagesFigure.table', { name: table.name })
  const size = { rows: table.estimatedRows, pages: table.pages, group: grid.group }
  const detail = t('pagesFigure.tableSize', size)
  const pageText = isWrite
    ? t('pagesFigure.written')
    : isSchematic
      ? t('pagesFigure.readSchematic')
      : t('pagesFigure.read')
  const rowText = isWrite ? t('pagesFigure.newRow') : t('pagesFigure.match')
  const y = area.y + area.height + 17
  const legendX = area.x + area.width - measureText(pageText + rowText) - 48
  const page = { x: -6, y: -7.5, width: 11, height: 15 }
  const legend = [
    { text: pageText, mark: <PageShapes boxes={[page]} isAccessed /> },
    { text: rowText, mark: <rect {...getRowMark(swatchBox)} fill={tones.subject.line} /> },
  ]
  return (
    <>
      <PageShapes boxes={unread.map(grid.getBox)} />
      <PageShapes boxes={[...accessed].map(grid.getBox)} isAccessed />
      {matches.length <= maxOutlinedPages && !isIndexOnly && (
        <path d={found.map(getBoxPath).join('')} stroke="var(--ink)" strokeWidth={1.75} />
      )}
      <path d={found.map(getRowMark).map(getBoxPath).join('')} fill={tones.subject.line} />
      <InlineHeading x={area.x} {...{ y, title, detail }} maxWidth={130} right={legendX - 8} />
      <Legend x={legendX} y={y} items={legend} />
    </>
  )
}

const getRowMark = ({ x, y, width, height }: Box): Box => ({
  x: x + width * 0.12,
  y: y + height / 2 - 3.5,
  width: width * 0.76,
  height: 7,
})
