/** Draws every layout from stored data, without running a lab. */
import { expect, test } from 'vitest'
import { viewKinds } from '../../app/runtime/views/view-kinds.ts'
import { drawSample, listTexts, readSample, sampleNames } from './view-samples.ts'

test.for(sampleNames)('%s', (name) => {
  const sample = readSample(name)
  const drawings = [0, 0.5, 1].map((share) => drawSample(sample, share))
  for (const markup of drawings) expect(markup).not.toMatch(/NaN|Infinity|undefined/)
  expect(listTexts(drawings[2]!).join(' | ')).toMatchSnapshot()
})

test('flow', () => {
  const markup = drawSample({ ...readSample('steps'), view: null }, 1)
  expect(listTexts(markup).join(' | ')).toMatchSnapshot()
})

// The parser of `history` converts its input, so the stored data is not what the lab returned.
test.for(sampleNames.filter((name) => !name.startsWith('history')))(
  'the released data of %s is still valid',
  (name) => {
    const { kind, data } = readSample(name).view
    const context = { focusEvent: 0, dropped: [], omittedCount: 0 }
    expect(viewKinds[kind].parse(data, 'data', context)).toEqual(data)
  },
)
