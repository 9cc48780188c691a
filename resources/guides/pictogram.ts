/** Draws an estimate as a number of servers, disks, network links, or other things. */
import type {
  FigureState,
  ShapeStyle,
  Shapes,
  ShapeTone,
  WorksheetFigure,
} from '../../app/content/guide/figure-types.ts'
import { formatEstimate } from '../../app/content/guide/units.ts'
import { arrow, bar, bold, circle, cylinder, line, range, rect, text, undecided } from './shapes.ts'

interface Pictogram {
  readonly perRow: number
  readonly height: number
  /** `share` is how full the symbol is, from 0 to 1. */
  draw(x: number, y: number, style: ShapeStyle, share: number): Shapes
}

const symbols = {
  server: {
    perRow: 25,
    height: 44,
    draw: (x, y, style, share) => [
      rect([x, y, 20, 38], style, 4),
      share > 0 && bar([x + 2.5, y + 35.5 - 33 * share, 15, 33 * share], 'cost'),
    ],
  },
  disk: { perRow: 25, height: 29, draw: (x, y, style) => cylinder([x, y, 20, 24], '', style) },
  link: {
    perRow: 5,
    height: 30,
    draw: (x, y, style, share) => [
      rect([x, y, 114, 24], style, 4),
      share > 0 && bar([x + 3, y + 3, 108 * share, 18], style.tone ?? 'cost'),
      arrow([x + 34, y + 12, x + 80, y + 12], style),
    ],
  },
  page: {
    perRow: 25,
    height: 30,
    draw: (x, y, style) => ({
      path: `M${x} ${y}h13l6 6v18h-19zm4 11h11m-11 4h11m-11 4h7`,
      ...style,
      line: 1,
    }),
  },
  clock: {
    perRow: 25,
    height: 25,
    draw: (x, y, style) => [
      circle(x + 10, y + 10, 10, style),
      line([x + 10, y + 4, x + 10, y + 10, x + 14, y + 13], style),
    ],
  },
} satisfies Record<string, Pictogram>

interface PictogramOptions {
  readonly caption: string
  readonly symbol: keyof typeof symbols
  /** The amount that one symbol stands for, in the question's unit. */
  readonly each: number
  /** For servers, the planned utilization. */
  readonly utilization?: number
}

export function createPictogram(options: PictogramOptions): WorksheetFigure {
  return { caption: options.caption, draw: (state) => drawPictogram(options, state) }
}

function drawPictogram(options: PictogramOptions, { question, grade }: FigureState): Shapes {
  if (question.kind !== 'estimate') return []
  const { perRow, height, draw }: Pictogram = symbols[options.symbol]
  const { value = 0, isComplete, isMissed } = grade
  // The result and a wrong estimate share one scale, so that they can be compared.
  const largest = isComplete ? Math.max(question.value, isMissed ? value : 0) : value
  let { each } = options
  while (largest / each > perRow * 4) each *= 10
  let top = 2
  const drawAmount = (amount: number, tone: ShapeTone, label: string): Shapes => {
    const count = Math.ceil(amount / each)
    // Outlines show what a low estimate lacks.
    const lacking = tone === 'failure' ? Math.ceil(question.value / each) : 1
    const slots = Math.max(count, lacking)
    const load =
      options.utilization && (isComplete ? (options.utilization * question.value) / amount : 0)
    const shapes = range(slots).map((at) => {
      const [x, y] = [1 + ((at % perRow) * 610) / perRow, top + Math.floor(at / perRow) * height]
      if (at >= count) return draw(x, y, undecided, 0)
      return draw(x, y, { tone }, Math.min(1, load ?? amount / each - at))
    })
    const y = top + Math.ceil(slots / perRow) * height + 12
    top = y + 12
    const scale = `Each symbol stands for ${formatEstimate(each)} ${question.unit}.`
    const suffix = load ? `, at ${formatEstimate(load * 100)}% of their capacity` : ''
    return [
      shapes,
      amount > 0 &&
        bold(0, y, `${label}: ${formatEstimate(amount)} ${question.unit}${suffix}`, { tone }),
      text(608, y, load !== undefined && each === 1 ? '' : scale, { anchor: 'end' }),
    ]
  }
  if (!isComplete) return drawAmount(value, 'other', 'Your estimate')
  return [
    drawAmount(question.value, options.utilization ? 'context' : 'subject', 'Result'),
    isMissed && drawAmount(value, value < question.value ? 'failure' : 'other', 'Your estimate'),
  ]
}
