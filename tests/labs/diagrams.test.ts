/** Verifies that the UI can render each lesson's diagrams and distinguish its questions. */
import path from 'node:path'
import { expect, test } from 'vitest'
import { parseBlocks } from '../../app/note/parse-blocks.ts'
import { wordsOf } from '../../app/note/questions.ts'
import { columnPx, placeGraph } from '../../renderer/note/diagram/layout.ts'
import { parseGraph } from '../../renderer/note/diagram/parse.ts'
import { labIds, readLabFiles } from '../../workers/read-labs.ts'
import { root } from '../support/source-files.ts'

const folder = path.join(root, 'patterns')

const readNote = (id: string) => readLabFiles(folder, id).files['note.md'] ?? ''

const readDiagrams = (id: string) =>
  [...readNote(id).matchAll(/```mermaid\n(.*?)```/gs)].map(([, source = '']) => source)

test.each(labIds(folder))('%s: every diagram is a flowchart or a state diagram', (id) => {
  expect(readDiagrams(id).filter((source) => parseGraph(source) === null)).toEqual([])
})

test.each(labIds(folder))('%s: every diagram fits the lesson column', (id) => {
  const isTooWide = (source: string) => placeGraph(parseGraph(source)!).width > columnPx
  expect(readDiagrams(id).filter(isTooWide)).toEqual([])
})

test.each(labIds(folder))('%s: every question has distinct text', (id) => {
  const questions = parseBlocks(readNote(id)).flatMap((block) =>
    block.kind === 'question' ? [wordsOf(block)] : [],
  )
  expect(questions).not.toEqual([])
  expect(new Set(questions).size).toBe(questions.length)
})
