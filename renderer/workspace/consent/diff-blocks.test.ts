import { expect, test } from 'vitest'
import { groupDiffLines } from './diff-blocks.ts'

test('escapes characters that can hide code and leaves ordinary text unchanged', () => {
  const blocks = groupDiffLines([
    { sign: ' ', text: '\tconst größe = 1\r' },
    { sign: '+', text: '// comment\rfirst()' },
    { sign: '+', text: '// comment\u2028second() \u202e' },
  ])
  expect(blocks).toEqual([
    { sign: ' ', text: '  \tconst größe = 1\n' },
    { sign: '+', text: '+ // comment⟨U+000D⟩first()\n+ // comment⟨U+2028⟩second() ⟨U+202E⟩\n' },
  ])
})
