/** What the window needs of a note: drawings of a kind it draws, questions it can tell apart. */
import path from 'node:path'
import { expect, test } from 'vitest'
import { parseBlocks } from '../../app/note/parse-blocks.ts'
import { wordsOf } from '../../app/note/questions.ts'
import { parseGraph } from '../../renderer/note/diagram/parse.ts'
import { labIds, readLabFiles } from '../../workers/read-labs.ts'
import { root } from '../support/source-files.ts'

const folder = path.join(root, 'patterns')

const noteOf = (id: string) => readLabFiles(folder, id).files['note.md'] ?? ''

test.each(labIds(folder))('%s: its drawings are flowcharts or state diagrams', (id) => {
  const drawings = [...noteOf(id).matchAll(/```mermaid\n(.*?)```/gs)].map(
    ([, source = '']) => source,
  )
  expect(drawings.filter((source) => parseGraph(source) === null)).toEqual([])
})

test.each(labIds(folder))('%s: no two of its questions ask with the same words', (id) => {
  const asked = parseBlocks(noteOf(id)).flatMap((block) =>
    block.kind === 'question' ? [wordsOf(block)] : [],
  )
  expect(asked).not.toEqual([])
  expect(new Set(asked).size).toBe(asked.length)
})
