import type { FigureState, Shapes, Worksheet } from '../../../app/content/guide/figure-types.ts'
import {
  actor,
  arrow,
  bar,
  bold,
  box,
  centered,
  cross,
  groupTones,
  line,
  range,
  rect,
  text,
  undecided,
} from '../shapes.ts'
import { repairFigures } from './repairs.ts'

const resources = ['/rooms', '/rooms/12', '/bookings', '/bookings/81']
const flow = [
  ['search', 0, '200 a list of rooms'],
  ['view', 1, '200 the room'],
  ['book', 2, '201 /bookings/81'],
  ['extend', 3, '200 the booking'],
  ['cancel', 3, '204 No Content'],
] as const

/** Each request ends at the resource that the learner chose, and gets the chosen method. */
function drawFlow({ question, grade: { items, last } }: FigureState): Shapes {
  if (question.kind !== 'sort') return []
  const asksForPaths = question.id === 'paths'
  const getX = (resource: number): number => 390 + resource * 122
  return [
    rect([326, 1, 493, 324], { line: 0 }, 10),
    bold(338, 20, 'booking service'),
    actor([126, 28, 88, 30], 'guest'),
    line([170, 58, 170, 322], undecided),
    resources.map((path, at) => [
      line([getX(at), 58, getX(at), 322], undecided),
      box(
        [getX(at) - 54, 28, 108, 30],
        path,
        asksForPaths ? { tone: groupTones[at]! } : { fill: 'paper' },
      ),
    ]),
    flow.map(([id, resource, response], row) => {
      const y = 88 + row * 52
      const item = question.items.find((other) => other.id === id)!
      const isPlaced = items.includes(id)
      const isWrong = !isPlaced && last?.item.id === id
      const group = question.groups.findIndex(
        (other) => other.id === (isWrong ? last.group : item.group),
      )
      const tone = isWrong ? 'failure' : groupTones[group]!
      const method = asksForPaths ? '' : `${question.groups[group]!.id.toUpperCase()} `
      const target = asksForPaths ? group : resource
      return [
        bold(0, y + 4, item.text),
        isPlaced || isWrong
          ? [
              arrow([170, y, getX(target) - 1, y], { tone, line: 1.8 }),
              bold(180, y - 7, method + resources[target], { isMono: true, tone }),
              isWrong && cross(getX(target) + 12, y),
              isPlaced &&
                !asksForPaths && [
                  arrow([getX(target), y + 16, 171, y + 16], undecided),
                  bar([186, y + 8, response.length * 6.4 + 14, 16], 'context', 'paper'),
                  text(192, y + 20, response, { size: 12 }),
                ],
            ]
          : [
              arrow([170, y, asksForPaths ? 300 : getX(resource) - 1, y], undecided),
              text(180, y - 7, '?'),
            ],
      ]
    }),
  ]
}

const connections = [
  ['partners', 'travel sites', 'Rooms'],
  ['prices', 'Search', 'Pricing'],
  ['invoices', 'Bookings', 'Mailer'],
  ['desk', 'front desk', 'Bookings'],
] as const

function drawConnection(index: number, y: number): Shapes {
  const tone = groupTones[index]!
  const label = (value: string): Shapes => centered(410, y + 36, value)
  return [
    [
      [-12, 0, 12].map((dy) => arrow([140, y + dy, 349, y + dy], { tone })),
      box([350, y - 18, 120, 36], 'HTTP cache', { tone }),
      arrow([470, y, 679, y], { tone }),
      label('REST: a cache answers repeated reads from any client.'),
    ],
    [
      arrow([140, y - 8, 679, y - 8], { tone }),
      arrow([680, y + 8, 141, y + 8], { tone }),
      range(36).map((at) => bar([170 + at * 13.5, y - 13 + (at % 2) * 16, 10, 10], tone, 'solid')),
      label('gRPC: many small requests and responses share one connection.'),
    ],
    [
      arrow([140, y, 319, y], { tone }),
      rect([320, y - 18, 180, 36], { tone }),
      range(6).map((at) => bar([474 - at * 24, y - 11, 18, 22], tone)),
      line([500, y, 650, y], undecided),
      cross(662, y),
      label('Queue: the invoices wait while the mailer is down.'),
    ],
    [
      rect([140, y - 13, 540, 26], { tone }, 0),
      [190, 300, 540].map((x) => [
        arrow([x + 40, y, x, y], { tone }),
        bar([x + 40, y - 7, 20, 14], tone, 'solid'),
      ]),
      label('Server push: each booking arrives over an open connection.'),
    ],
  ][index]
}

const drawStyles = ({ grade }: FigureState): Shapes =>
  [2, 0, 3, 1].map((index, row) => {
    const [id, from, to] = connections[index]!
    const y = 26 + row * 80
    return [
      grade.items.includes(id)
        ? drawConnection(index, y)
        : [line([140, y, 680, y], undecided), centered(410, y - 8, '?')],
      (index % 3 === 0 ? actor : box)([1, y - 22, 139, 44], from),
      box([680, y - 22, 139, 44], to),
    ]
  })

export const apiDesign: Worksheet = {
  title: 'Hotel bookings',
  facts: 'Guests find, book, change, and cancel rooms.',
  covers: { open: 'paths', solved: 'methods' },
  figures: {
    paths: {
      caption: 'Each step of the flow addresses one resource.',
      height: 328,
      draw: drawFlow,
    },
    methods: {
      caption: 'The method says what happens to the resource.',
      height: 328,
      draw: drawFlow,
    },
    ...repairFigures,
    styles: {
      caption: 'The style depends on who calls and who waits.',
      height: 312,
      draw: drawStyles,
    },
  },
}
