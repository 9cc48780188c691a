import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { type EstimateProblem, parseEstimate } from './parse-estimate.ts'
import { formatEstimate } from './units.ts'

const readable: readonly (readonly [unit: string, value: number, inputs: string])[] = [
  ['views/s', 15_000, "15k|15 K|15,000|15 000|15'000|15_000|1.5e4|1.5E+4|15 thousand|.015m"],
  ['views/s', 15_000, '\u00a015\u202f000\u200b\n|１５０００|~15k|about 15k|=15000|15000.'],
  ['views/s', 15_000, '1.5 × 10⁴|1.5*10^4|1.5 * 10**4|5kx3|5000 x 3|3·5k|20k − 5k|5k + 2 * 5k'],
  ['views/s', 15_000, '15k/s|15k rps|15k QPS|15k views per second|900k/min|54M an hour'],
  ['views/s', 15_000, '500 million views ÷ 100,000 s × 3|1.296B/day|10M*50/1e5*3'],
  ['servers', 25, '25 servers|15k / (1k * 60%)|15k/s / 600/s|15k rps / 600|15000/1000/0.6'],
  ['TB', 2, '2|2 MB * 1M|2tb|2,000 GB|2 terabytes|0.002 PB|16 Tbit|1B * 2 KB|2e12 bytes'],
  ['TB', 730, '1M * 2 MB * 365|1M × 2 MB × 365 days|1M/day * 2 MB * 365|2 TB/day * 1 year'],
  ['TB', 1.825, '1.825|1,825 GB'],
  ['MB', 1.048576, '1 MiB|1024 KiB'],
  ['Gbit/s', 24, '24|24 Gbps|24gbps|24 Gb/s|3 GB/s|3 GBps|24,000 Mbit/s|15k * 200 KB|24 Gb'],
  ['Gbit/s', 24, '15k/s × 200 KB × 8 bits per byte|3 * 8|180 GB/min'],
  ['GB/day', 86.4, '1 MB/s|86.4 GB'],
  ['min', 43.2, '30 days * 0.1%|1 month * (1 - 99.9%)|43 min 12 s|0.72 hours|2592 s'],
  ['ms', 0.5, '500 µs|500us|5e5 ns|5 * 10^-4 s|1/2'],
  ['s', 0.25, '0,25|0,250'],
  ['min', 43.2, '43,2|43,20 min'],
  ['views/s', 4000, '100M*100/2.5M = 4000|10B / 2.6M ≈ 4k'],
  ['rides/s', 1, '1 ride/s|60 Rides per minute'],
]

test.each(readable)('reads %s as %d from %s', (unit, value, inputs) => {
  for (const input of inputs.split('|'))
    expect(parseEstimate(input, unit), input).toEqual({ ok: true, value })
})

test('counts the things that the question names', () => {
  const read = (text: string) => parseEstimate(text, 'requests/s', '', 'How many redirects arrive?')
  expect(read('4000 redirects/s')).toEqual({ ok: true, value: 4000 })
  expect(read('4 milion/s')).toMatchObject({ problem: 'unknownWord' })
})

const refused: readonly (readonly [EstimateProblem, unit: string, inputs: string])[] = [
  ['empty', 'TB', '|  '],
  ['tooLong', 'TB', '1+'.repeat(101)],
  ['separator', 'views/s', '15.000|1.000.000|1,5000|1.500,5|1000 500'],
  ['bitsOrBytes', 'Gbit/s', '3 gb/s|3 GBPS'],
  ['bitsOrBytes', 'TB', '730 Tb'],
  ['billionOrBytes', 'TB', '500 B|500B * 1M'],
  ['millionOrMinutes', 'min', '43m'],
  ['millionOrMinutes', 'views/s', '900k/m'],
  ['convertedTwice', 'Gbit/s', '15k * 200 KB * 8|8 * 3 GB/s'],
  ['convertedTwice', 'views/s', '500M/day / 86,400'],
  ['convertedTwice', 'min', '30 days * 24 * 60 * 0.001'],
  ['missingUnit', 'TB', '1M * 2 * 365|730T'],
  ['wrongUnit', 'TB', '5 s|2 TB/day|2 MB * 1 MB|2 TB * 1 year'],
  ['wrongUnit', 'views/s', '15 KB|15 ms'],
  ['mixedSum', 'TB', '1 TB + 5'],
  ['range', 'TB', '10-20|500–800 TB|1 to 2'],
  ['outOfRange', 'TB', '0|-5|1/0|0/0|1e999'],
  ['incomplete', 'TB', '2 *|(2 + 3|2^'],
  ['unexpected', 'TB', 'lots|2 3|2)|2 * * 3|$5|Math.pow(2, 3)'],
  ['unknownWord', 'TB', '2 terrabytes|1e'],
]

test.each(refused)('reports %s for %s', (problem, unit, inputs) => {
  for (const input of inputs.split('|'))
    expect(parseEstimate(input, unit), input).toMatchObject({ ok: false, problem })
})

test('returns a positive number or a problem for any sequence of tokens', async () => {
  const token = fc.constantFrom(...'1 0 2.5 , . k MB Gbps s day % ( ) * / + - ^ e'.split(' '), ' ')
  const unit = fc.constantFrom('TB', 'Gbit/s', 'Mbps', 'rps', 'min', 'servers')
  await fc.assert(
    fc.property(fc.array(token), unit, (tokens, asked) => {
      const parsed = parseEstimate(`3${tokens.join('')}`, asked)
      expect(!parsed.ok || (parsed.value > 0 && Number.isFinite(parsed.value))).toBe(true)
    }),
    { numRuns: 1_000 },
  )
})

test('reads the numbers that the worksheet displays', () => {
  for (const value of [0.00002, 0.125, 1.5, 43.2, 730, 17_361, 2.5e12])
    expect(parseEstimate(formatEstimate(value), 'servers')).toEqual({ ok: true, value })
})
