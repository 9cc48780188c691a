import type { FigureState, Shapes, Worksheet } from '../../../app/content/guide/figure-types.ts'
import {
  actor,
  arrow,
  bold,
  box,
  centered,
  groupTones,
  line,
  rect,
  text,
  undecided,
} from '../shapes.ts'
import { drawShop, type Incident, middleware, modules, programSizes } from './shop.ts'

function drawNouns({ question, grade: { items, isComplete } }: FigureState): Shapes {
  if (question.kind !== 'select') return []
  return [
    actor([350, 2, 120, 34], 'customer'),
    question.sentences?.map((words, story) => {
      const x = 103 + story * 205
      const shown = words.filter(
        ({ id, isCorrect }) => items.includes(id) || (isComplete && isCorrect),
      )
      const step = Math.min(84, 184 / shown.length)
      return [
        arrow([410, 36, 410, 54, x, 54, x, 92]),
        text(x + 10, 78, `story ${story + 1}`),
        shown.length === 0 && box([x - 70, 94, 140, 72], '?', undecided),
        shown.map(({ id, text: word, isCorrect }, at) => {
          const tone = isComplete ? (isCorrect ? 'subject' : 'failure') : 'other'
          const style = { tone, isDashed: !items.includes(id) } as const
          const y = 94 + at * step
          return [
            rect([x - 70, y, 140, step - 8], { ...style, fill: 'paper' }),
            box([x - 70, y, 140, Math.min(30, step - 3)], word.replace('.', ''), style),
            [44, 58].map(
              (dy) => dy < step - 14 && line([x - 56, y + dy, x + 56, y + dy], { line: 0.5 }),
            ),
          ]
        }),
      ]
    }),
  ]
}

const relations = [
  ['category', 'product'],
  ['product', 'cart'],
  ['cart', 'order'],
  ['order', 'charge'],
  ['charge', 'refund'],
  ['parcel', 'carrier'],
] as const

function drawModules({ question, grade: { items, last } }: FigureState): Shapes {
  if (question.kind !== 'sort') return []
  const loose = question.items.map(({ id }) => id).sort()
  const nouns = question.items.map(({ id, group }, at) => {
    const isWrong = last?.item.id === id && !last.isCorrect
    const index = question.groups.findIndex((other) => other.id === (isWrong ? last.group : group))
    if (isWrong) return { id, x: 103 + index * 205, y: 204, tone: 'failure' } as const
    if (!items.includes(id))
      return { id, x: 50 + loose.indexOf(id) * 103, y: 272, tone: 'context' } as const
    return { id, x: 103 + index * 205, y: 88 + (at % 2) * 66, tone: groupTones[index]! }
  })
  return [
    modules.map((name, index) => [
      rect([13 + index * 205, 6, 180, 226], { tone: groupTones[index]! }, 12),
      bold(27 + index * 205, 32, name, { size: 15 }),
    ]),
    relations.map((pair) => {
      const ends = pair.map((id) => nouns.find((noun) => noun.id === id)!)
      const isDrawn = pair.every((id) => items.includes(id))
      return (
        isDrawn &&
        line(
          ends.flatMap(({ x, y }) => [x, y]),
          { isDashed: ends[0]!.x !== ends[1]!.x },
        )
      )
    }),
    items.includes('parcel') && line([308, 88, 308, 52, 718, 52, 718, 88], { isDashed: true }),
    nouns.map(({ id, x, y, tone }) => box([x - 46, y - 17, 92, 34], id, { tone, fill: 'paper' })),
    items.length === nouns.length &&
      centered(410, 272, 'Only the dashed relationships need an API between two modules.'),
  ]
}

/** The incident of each prediction, by question ID. */
export const incidents = {
  'monolith-change': ['Monolith', 'Change', 'Payments'],
  'services-change': ['Microservices', 'Change', 'Payments'],
  'services-crash': ['Microservices', 'Crash', 'Shipping'],
  'events-crash': ['Event-driven', 'Crash', 'Shipping'],
  'bus-crash': ['SOA', 'Crash', middleware],
} as const satisfies Record<string, Incident>

const createPrediction = (id: keyof typeof incidents, caption: string): Worksheet['figures'] => ({
  [id]: {
    caption,
    draw: ({ grade }: FigureState) => drawShop(incidents[id], grade.items, grade.isComplete),
  },
})

const chosenStyles: Readonly<Record<string, string>> = {
  services: 'Microservices',
  events: 'Event-driven',
  soa: 'SOA',
}

/** Before a choice, the modules belong to no program. */
function drawChosenStyle({ grade: { last }, switches }: FigureState): Shapes {
  if (last === undefined) {
    return [
      rect([19, 112, 783, 92], undecided, 10),
      modules.map((name, at) => box([35 + at * 205, 128, 136, 60], name, { tone: 'subject' })),
      bold(19, 326, 'How many programs should these modules form?', { size: 15 }),
    ]
  }
  const [style = '', event = '', target = ''] = switches
  const hasEvent = event !== 'No event'
  return drawShop([style, event, hasEvent ? target : ''], [], hasEvent)
}

export const architecturalStyles: Worksheet = {
  title: 'One shop in four styles',
  facts: 'Customers browse, order, pay, and track parcels.',
  covers: { open: 'services-crash', solved: 'events-crash' },
  figures: {
    nouns: {
      caption: 'The nouns of the stories become the records of the system.',
      height: 284,
      draw: drawNouns,
    },
    modules: {
      caption: 'Records that change together belong in one module.',
      height: 296,
      draw: drawModules,
    },
    ...createPrediction('monolith-change', 'A monolith has four modules in one program.'),
    ...createPrediction(
      'services-change',
      'Each microservice has its own program and its own data.',
    ),
    ...createPrediction('services-crash', 'The services call each other over the network.'),
    ...createPrediction('events-crash', 'The services exchange events through a broker.'),
    ...createPrediction('bus-crash', 'A bus connects the clients and two large applications.'),
    choose: {
      caption: 'More programs limit a change or a crash, but each must be operated.',
      listSwitches: ({ last }) => [
        {
          label: 'Style',
          initial: chosenStyles[last?.item.id ?? ''] ?? 'Monolith',
          options: Object.keys(programSizes),
        },
        { label: 'Event', initial: 'No event', options: ['No event', 'Change', 'Crash'] },
        { label: 'Component', initial: 'Shipping', options: [...modules, middleware] },
      ],
      draw: drawChosenStyle,
    },
  },
}
