import type { Shapes, Worksheet, WorksheetFigure } from '../../../app/content/guide/figure-types.ts'
import type { QuestionGrade } from '../../../app/content/guide/grade-question.ts'
import { createPictogram } from '../pictogram.ts'
import {
  actor,
  arrow,
  badge,
  bar,
  bigNumber,
  bold,
  box,
  centered,
  cross,
  cylinder,
  getVerdictTone,
  groupTones,
  line,
  range,
  rect,
  text,
  undecided,
  verdict,
} from '../shapes.ts'

const steps = ['politeness', 'estimates', 'api', 'schema', 'diagram', 'bottleneck'] as const
type Step = (typeof steps)[number]

/** Draws what the earlier steps and the current answer have decided. */
function drawCrawler(step: Step, { isComplete, items }: QuestionGrade): Shapes {
  const has = (part: Step): boolean =>
    steps.indexOf(part) < steps.indexOf(step) || (part === step && isComplete)
  const hasJob = (job: string): boolean => has('diagram') || items.includes(job)
  const hasParser = step === 'diagram' || has('diagram')
  const hasFrontier = step !== 'politeness'
  const top = step === 'diagram' ? 210 : 124
  const [middle, y] = [(top + 84) / 2, top + 36]
  return [
    [8, 4].map((shift) => rect([330 + shift, 14 - shift, 150, 60], { tone: 'other' })),
    box([330, 14, 150, 60], has('estimates') ? '8 fetchers\n400 pages/s' : 'Fetchers', {
      tone: 'other',
    }),
    arrow([488, 44, 669, 44]),
    centered(578, 35, has('politeness') ? '1 request/s per host' : 'limit: ?', {
      isBold: has('politeness'),
    }),
    actor([670, 14, 148, 60], 'Websites\n1 billion pages'),
    hasFrontier
      ? [
          rect([1, 6, 170, 72], { tone: 'subject' }),
          bold(12, 25, hasJob('schedule') ? 'Frontier (scheduler)' : 'Frontier'),
          range(has('bottleneck') ? 27 : 9).map((at) => {
            const row = Math.floor(at / 9)
            const height = has('bottleneck') ? 10 : 34
            const tone = groupTones[has('bottleneck') ? row : Math.floor(at / 3)]!
            return bar([12 + (at % 9) * 17, 34 + row * 13, 13, height], tone)
          }),
          arrow([171, 34, 329, 34], has('api') ? { tone: 'subject' } : undecided),
          centered(250, 26, has('api') ? 'next(): a lease' : 'next(): ?', { isMono: true }),
        ]
      : box([1, 6, 170, 72], '?', undecided),
    has('api') && [arrow([330, 54, 172, 54]), centered(250, 72, 'done(url)', { isMono: true })],
    cylinder(
      [670, top, 148, 68],
      has('estimates') ? 'Object store\n100 TB of HTML' : '?',
      has('estimates') ? {} : undecided,
    ),
    cylinder(
      [1, top, 170, 68],
      has('schema') ? 'URL table\nnormalized URL, due at' : '?',
      has('schema') ? { tone: 'third' } : undecided,
    ),
    box(
      [330, top + 8, 150, 56],
      hasParser ? 'Parser' : '?',
      hasParser ? { tone: 'cost' } : undecided,
    ),
    hasJob('save') && [
      arrow([405, 74, 405, middle, 744, middle, 744, top - 1], { tone: 'other' }),
      centered(578, middle - 7, 'HTML'),
    ],
    hasJob('read') && [
      arrow([670, y, 481, y], { tone: 'cost' }),
      centered(578, y - 8, 'new pages'),
    ],
    hasJob('extract') && [
      arrow([330, y, 172, y], { tone: 'cost' }),
      centered(250, y - 8, 'normalized links'),
    ],
    hasJob('filter') && [
      arrow([86, top, 86, 79], { tone: 'third' }),
      text(96, middle + 4, 'new or due URLs', { tone: 'third' }),
    ],
  ]
}

function drawPoliteness(choice: string | undefined): Shapes {
  const count = choice === undefined ? 0 : { host: 1, fetcher: 8, url: 40 }[choice]!
  const tone = getVerdictTone(count === 1)
  return [
    bold(0, 230, 'One second in which 8 fetchers each hold 5 URLs of the same site'),
    range(8).map((fetcher) => [
      rect([1 + fetcher * 76, 242, 68, 28], { tone: 'other' }),
      range(5).map((url) => {
        const [x, isSent] = [7 + fetcher * 76 + url * 12, url * 8 + fetcher < count]
        return [
          bar([x, 249, 8, 14], isSent ? tone : 'context'),
          isSent && arrow([x + 4, 270, x + 4, 307], { tone }),
        ]
      }),
    ]),
    actor([1, 308, 600, 28], 'a small site'),
    count > 0 &&
      bigNumber(650, 286, String(count), `${count > 1 ? 'requests' : 'request'} per second`, tone),
  ]
}

function drawCrash(choice: string | undefined): Shapes {
  const outcome = {
    delete: 'A is lost.',
    lease: 'A is fetched.',
    peek: 'Work is duplicated.',
    lock: 'A is stuck.',
  }[choice ?? '']
  const state = {
    delete: 'A is deleted',
    lease: 'A is hidden for a minute',
    peek: 'A stays first',
    lock: 'A is hidden',
  }[choice ?? '']
  const second = { lease: 'BCDA', peek: 'ABCD' }[choice ?? ''] ?? 'BCDE'
  const width = { lease: 400, peek: 144 }[choice ?? ''] ?? 530
  return [
    ['Frontier', 'Fetcher 1', 'Fetcher 2'].map((name, row) => [
      bold(0, 242 + row * 40, name),
      arrow([80, 238 + row * 40, 640, 238 + row * 40], { line: 0.5 }),
    ]),
    box([90, 264, 90, 28], 'URL A', { tone: 'other' }),
    cross(192, 278),
    text(204, 272, 'crash', { tone: 'failure' }),
    outcome !== undefined && [
      box([90, 224, width, 28], state!, { tone: choice === 'delete' ? 'failure' : 'subject' }),
      [...second].map((url, at) =>
        box([114 + at * 128, 304, 120, 28], `URL ${url}`, {
          tone: url === 'A' ? 'other' : 'context',
        }),
      ),
      verdict(660, 283, choice === 'lease', outcome),
    ],
  ]
}

const links = [
  'shop.example/list',
  'SHOP.example/list',
  'shop.example/list#top',
  'shop.example/list?page=2',
]

function drawKeys(choice: string | undefined): Shapes {
  const keys = links.map((link) =>
    choice === 'raw'
      ? link
      : link
          .replace(/^[^/]+/, (host) => host.toLowerCase())
          .replace(choice === 'path' ? /[?#].*/ : /#.*/, ''),
  )
  const rows = [...new Set(keys)]
  const tone = getVerdictTone(rows.length === 2)
  const getY = (row: number): number => 250 + (row + (4 - rows.length) / 2) * 26
  return [
    bold(0, 228, 'Links'),
    bold(370, 228, 'Rows of the URL table'),
    links.map((link, at) => text(0, 254 + at * 26, link, { isMono: true })),
    choice === undefined
      ? box([370, 239, 230, 98], '?', undecided)
      : [
          keys.map((key, at) => arrow([200, 250 + at * 26, 368, getY(rows.indexOf(key))])),
          rows.map((key, row) => [
            rect([370, getY(row) - 11, 230, 22], { tone }, 3),
            text(380, getY(row) + 4, key, { isMono: true }),
          ]),
          bigNumber(
            650,
            286,
            `${rows.length} ${rows.length > 1 ? 'rows' : 'row'}`,
            'for 2 different pages',
            tone,
          ),
        ],
  ]
}

/** Schedules four URLs of each of three hosts, at one request per second and host. */
function drawSchedule(choice: string | undefined): Shapes {
  let headSecond = 0
  const starts = range(12).map((at) => {
    if (at % 4 > 0) headSecond++
    return choice === 'hosts' ? at % 4 : headSecond
  })
  const design = {
    hosts: 'one queue for each host',
    fetchers: 'one queue and 16 fetchers',
    memory: 'one queue in memory',
  }[choice ?? '']
  return [
    bold(0, 228, `Downloads that start in each second, with ${design ?? 'one queue'}`),
    range(11).map((second) => [
      line([70 + second * 53, 238, 70 + second * 53, 320], { line: 0.3 }),
      centered(70 + second * 53, 336, `${second} s`),
    ]),
    [...'ABC'].map((host, row) => text(0, 257 + row * 27, `host ${host}`)),
    starts.map((second, at) => {
      const row = Math.floor(at / 4)
      const [x, y, tone] = [72 + second * 53, 240 + row * 27, groupTones[row]!]
      return [bar([x, y, 49, 24], tone), badge(x + 24, y + 12, String(at + 1), tone)]
    }),
    bigNumber(
      650,
      286,
      `${Math.max(...starts) + 1} s`,
      'to start 12 downloads',
      getVerdictTone(choice === 'hosts'),
    ),
  ]
}

/** The diagram is above a close-up of what the latest choice does. */
const createStep = (
  step: Step,
  caption: string,
  drawDetail?: (choice: string | undefined) => Shapes,
): WorksheetFigure => ({
  caption,
  height: drawDetail ? 342 : 290,
  draw: ({ grade }) => [
    drawCrawler(step, grade),
    drawDetail && [line([0, 206, 820, 206], { line: 0.3 }), drawDetail(grade.last?.item.id)],
  ],
})

export const workedDesign: Worksheet = {
  title: 'Web crawler',
  facts: '1 billion pages, each refreshed every 30 days',
  covers: { open: 'politeness', solved: 'bottleneck' },
  figures: {
    politeness: createStep(
      'politeness',
      'Step 1: A requirement limits the load on other sites.',
      drawPoliteness,
    ),
    rate: createPictogram({
      caption: 'Step 2: The rate decides the number of fetchers.',
      symbol: 'page',
      each: 10,
    }),
    storage: createPictogram({
      caption: 'Step 2: The size decides where the pages are stored.',
      symbol: 'disk',
      each: 10,
    }),
    api: createStep('api', 'Step 3: The API decides what a crash loses.', drawCrash),
    schema: createStep(
      'schema',
      'Step 4: The key decides which links count as the same page.',
      drawKeys,
    ),
    diagram: createStep('diagram', 'Step 5: The path of one URL connects the components.'),
    bottleneck: createStep(
      'bottleneck',
      'Step 6: Only a change to the bottleneck raises the throughput.',
      drawSchedule,
    ),
  },
}
