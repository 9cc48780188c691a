/** Verifies the requirements for every lab that need no run. */

import { expect, test } from 'vitest'
import { findLessonCore } from '../../app/content/lesson/lesson-outline.ts'
import { parseMarkdownBlocks } from '../../app/content/lesson/parse-markdown-blocks.ts'
import { listSuggestedRuns } from '../../app/content/lesson/suggested-edits.ts'
import { verifyNoteReferences } from '../../app/content/lesson/verify-note-references.ts'
import { findUndefinedTerms } from '../../app/content/verify/content/lesson-terms.ts'
import {
  listServiceFileNames,
  listVariantNames,
  resolveVariantFiles,
} from '../../app/model/lab/lab-files.ts'
import { findCodeFootnotes, type ParsedNote, parseNote } from '../../app/model/lab/parse-note.ts'
import { isProtoFile } from '../../app/model/protobuf/generate-module.ts'
import { listLabIds, readLabFiles, readLabLibrary } from '../../workers/read-labs.ts'
import { labsFolder, selectedLabIds } from '../support/test-scope.ts'
import { glossary, withLabSession } from './verification/lab-session.ts'

function parseLabNote(files: Readonly<Record<string, string>>): ParsedNote {
  const note = parseNote(files['note.md'] ?? '')
  if (!note.ok) throw new Error(note.problems.join('\n'))
  return note.value
}

test('has valid folders, lessons, cards, and reading order', () => {
  const patterns = readLabLibrary(labsFolder)
  expect(patterns.ok ? [] : patterns.problems).toEqual([])
})

/** These labs are whole systems, with ten services of about 125 lines and nine of about 75. */
const maxLinesOfSystems: Readonly<Record<string, number>> = {
  'reference-shop': 1_250,
  observability: 680,
  // This lab compares two separate systems of about 215 lines each, and adds a gateway to one.
  'rpc-and-rest': 550,
}

test.each(selectedLabIds)('%s: the code has a readable length', (id) => {
  const { files } = readLabFiles(labsFolder, id)
  const countLines = (text: string) => text.trimEnd().split('\n').length
  // Code that several services share is counted once, and declarations of types are not counted.
  const code = resolveVariantFiles(files, 'pattern')!
  const programs = Object.keys(code).filter((name) => name !== 'lib/types.ts' && !isProtoFile(name))
  const lengths = [...new Set(programs.map((name) => code[name]!))].map(countLines)
  // A module can be shorter than a service.
  for (const name of listServiceFileNames(code))
    expect(countLines(code[name]!)).toBeGreaterThanOrEqual(10)
  for (const length of lengths) expect(length).toBeLessThanOrEqual(120)
  const total = lengths.reduce((sum, length) => sum + length, 0)
  expect(total).toBeGreaterThanOrEqual(60)
  expect(total).toBeLessThanOrEqual(maxLinesOfSystems[id] ?? 400)
})

test.each(selectedLabIds)('%s: has a figure, a core, and a ladder of exercises', (id) =>
  withLabSession(id, async ({ lab: { files }, description }) => {
    expect(files).toHaveProperty(['views.ts'])
    expect(description.viewsError).toBeUndefined()
    const hasTargets = description.exercises.some(({ targets = [] }) => targets.length > 0)
    expect(hasTargets, 'No exercise has measurable targets.').toBe(true)
    // The content part of `verify` checks the outline and the length of the core.
    const core = findLessonCore(parseMarkdownBlocks(parseLabNote(files).markdown))
    expect(core?.filter((block) => block.kind === 'code' && block.suggestion)).toHaveLength(1)
    expect(listSuggestedRuns(files, description)).not.toEqual([])
    const levels = description.exercises.map(({ level }) => level)
    expect(levels[0]).toBe('warm-up')
    expect(new Set(levels)).toEqual(new Set(['warm-up', 'rebuild', 'extension']))
  }),
)

test.each(selectedLabIds)('%s: the definition, the code, and the lesson agree', (id) =>
  withLabSession(id, async ({ lab, description, services }) => {
    // `shop@v2.ts` is another version of the `shop` service.
    const files = listServiceFileNames(services).map((name) => name.replace(/(@[^.]+)?\.ts$/, ''))
    // A component has no source file.
    const components = lab.files['lab.ts']!.match(/\w+(?=: \{\s*component:)/g) ?? []
    const simulated = description.services.filter(
      (name) => `services/simulation/${name}.ts` in lab.files,
    )
    expect(new Set(description.services)).toEqual(new Set([...files, ...components, ...simulated]))
    expect(description.variants).toEqual(listVariantNames(lab.files))
    for (const { variant } of description.scenarios) expect(description.variants).toContain(variant)
    expect(description.exercises.filter(({ system }) => !system).length).toBeGreaterThanOrEqual(3)

    const { footnotes, blocks, terms = [] } = parseLabNote(lab.files)
    const code = Object.entries(lab.files).filter(([name]) => /^[\w-]+\/.*\.ts$/.test(name))
    const footnotesInCode = new Set(code.flatMap(([, text]) => findCodeFootnotes(text)))
    expect([...footnotesInCode].sort((a, b) => a - b)).toEqual(footnotes)

    const references = verifyNoteReferences(lab.files, description, listLabIds(labsFolder))
    expect(references.flatMap(({ problem }) => problem ?? [])).toEqual([])

    const scenarios = description.scenarios.map((scenario) => scenario.id)
    for (const { settings } of blocks) {
      if (settings.has('scenario')) expect(scenarios).toContain(settings.get('scenario'))
      if (settings.has('variant')) expect(description.variants).toContain(settings.get('variant'))
    }

    const labels = glossary.flatMap(({ term, synonyms = [] }) => [term, ...synonyms])
    expect(findUndefinedTerms(terms, labels)).toEqual([])
  }),
)

test('the labs have at most 1,200 wrong answers', async () => {
  let count = 0
  for (const id of selectedLabIds)
    count += (
      await withLabSession(id, async ({ solutions }) =>
        solutions.flatMap(({ wrong, withoutTrigger }) => (withoutTrigger ? [] : wrong)),
      )
    ).length
  expect(count, 'Keep about one for each requirement.').toBeLessThanOrEqual(1_200)
})
