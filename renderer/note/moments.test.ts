import { expect, test } from 'vitest'
import { parseBlocks } from '../../app/note/parse-blocks.ts'
import { plainText } from '../../app/note/parse-inline.ts'
import { captionsIn } from './captions.ts'
import { momentsIn, questionAhead, withoutRepeats } from './moments.ts'
import { readingLine, scrollFor } from './reading-line.ts'

const lesson = parseBlocks(`
The shop [opens](@rush/naive/call:buy). Nothing is wrong yet.

Here nothing is shown.

- A server [dies](@crash:shop), and [is back](@restart:shop).

> It was [calm](@quiet/naive/end). Now [it dies again](@rush/naive/crash:shop,2). **And then?**
> 1. Nothing
> 2. [It stays down](@check:it-comes-back)

The cure [holds](@rush/pattern/end).
`)

test('moments: what the text tells of one run, from top to bottom', () => {
  const told = momentsIn(lesson).map(({ instants, question }) => [
    ...instants.map(({ what }) => what),
    ...(question ? ['?'] : []),
  ])
  // Of a question only what is of the run that decides it.
  expect(told).toEqual([
    ['call:buy'],
    ['crash:shop', 'restart:shop'],
    ['crash:shop,2', '?'],
    ['end'],
  ])
})

test('moments: a question covers its answer as soon as its run is spoken of', () => {
  const moments = momentsIn(lesson)
  const ahead = (at: number, open = true) => questionAhead(moments, at, () => open)
  expect([0, 1, 2].map((at) => ahead(at))).toEqual([moments[2], moments[2], moments[2]])
  expect(ahead(3)).toBeNull()
  expect(ahead(0, false)).toBeNull()
})

test('moments: a line brings nothing to the stage that is there already', () => {
  const text = `A server [dies](@rush/naive "errors").\n\n{run scenario=rush variant=naive show=errors}
{run scenario=rush variant=naive show=latency}`
  const kept = withoutRepeats(parseBlocks(text))
  expect(kept.map((block) => (block.kind === 'live' ? block.settings.show : block.kind))).toEqual([
    'paragraph',
    'latency',
  ])
})

test('captions: a sentence at a time, of those that name an instant', () => {
  const text =
    parseBlocks(`First [one call](@rush/naive/call:buy). It waits 1.5 s. Then [it ends](@end),
and [another run](@quiet/naive) begins: "Well." Nothing [more](@end) is said.`)
  const captions = captionsIn(momentsIn(text))
  const words = captions.map(({ inside }) => plainText(inside ?? []).replace(/\s+/g, ' '))
  expect(words).toEqual([
    'First one call.',
    'Then it ends, and another run begins:',
    'Nothing more is said.',
  ])
  expect(captions.map(({ instant }) => instant.what)).toEqual(['call:buy', 'end', 'end'])
})

test('reading line: first and last lines are read, and a moment can be scrolled to', () => {
  const [room, height] = [5_000, 800]
  expect([0, 2_500, room].map((px) => readingLine(px, room, height))).toEqual([96, 320, 704])
  for (const place of [100, 500, 2_000, 5_600]) {
    const scroll = scrollFor(place, room, height)
    expect(Math.abs(scroll + readingLine(scroll, room, height) - place)).toBeLessThan(4)
  }
  // A text that hardly scrolls is read as a whole all the same.
  expect([0, 50, 100].map((px) => Math.round(readingLine(px, 100, height)))).toEqual([96, 400, 704])
  expect(readingLine(0, 0, height)).toBe(96)
})
