/** Draws what PostgreSQL reads for each choice of keys. */
import type {
  QueryRows,
  Shapes,
  ShapeTone,
  WorksheetFigure,
} from '../../../app/content/guide/figure-types.ts'
import {
  arrow,
  bar,
  bigNumber,
  bold,
  box,
  centered,
  cylinder,
  getVerdictTone,
  line,
  range,
  rect,
  text,
  undecided,
} from '../shapes.ts'

const explain = (query: string): string =>
  `explain (analyze, costs off, timing off, buffers off, summary off)\n${query}`
const explainLatest = (table: string): string =>
  explain(`select * from ${table}\nwhere customer_id = 7\norder by placed_at desc limit 5`)

/** Returns the rows that a plan read in each partition, including those that a filter removed. */
export function countRowsRead(plan: QueryRows): number[] {
  const counts = [0, 0, 0, 0]
  let partition = 0
  for (const step of plan.map(String)) {
    const scan = / on \w+_(\d) .*actual rows=(\d+)/.exec(step)
    if (scan) partition = Number(scan[1])
    counts[partition]! += Number(scan?.[2] ?? /Rows Removed by Filter: (\d+)/.exec(step)?.[1] ?? 0)
  }
  return counts
}

const sum = (counts: readonly number[]): number => counts.reduce((a, b) => a + b, 0)
const format = (count: number): string => count.toLocaleString('en-US')
const rowsPerCell = 20

/** Draws a partition's rows as cells, and colors as many as the query read. */
const drawCells = (
  x: number,
  y: number,
  stored: number,
  read: number,
  tone: ShapeTone,
  columns: number,
  size: number,
): Shapes =>
  range(Math.ceil(stored / rowsPerCell)).map((at) =>
    rect(
      [x + (at % columns) * size, y + Math.floor(at / columns) * size, size - 2, size - 2],
      at * rowsPerCell < read
        ? { tone, fill: tone === 'failure' ? 'medium' : 'solid', line: 0 }
        : { fill: 'paper', line: 0.4 },
      1.5,
    ),
  )

const countByPartition = (table: string): string =>
  `select count(*), count(*) filter (where placed_on = (select max(placed_on) from history))
   from ${table} group by tableoid order by tableoid`

export const partitionKeyFigure: WorksheetFigure = {
  caption: 'The partition key decides where reads and writes go.',
  height: 326,
  listQueries: ({ last }) => {
    const table = `by_${last?.item.id.replace('-', '_')}`
    return last ? [explainLatest(table), countByPartition(table)] : []
  },
  draw: ({ results: [plan, counts] }) => {
    const read = countRowsRead(plan ?? [])
    const writes = counts?.map((row) => Number(row[1])) ?? []
    const asked = read.filter(Boolean).length
    const tone = getVerdictTone(asked === 1)
    const busiest = Math.max(...writes) / sum(writes)
    return [
      box([160, 2, 300, 32], 'The five latest orders of customer 7', { fill: 'paper' }, 16),
      box([160, 292, 300, 32], 'The new orders of today', { fill: 'paper' }, 16),
      range(4).map((at) => {
        const x = 1 + at * 158
        return [
          cylinder([x, 76, 144, 164], counts ? '' : `partition ${at}`, counts ? {} : undecided),
          counts && [
            read[at]! > 0 && arrow([250 + at * 40, 34, x + 72, 74], { tone }),
            centered(x + 72, 112, `${format(read[at]!)} rows read`, { isBold: true }),
            drawCells(x + 13, 122, Number(counts[at]![0]), read[at]!, tone, 10, 12),
            centered(x + 72, 226, `${writes[at]} writes`),
            writes[at]! > 0 &&
              arrow([250 + at * 40, 292, x + 72, 243], {
                tone: busiest > 0.5 ? 'failure' : 'other',
                line: 1 + writes[at]! / 16,
              }),
          ],
        ]
      }),
      counts && [
        bigNumber(
          650,
          90,
          format(sum(read)),
          `rows read in ${asked} ${asked > 1 ? 'partitions' : 'partition'}`,
          tone,
        ),
        bigNumber(
          650,
          196,
          `${Math.round(busiest * 100)}%`,
          'of the writes go to',
          busiest > 0.5 ? 'failure' : 'other',
        ),
        text(650, 235, 'the busiest partition'),
        text(650, 313, `Each cell is ${rowsPerCell} rows.`),
      ],
    ]
  },
}

export const sortKeyFigure: WorksheetFigure = {
  caption: 'The sort key decides whether the latest orders are adjacent.',
  height: 300,
  listQueries: ({ last }) => [
    explainLatest(last ? `sorted_by_${last.item.id}` : 'by_customer_id'),
    `select rank() over (order by placed_at) from by_customer_id where customer_id = 7
     order by ${last?.item.text.replace(/[`()]/g, '') ?? 'md5(order_id)'}`,
  ],
  draw: ({ grade: { last }, results: [plan = [], rows = []] }) => {
    const read = sum(countRowsRead(plan))
    const tone = getVerdictTone(read < rows.length)
    const step = 620 / rows.length
    const left = (rows.length - read) * step
    return [
      bold(
        0,
        18,
        `The ${rows.length} orders of customer 7, ${last ? `sorted by ${last.item.text.replaceAll('`', '')}` : 'in no particular order'}`,
        { size: 14 },
      ),
      text(0, 38, 'A taller bar is a later order. The query needs the five violet ones.'),
      bar([left, 54, read * step, 196], tone, 'light'),
      rows.map(([rank], at) => {
        const [height, isNeeded] = [10 + Number(rank) * 3.5, Number(rank) > rows.length - 5]
        return bar(
          [at * step + 1.5, 250 - height, step - 3, height],
          isNeeded ? 'other' : 'context',
          isNeeded ? 'solid' : 'medium',
        )
      }),
      arrow([620, 264, left, 264], { tone, line: 2 }),
      bold(620, 288, 'read by PostgreSQL', { anchor: 'end', tone }),
      bigNumber(660, 150, String(read), 'rows read to return 5', tone),
    ]
  },
}

const filters = [
  ['one-order', "order_id = 'c4ca4238'"],
  ['month', "customer_id = 7 and placed_at >= '2025-03-01' and placed_at < '2025-04-01'"],
  ['all-lamps', "product = 'lamp'"],
  ['own-lamps', "customer_id = 7 and product = 'lamp'"],
] as const

export const scansFigure: WorksheetFigure = {
  caption: 'One choice of keys cannot make every query cheap.',
  height: 316,
  listQueries: () => [
    ...filters.map(([, filter]) => explain(`select * from sorted_by_date\nwhere ${filter}`)),
    countByPartition('sorted_by_date'),
  ],
  draw: ({ question, grade: { items, isComplete }, results }) => [
    text(0, 16, `Each cell is ${rowsPerCell} rows.`),
    range(4).map((at) => bold(250 + at * 124, 16, `partition ${at}`)),
    bold(820, 16, 'rows read', { anchor: 'end' }),
    filters.map(([id], row) => {
      const y = 38 + row * 72
      const read = countRowsRead(results[row]!)
      const tone = isComplete ? getVerdictTone(!read.every(Boolean)) : 'other'
      return [
        line([0, y - 10, 820, y - 10], { line: 0.3 }),
        bold(0, y + 18, question.items.find((item) => item.id === id)!.text),
        items.includes(id) && text(0, y + 37, 'You expect a full scan.', { tone: 'other' }),
        results.at(-1)!.map(([stored], at) => {
          const expected = items.includes(id) ? Number(stored) : 0
          return drawCells(
            250 + at * 124,
            y,
            Number(stored),
            isComplete ? read[at]! : expected,
            tone,
            12,
            9,
          )
        }),
        bold(820, y + 28, isComplete ? format(sum(read)) : '?', { anchor: 'end', size: 20, tone }),
      ]
    }),
  ],
}
