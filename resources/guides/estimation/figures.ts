/** The figures that the guide shares with its practice problems. */
import type { WorksheetFigure } from '../../../app/content/guide/figure-types.ts'
import { formatEstimate } from '../../../app/content/guide/units.ts'
import { createPictogram } from '../pictogram.ts'
import { bar, bold, centered, line, range, rect, text, undecided } from '../shapes.ts'

/** A higher estimate would flatten the chart. */
const maxRatio = 3
const dailyShape = [
  25, 15, 10, 6, 5, 7, 12, 22, 30, 33, 36, 41, 47, 45, 42, 46, 54, 70, 96, 128, 150, 135, 97, 55,
]

/** Returns each hour's share of the peak, for a day that has this peak factor. */
function listHourlyShares(peakFactor: number): number[] {
  for (let exponent = 0.1; ; exponent += 0.01) {
    const shares = dailyShape.map((rate) => (rate / Math.max(...dailyShape)) ** exponent)
    if (shares.reduce((sum, share) => sum + share) <= 24 / peakFactor) return shares
  }
}

export const createDayFigure = (peakFactor: number): WorksheetFigure => ({
  caption: 'The system must sustain its busiest hour, not its average.',
  draw: ({ question, grade: { value, isComplete, isMissed } }) => {
    if (question.kind !== 'estimate') return []
    const peak = isComplete ? question.value : value
    const tone = isComplete || value === undefined ? 'subject' : 'other'
    const ratio = isMissed ? Math.min(maxRatio, value! / question.value) : 1
    const height = 112 / Math.max(1, ratio)
    const [averageY, estimateY] = [132 - height / peakFactor, 132 - height * ratio]
    const average = peak === undefined ? '?' : formatEstimate(peak / peakFactor)
    return [
      listHourlyShares(peakFactor).map((share, hour) => [
        bar(
          [hour * 25.4, 132 - share * height, 22.5, share * height],
          tone,
          share === 1 ? 'solid' : 'medium',
        ),
        share > ratio &&
          bar([hour * 25.4, 132 - share * height, 22.5, (share - ratio) * height], 'failure'),
      ]),
      line([0, 132, 608, 132], { line: 1 }),
      line([0, averageY, 608, averageY], { isDashed: true }),
      text(0, averageY - 7, `average: ${average} ${question.unit}`),
      centered(519, 125 - height, `peak: ${peakFactor} × average`, { isBold: true, tone }),
      isMissed && [
        line([0, estimateY, 608, estimateY], { tone: 'other', line: 2 }),
        bold(
          230,
          estimateY - 7,
          ratio < maxRatio ? 'your estimate' : 'your estimate is above this line',
          { tone: 'other' },
        ),
      ],
      text(0, 150, 'midnight'),
      ['6 a.m.', 'noon', '6 p.m.'].map((label, at) => centered(152 * (at + 1), 150, label)),
      text(608, 150, 'midnight', { anchor: 'end' }),
    ]
  },
})

export const serversFigure = createPictogram({
  caption: 'Headroom keeps queues short and absorbs a crash.',
  symbol: 'server',
  each: 1,
  utilization: 0.6,
})
export const storageFigure = createPictogram({
  caption: 'Servers depend on the peak, but storage depends on the total.',
  symbol: 'disk',
  each: 10,
})
export const bandwidthFigure = createPictogram({
  caption: 'The network must carry the responses of the peak.',
  symbol: 'link',
  each: 10,
})

export type Demand = readonly [id: string, amount: number, limit: number, unit: string]

export const createLimitsFigure = (demands: readonly Demand[]): WorksheetFigure => ({
  caption: 'Only a demand above the limit of one machine changes the design.',
  height: 310,
  draw: ({ question, grade }) =>
    demands.map(([id, amount, limit, unit], row) => {
      const y = 8 + (row * 304) / demands.length
      const machines = amount / limit
      const count = Math.ceil(machines)
      const tone = count > 1 ? 'other' : 'subject'
      const step = Math.min(88, 470 / count)
      const [width, inset] = step > 20 ? [step - 8, 3] : [step * 0.7, 0]
      return [
        row > 0 && line([0, y - 10, 820, y - 10], { line: 0.3 }),
        bold(0, y + 22, question.items.find((item) => item.id === id)!.text, { size: 14 }),
        text(0, y + 42, `limit: ${formatEstimate(limit)} ${unit}`),
        grade.items.includes(id)
          ? [
              range(count).map((at) => {
                const filled = Math.max(1.5, Math.min(1, machines - at) * 50)
                const x = 216 + at * step
                return [
                  inset > 0 && rect([x, y, width, 56], { tone, fill: 'paper' }),
                  bar([x + inset, y + 53 - filled, width - 2 * inset, filled], tone),
                ]
              }),
              bold(
                820,
                y + 24,
                count > 1 ? `${count} machines` : `${formatEstimate(machines * 100)}% of one`,
                { anchor: 'end', size: 18, tone },
              ),
              text(820, y + 44, `${formatEstimate(amount)} ${unit}`, { anchor: 'end' }),
            ]
          : [rect([216, y, 80, 56], undecided), centered(256, y + 33, '?')],
      ]
    }),
})
