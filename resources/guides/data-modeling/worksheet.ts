import type {
  FigureState,
  QueryRows,
  Shapes,
  Worksheet,
  WorksheetFigure,
} from '../../../app/content/guide/figure-types.ts'
import {
  arrow,
  bar,
  bigNumber,
  bold,
  box,
  centered,
  circle,
  getVerdictTone,
  groupTones,
  line,
  range,
  rect,
  text,
  undecided,
} from '../shapes.ts'
import { partitionKeyFigure, scansFigure, sortKeyFigure } from './keys.ts'

const orderColumns = ['order_id', 'customer_id', 'product']
const emailKeys: Readonly<Record<string, readonly string[]>> = {
  order: ['order_id'],
  customer: ['customer_id'],
  product: ['customer_id', 'product'],
}

function drawTable(x: number, name: string, columns: readonly string[], rows: QueryRows): Shapes {
  const width = columns.length * 104 + (columns.includes('email') ? 60 : 0)
  return [
    bold(x, 18, name, { size: 14 }),
    rect([x, 28, width, 36 * (rows.length + 1)]),
    [columns, ...rows].map((cells, row) => [
      row > 0 && line([x, 28 + row * 36, x + width, 28 + row * 36], { line: 0.4 }),
      cells.map((cell, at) => [
        /^(old|new)@/.test(cell!) &&
          rect([x + 4 + at * 104, 32 + row * 36, 154, 28], {
            tone: getVerdictTone(cell!.startsWith('new')),
          }),
        text(x + 12 + at * 104, 51 + row * 36, cell!, { isMono: true, isBold: row === 0 }),
      ]),
    ]),
  ]
}

const anomalyFigure: WorksheetFigure = {
  caption: 'After an update of one row, every other copy is out of date.',
  height: 300,
  listQueries: ({ last }) => {
    const orders = 'select * from orders order by order_id'
    if (!last) return ['select distinct email from orders where customer_id = 7', orders]
    const [table, key] = [`emails_by_${last.item.id}`, emailKeys[last.item.id]!.join(', ')]
    return [
      `select distinct emails.email\nfrom orders join ${table} as emails using (${key})\nwhere customer_id = 7`,
      orders,
      `select * from ${table} order by ${key}`,
    ]
  },
  draw: ({ grade: { last }, results: [addresses = [], orders = [], emails = []] }) => {
    const key = last && emailKeys[last.item.id]!
    return [
      key
        ? [
            drawTable(
              1,
              'orders',
              orderColumns,
              orders.map((row) => row.slice(0, 3)),
            ),
            drawTable(446, `emails_by_${last.item.id}`, [...key, 'email'], emails),
            orders.map((order, row) => {
              const match = emails.findIndex((email) =>
                key.every((column, at) => email[at] === order[orderColumns.indexOf(column)]),
              )
              return arrow([313, 82 + row * 36, 445, 82 + match * 36], {
                tone: order[1] === '7' ? 'other' : 'context',
              })
            }),
          ]
        : drawTable(1, 'orders', [...orderColumns, 'email'], orders),
      bigNumber(
        0,
        262,
        String(addresses.length),
        `${addresses.length > 1 ? 'addresses' : 'address'} for customer 7`,
        getVerdictTone(addresses.length === 1),
      ),
      addresses.map(([address], at) =>
        box(
          [190 + at * 170, 244, 158, 36],
          address!,
          { tone: getVerdictTone(address!.startsWith('new')) },
          18,
        ),
      ),
    ]
  },
}

function drawSchema({ question, grade: { items, last } }: FigureState): Shapes {
  if (question.kind !== 'sort') return []
  const given = [
    ['customer_id', 'email'],
    ['order_id', 'customer_id', 'product_id'],
    ['product_id', 'name'],
  ]
  return [
    question.groups.map(({ id }, index) => {
      const [x, tone] = [1 + index * 309, groupTones[index]!]
      const placed = items.filter((item) =>
        question.items.some((other) => other.id === item && other.group === id),
      )
      const wrong = last?.isCorrect === false && last.group === id ? [last.item.id] : []
      const columns = [...given[index]!, ...placed, ...wrong]
      return [
        rect([x, 8, 200, 52 + columns.length * 36], { tone, fill: 'paper' }),
        box([x, 8, 200, 38], id, { tone }),
        text(x + 186, 75, 'key', { anchor: 'end' }),
        columns.map((column, row) => [
          row >= given[index]!.length &&
            rect(
              [x + 6, 55 + row * 36, 188, 30],
              wrong.includes(column) ? { tone: 'failure', isDashed: true } : { tone, line: 0 },
            ),
          text(x + 14, 75 + row * 36, column.replace('-', '_'), {
            isMono: true,
            isBold: row === 0,
          }),
        ]),
      ]
    }),
    arrow([310, 106, 256, 106, 256, 70, 202, 70]),
    arrow([510, 142, 564, 142, 564, 70, 618, 70]),
    [text(214, 62, 'one'), text(268, 124, 'many'), text(518, 160, 'many'), text(582, 62, 'one')],
  ]
}

/** Draws the shape of the data in each kind of store, with the shop's data once it is placed. */
function drawStores({ question, grade }: FigureState): Shapes {
  if (question.kind !== 'sort') return []
  return question.groups.map(({ id, text: name }, index) => {
    const x = 1 + index * 166
    const item = question.items.find(({ group }) => group === id)!
    const isPlaced = grade.items.includes(item.id)
    const tone = groupTones[index]!
    const style = isPlaced ? { tone } : { ...undecided, tone }
    const label = (value: string | undefined): string => (isPlaced ? value! : '')
    const pictures: Shapes[] = [
      [
        ['stock', 'payments'].map((table, at) => [
          box([x + 14, 46 + at * 104, 126, 24], label(table), style, 0),
          range(9).map((cell) =>
            rect(
              [x + 14 + (cell % 3) * 42, 70 + at * 104 + Math.floor(cell / 3) * 17, 42, 17],
              { ...style, line: 0.6, fill: isPlaced && cell > 5 ? 'medium' : 'paper' },
              0,
            ),
          ),
        ]),
        line([x + 77, 121, x + 77, 150], style),
      ],
      ['f3a', '9c1', '07e', 'b52'].map((key, at) => [
        box([x + 10, 50 + at * 46, 42, 30], label(key), style, 15),
        arrow([x + 52, 65 + at * 46, x + 75, 65 + at * 46], style),
        box([x + 76, 50 + at * 46, 68, 30], label('session'), style),
      ]),
      ['lamp\nwatts: 9\nsocket: E27', 'desk\nsize: {w, h}\ncolors: […]'].map((fields, at) =>
        box([x + 18, 46 + at * 96, 118, 84], label(fields), style),
      ),
      [5, 2, 6, 3].map((count, at) => [
        box([x + 10, 50 + at * 46, 36, 30], label(`#${at + 5}`), style),
        range(count).map((cell) =>
          bar([x + 51 + cell * 16, 52 + at * 46, 13, 26], tone, isPlaced ? 'medium' : 'light'),
        ),
      ]),
      [
        line([x + 38, 68, x + 114, 102, x + 38, 138, x + 114, 174, x + 38, 208], style),
        range(5).map((at) => [
          circle(x + 38 + (at % 2) * 76, 68 + at * 35, 22, {
            ...style,
            fill: at % 2 ? 'paper' : 'light',
          }),
          centered(x + 38 + (at % 2) * 76, 72 + at * 35, label(at % 2 ? 'card' : 'user')),
        ]),
      ],
    ]
    return [
      rect([x, 4, 154, 274], { fill: 'none', line: 0.4 }, 10),
      centered(x + 77, 29, name, { isBold: true, size: 14 }),
      pictures[index],
      centered(x + 77, 260, isPlaced ? item.id : '?', { isBold: true, tone }),
    ]
  })
}

export const dataModeling: Worksheet = {
  title: 'Orders of a shop',
  facts: 'The queries run on the embedded PostgreSQL.',
  covers: { open: 'stores', solved: 'stores' },
  figures: {
    anomaly: anomalyFigure,
    columns: {
      caption: 'A column belongs in the table whose key determines it.',
      height: 284,
      draw: drawSchema,
    },
    stores: {
      caption: 'Each store arranges its data for one kind of access.',
      height: 284,
      draw: drawStores,
    },
    'partition-key': partitionKeyFigure,
    'sort-key': sortKeyFigure,
    scans: scansFigure,
  },
}
