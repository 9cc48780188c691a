import type {
  FigureState,
  Shapes,
  ShapeTone,
  Worksheet,
} from '../../../app/content/guide/figure-types.ts'
import {
  actor,
  arrow,
  badge,
  bar,
  bigNumber,
  bold,
  box,
  centered,
  circle,
  cylinder,
  getVerdictTone,
  line,
  range,
  rect,
  text,
  undecided,
  verdict,
} from '../shapes.ts'

/** Each useful question decides between two designs. The number is the index of the outcome. */
const decisions = [
  ['users', 'a few scans', 'a GPS stream', 0],
  ['load', 'many shards', 'one database', 1],
  ['freshness', 'a nightly import', 'live updates', 1],
  ['uptime', 'a standby', 'a single server', 0],
  ['region', 'global replicas', 'EU servers only', 1],
  ['existing', 'an integration', 'a new system', 0],
] as const

function drawDecisions({ grade: { items, isComplete } }: FigureState): Shapes {
  const designs = range(2 ** decisions.length)
  const possible = designs.filter((design) =>
    decisions.every(
      ([id, , , outcome], bit) => !items.includes(id) || ((design >> bit) & 1) === outcome,
    ),
  )
  return [
    decisions.map(([id, first, second, outcome], row) => {
      const [y, asked] = [8 + row * 48, items.indexOf(id) + 1]
      return [
        [first, second].map((label, side) => {
          const isChosen = asked > 0 && side === outcome
          const style = isChosen ? ({ tone: 'subject' } as const) : asked ? undecided : {}
          const x = 1 + side * 270
          return [
            (isChosen || !asked) &&
              arrow([211, y + 18, side ? 270 : 152, y + 18], isChosen ? style : undecided),
            box([x, y, 150, 36], label, style),
            asked > 0 && !isChosen && line([x + 22, y + 18, x + 128, y + 18]),
          ]
        }),
        badge(211, y + 18, asked ? String(asked) : '?', asked ? 'subject' : 'context'),
        isComplete && !asked && bold(434, y + 23, 'still unknown', { tone: 'other' }),
      ]
    }),
    bigNumber(
      592,
      32,
      `${possible.length} of ${designs.length}`,
      'designs are still possible',
      'other',
    ),
    designs.map((design) =>
      rect(
        [592 + (design % 8) * 28, 68 + Math.floor(design / 8) * 28, 22, 22],
        possible.includes(design) ? { tone: 'other', fill: 'medium' } : { line: 0.3 },
        4,
      ),
    ),
  ]
}

function drawSystem({ grade: { items } }: FigureState): Shapes {
  const mark = (id: string, x: number, y: number, label: string, tone: ShapeTone): Shapes => [
    badge(x, y, String(items.indexOf(id) + 1), tone),
    bold(x + 17, y + 4.5, label),
  ]
  const drawOperation = (id: string, y: number, user: string, label: string): Shapes =>
    items.includes(id) && [
      actor([1, y - 17, 92, 34], user),
      arrow(id === 'notify' ? [286, y, 94, y] : [93, y, 285, y], { tone: 'subject' }),
      rect([114, y - 15, 136, 30], { tone: 'subject' }, 15),
      mark(id, 130, y, label, 'subject'),
    ]
  const drawTarget = (
    id: string,
    y: number,
    label: string,
    value: string,
    detail: Shapes,
  ): Shapes =>
    items.includes(id) && [
      line([286, y - 22, 570, y - 22], { line: 0.3 }),
      mark(id, 308, y, label, 'other'),
      bold(556, y + 6, value, { size: 19, tone: 'other', anchor: 'end' }),
      detail,
    ]
  return [
    rect([266, 15, 553, 312], { tone: 'cost', fill: 'none', line: 1.6 }, 14),
    rect([600, 1, 184, 28], { tone: 'cost' }),
    mark('region', 616, 15, 'EU data centers only', 'cost'),
    rect([286, 34, 284, 276]),
    bar([298, 47, 10, 10], 'subject', 'solid'),
    bold(315, 57, 'parcel tracking', { size: 14 }),
    drawOperation('find', 92, 'customer', 'find a parcel'),
    drawOperation('scan', 176, 'courier', 'record a scan'),
    drawOperation('notify', 260, 'recipient', 'send an email'),
    drawTarget('latency', 92, 'P95 latency', '300 ms', [
      range(22).map((at) => {
        const height = 1 + 12 * (at + 0.5) ** 2 * Math.exp(-(at + 0.5) / 2.5)
        return bar([300 + at * 11.7, 156 - height, 9.7, height], at < 17 ? 'other' : 'context')
      }),
      line([498, 112, 498, 160], { tone: 'other' }),
      text(464, 128, '95%'),
      text(505, 128, '5%'),
    ]),
    drawTarget(
      'uptime',
      192,
      'Availability',
      '99.9%',
      text(300, 223, 'About 43 min of downtime in 30 days'),
    ),
    drawTarget('freshness', 260, 'Freshness', '30 s', [
      text(300, 294, 'scanned'),
      [366, 500].map((x) => circle(x, 290, 4.5, { tone: 'other', fill: 'solid' })),
      arrow([370, 290, 493, 290], { tone: 'other' }),
      text(556, 294, 'visible', { anchor: 'end' }),
    ]),
    items.includes('existing') && [
      arrow([570, 128, 619, 128], { tone: 'cost' }),
      cylinder([620, 80, 160, 92], '', { tone: 'cost' }),
      mark('existing', 644, 132, 'order database', 'cost'),
    ],
    items.includes('deadline') && [
      mark('deadline', 630, 226, 'launch in 3 months', 'cost'),
      range(3).map((month) => [
        rect([620 + month * 56, 248, 48, 46], { tone: 'cost' }, 4),
        range(15).map((day) =>
          bar([625 + month * 56 + (day % 5) * 8, 262 + Math.floor(day / 5) * 9, 6, 6], 'cost'),
        ),
      ]),
    ],
  ]
}

function drawObjective({ grade: { last } }: FigureState): Shapes {
  return [2, 12].map((slow, day) => {
    const x = day * 424
    const latencies = range(100).map((at) =>
      at < 100 - slow ? 80 + at * 2 : 1_500 - (99 - at) * 40,
    )
    const rank = ({ median: 49, p95: 94, maximum: 99 } as Record<string, number>)[
      last?.item.id ?? ''
    ]
    const value = rank ? latencies[rank]! : Math.round(latencies.reduce((a, b) => a + b) / 100)
    const getY = (ms: number): number => 250 - ms * 0.13
    const isMet = value < 500
    return [
      bold(x, 18, day ? 'Bad day' : 'Good day', { size: 15 }),
      text(x, 38, `${slow} of 100 scans take more than a second.`),
      latencies.map((ms, at) =>
        bar(
          [x + at * 3.9, getY(ms), 3, 250 - getY(ms)],
          at === rank ? 'other' : ms > 500 ? 'failure' : 'subject',
          at === rank ? 'solid' : 'medium',
        ),
      ),
      line([x, getY(500), x + 392, getY(500)], { isDashed: true }),
      text(x, getY(500) - 6, 'target: 500 ms'),
      text(x, 268, 'fastest scan'),
      text(x + 392, 268, 'slowest scan', { anchor: 'end' }),
      last && [
        line([x, getY(value), x + 392, getY(value)], { tone: 'other', line: 2 }),
        bold(
          x + 110,
          getY(value) + (isMet ? -7 : 18),
          `${last.item.text.split(' ')[1]}: ${value.toLocaleString('en-US')} ms`,
          { tone: 'other' },
        ),
        verdict(
          x,
          302,
          isMet === (day === 0),
          `The SLO is ${isMet ? 'met' : 'missed'}, and couriers ${day ? 'complain' : 'are satisfied'}.`,
        ),
      ],
    ]
  })
}

const cities = [
  ['lisbon', 'Lisbon', 1_900, 60],
  ['new-york', 'New York', 6_200, 140],
  ['singapore', 'Singapore', 10_300, 80],
  ['sydney', 'Sydney', 16_500, 400],
] as const

function drawDistances({ grade: { last, isComplete } }: FigureState): Shapes {
  return [
    box([1, 28, 84, 270], 'Frankfurt'),
    text(96, 14, 'Distance, at 200 km per millisecond'),
    text(480, 14, 'Target, and the part that the round trip uses'),
    cities.map(([id, name, km, targetMs], row) => {
      const [x, y, ms] = [86 + km / 58, 56 + row * 70, (2 * km) / 200]
      const isShown = isComplete || last?.item.id === id
      const tone = isShown ? getVerdictTone(ms < targetMs) : 'context'
      return [
        arrow([x, y - 6, 86, y - 6], { tone }),
        arrow([86, y + 6, x, y + 6], { tone }),
        actor([x, y - 22, 92, 44], `${name}\n${km.toLocaleString('en-US')} km`),
        isShown && bar([480, y - 18, ms * 0.84, 20], tone),
        rect([480, y - 21, targetMs * 0.84, 26], { fill: 'none' }, 3),
        bold(480, y + 23, isShown ? `needs ${ms} ms, and has ${targetMs} ms` : `${targetMs} ms`, {
          tone,
        }),
      ]
    }),
  ]
}

function drawDependencies({ grade: { last } }: FigureState): Shapes {
  const choice = last?.item.id
  const spreads = last?.isCorrect === false
  return [
    ['Lookup', 'Scans', 'Emails'].map((name, row) => {
      const y = 14 + row * 96
      const style = { tone: spreads ? 'other' : 'context' } as const
      return [
        box(
          [1, y, 150, 72],
          last ? `${name}\n${spreads ? 'deployed again' : 'unchanged'}` : name,
          style,
        ),
        arrow(
          [151, y + 36, 236, y + 36, choice === 'library' ? 498 : 298, 126 + row * 20],
          last ? style : undecided,
        ),
        choice === 'library' && box([138, y + 20, 72, 32], 'library', style),
      ]
    }),
    !last && box([300, 106, 130, 80], '?', undecided),
    choice === 'adapter' && box([300, 106, 130, 80], 'Adapter\ndeployed again', { tone: 'other' }),
    choice === 'replica' && cylinder([300, 96, 130, 100], 'Replica\nnew tables', { tone: 'cost' }),
    choice !== 'library' &&
      arrow(choice === 'replica' ? [499, 146, 431, 146] : [430, 146, 499, 146]),
    cylinder([500, 96, 136, 100], 'Order database\nnew tables', { tone: 'cost' }),
    centered(568, 218, 'replaced next year'),
    last &&
      bigNumber(690, 146, spreads ? '3' : '1', spreads ? 'deployments' : 'deployment', 'other'),
  ]
}

export const requirements: Worksheet = {
  title: 'Parcel tracking',
  facts: '“Let customers see where their parcels are.”',
  covers: { open: 'kinds', solved: 'kinds' },
  figures: {
    clarify: {
      caption: 'A useful question excludes some of the possible designs.',
      height: 292,
      draw: drawDecisions,
    },
    kinds: {
      caption: 'Each statement adds an operation, a target, or a limit to the design.',
      height: 330,
      draw: drawSystem,
    },
    objective: {
      caption: 'An SLO should be missed exactly when users are dissatisfied.',
      height: 312,
      draw: drawObjective,
    },
    feasible: {
      caption: 'The distance sets a lower limit for the latency.',
      height: 306,
      draw: drawDistances,
    },
    confine: {
      caption: 'A change reaches every service that knows the tables.',
      height: 292,
      draw: drawDependencies,
    },
  },
}
