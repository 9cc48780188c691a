import type { FigureState, Shapes, Worksheet } from '../../../app/content/guide/figure-types.ts'
import { createPictogram } from '../pictogram.ts'
import { bar, bold, box, centered, line, range, text, undecided } from '../shapes.ts'
import {
  bandwidthFigure,
  createDayFigure,
  createLimitsFigure,
  serversFigure,
  storageFigure,
} from './figures.ts'
import { createPractice } from './practice.ts'

const latenciesNs = [100, 100e3, 500e3, 10e6, 150e6]

function formatNs(ns: number): string {
  const power = Math.floor(Math.log10(ns * 1.01) / 3)
  return `${ns / 1_000 ** power} ${['ns', 'µs', 'ms', 's'][power]}`
}

function drawLatencies({ question, grade }: FigureState): Shapes {
  const getWidth = (ns: number): number => (Math.log10(ns) - 1) * 70
  return [
    range(9).map((at) => [
      line([240 + at * 70, 8, 240 + at * 70, 268], { line: 0.3 }),
      centered(240 + at * 70, 286, formatNs(10 ** (at + 1))),
    ]),
    centered(520, 308, 'Each line is ten times as slow as the one before it.'),
    question.items.map((item, row) => {
      const [y, ns] = [18 + row * 50, latenciesNs[row]!]
      if (!grade.items.includes(item.id))
        return box([0, y, 224, 32], ['fastest', '?', '?', '?', 'slowest'][row]!, undecided)
      const isNetwork = item.id === 'local' || item.id === 'remote'
      return [
        bold(0, y + 13, item.text),
        text(0, y + 31, `${Math.round(1e9 / ns).toLocaleString('en-US')} in a row take a second`),
        bar([240, y, getWidth(ns), 32], isNetwork ? 'other' : 'subject'),
        bold(248 + getWidth(ns), y + 22, formatNs(ns), { size: 16 }),
      ]
    }),
  ]
}

export const estimation: Worksheet = {
  title: 'Photo-sharing app',
  facts: '10 million users, 500 million views, and 1 million uploads per day',
  covers: { open: 'peak-rate', solved: 'latencies' },
  createPractice,
  figures: {
    'peak-rate': createDayFigure(3),
    servers: serversFigure,
    storage: storageFigure,
    bandwidth: bandwidthFigure,
    'one-machine': createLimitsFigure([
      ['writes', 30, 5_000, 'writes/s'],
      ['rows', 1.8, 10, 'TB'],
      ['files', 730, 10, 'TB'],
      ['downloads', 24, 10, 'Gbit/s'],
    ]),
    latencies: {
      caption: 'The usual latencies differ by a factor of more than a million.',
      draw: drawLatencies,
    },
    downtime: createPictogram({
      caption: 'An availability target is a budget for downtime.',
      symbol: 'clock',
      each: 1,
    }),
  },
}
