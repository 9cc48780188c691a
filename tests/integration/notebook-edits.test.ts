/** Highlights, cards, and pairings follow their text through the learner's edits. */
import { cpSync, renameSync, rmSync } from 'node:fs'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { caller, startSession } from './notebook-session.ts'

const quote = 'A query without the key asks every shard.'
const replicas = '# Week 3\n\n## Replicas\nA follower can lag behind its leader.\n\n'
const shards = `## Shards\nA good key spreads the writes.\n${quote}\n\n`
const week = `${replicas}${shards}## Questions\nWhat happens during a failover?\n`
const other = '# Queues\nA queue absorbs a burst.\n'
const withoutShards = week.replace(shards, '')

async function startWithWork(opened: string) {
  const session = startSession({ 'notes/a.md': week, 'notes/b.md': other })
  const notebook = await session.add(opened)
  await session.addWork(notebook, (await session.open(notebook)).sections[2]!.id, 'retry', quote)
  return { ...session, notebook }
}

test.each<[string, Record<string, string | null>[], string]>([
  [
    'an unclosed code fence',
    [{ a: week.replace('\n\n', '\n```\n') }, { a: week.replace('\n\n', '\n```\nx\n```\n') }],
    'a.md 2 Shards retry',
  ],
  [
    'a cut and a paste',
    [{ a: withoutShards }, { a: withoutShards + shards }],
    'a.md 3 Shards retry',
  ],
  ['an empty file', [{ a: '' }, { a: week.replace('good', 'random') }], 'a.md 2 Shards retry'],
  ['a new subheading', [{ a: week.replace(quote, `### Queries\n${quote}`) }], 'a.md 3 Queries -'],
  ['a move to another file', [{ a: withoutShards }, { b: other + shards }], 'b.md 1 Shards retry'],
  [
    'a move whose paste is saved first',
    [{ b: other + shards }, { a: withoutShards }],
    'b.md 1 Shards retry',
  ],
  ['a renamed and edited file', [{ a: null, c: `${week}And after it?` }], 'c.md 2 Shards retry'],
  [
    'an edit next to an unchanged copy',
    [{ c: week }, { a: week.replace('every', 'each') }],
    'a.md 2 Shards retry',
  ],
  ['a deleted passage', [{ a: withoutShards }], 'not found'],
])('follows %s', async (_, saves, expected) => {
  const { notebook, at, write, open, followMarks } = await startWithWork('notes')
  for (const save of saves) {
    for (const [name, text] of Object.entries(save))
      if (text === null) rmSync(at(`notes/${name}.md`))
      else write(`notes/${name}.md`, text)
    expect((await open(notebook)).deletedFiles).toEqual([])
  }
  expect(await followMarks()).toEqual([expected])
})

test('a single file rejoins its work after it is renamed and edited', async () => {
  const { notebook, at, write, add, followMarks } = await startWithWork('notes/a.md')
  renameSync(at('notes/a.md'), at('c.md'))
  write('c.md', week.replace('good', 'random'))
  expect(await add('c.md', notebook)).toBe(notebook)
  expect(await followMarks()).toEqual(['c.md 2 Shards retry'])
})

test('a folder takes over the work of its files, and returns it after its removal', async () => {
  const { api, add, open, addWork, followMarks, followCards } = await startWithWork('notes/a.md')
  const second = await add('notes/b.md')
  await addWork(second, (await open(second)).section, 'caching', 'a burst')
  const notebook = await add('.')
  const expected = ['a.md 2 Shards retry', 'b.md 0 Queues caching']
  expect(await followMarks()).toEqual(expected.map((place) => `notes/${place}`))
  expect(await followCards()).toEqual(await followMarks())
  expect(await add('notes/a.md')).toBe(notebook)
  expect(await api.listNotebooks({}, caller)).toMatchObject({
    notebooks: [{ id: notebook }],
    keptCopies: [],
  })

  const at = new Date().toISOString()
  await api.saveNotebookRecord(
    { record: { kind: 'notebook', notebook, name: 'a', isRemoved: true, at } },
    caller,
  )
  await api.deleteNotebookCopies({ notebook }, caller)
  expect(await followMarks()).toEqual(['not found', 'not found'])
  for (const file of ['notes/a.md', 'notes/b.md']) await add(file)
  expect(await followMarks()).toEqual(expected)
})

// Release 0.7.0 wrote these files after an unclosed fence, a subheading, a move, and a renaming.
test('recovers the work that 0.7.0 detached', async () => {
  const { root, at, study, api, open, followMarks } = startSession({})
  cpSync('tests/compatibility/374ebc343/detached-notes', root, { recursive: true })
  const { notebooks, keptCopies } = await api.listNotebooks({}, caller)
  expect(keptCopies).toMatchObject([{ name: 'diary.md' }])
  const notebook = notebooks[0]!.id
  await study.notebookSources.add({ notebook, location: at('notes') })
  const { deletedFiles: files } = await open(notebook)
  expect(files).toEqual(['draft.md', 'todo.md'])
  const expected = [
    'week-3.md 1 Replicas -',
    'week-3.md 2 Shards retry',
    'queues.md 1 Duplicates -',
    'logs.md 0 Logs -',
    'caches.md 0 Caches bulkhead',
  ]
  expect(await followMarks()).toEqual(expected)
  await api.deleteNotebookCopies({ notebook, files }, caller)
  expect(await followMarks()).toEqual(expected)
})

type Files = Map<string, string[]>
const names = ['a.md', 'b.md', 'sub/c.md']
const insertions = ['```', '<!--', '<details>', '</details>', '## Pros', '# New', 'More text.', '']
const editArbitrary = fc.record({
  kind: fc.constantFrom(
    'insert',
    'replace',
    'cut',
    'move',
    'copy',
    'empty',
    'rename',
    'delete',
    'revert',
  ),
  file: fc.constantFrom(...names),
  target: fc.constantFrom(...names),
  line: fc.nat(12),
  count: fc.integer({ min: 1, max: 6 }),
  text: fc.constantFrom(...insertions),
})
type Edit = typeof editArbitrary extends fc.Arbitrary<infer Value> ? Value : never

// Repeated headings and identical sections are the hardest to tell apart.
const pros = '## Pros\nIt is simple to operate.\n'
const original: Files = new Map([
  ['a.md', `${replicas}${pros}${shards}${pros}`.split('\n')],
  ['b.md', `${other}${pros}`.split('\n')],
])

function applyEdit(files: Files, { kind, file, target, line, count, text }: Edit): void {
  const lines = files.get(file) ?? []
  const selected = lines.slice(line, line + count)
  if (kind === 'insert') files.set(file, lines.toSpliced(line, 0, text))
  if (kind === 'replace') files.set(file, lines.toSpliced(line, count, text))
  if (kind === 'cut' || kind === 'move') files.set(file, lines.toSpliced(line, count))
  if (kind === 'copy' || kind === 'move')
    files.set(target, [...selected, ...(files.get(target) ?? [])])
  if (kind === 'empty') files.set(file, [])
  if (kind === 'revert') files.set(file, original.get(file) ?? [])
  if (kind === 'delete' || kind === 'rename') files.delete(file)
  if (kind === 'rename') files.set(target, lines)
}

test('any saves that end with the original text restore all work', {
  timeout: 600_000,
}, async () => {
  const savesArbitrary = fc.array(fc.array(editArbitrary, { minLength: 1, maxLength: 3 }), {
    minLength: 1,
  })
  const property = fc.property(savesArbitrary, async (saves) => {
    const { root, at, study, write, add, open, addWork, followMarks } = startSession({})
    const save = (files: Files): void => {
      for (const name of names) rmSync(at(`notes/${name}`), { force: true })
      for (const [name, lines] of files) write(`notes/${name}`, lines.join('\n'))
    }
    save(original)
    const notebook = await add('notes')
    const pages = await Promise.all(
      (await open(notebook)).pages.map(({ section }) => open(notebook, section)),
    )
    await Promise.all(
      pages
        .flatMap(({ sections }) => sections)
        .map(({ id, heading, markdown }, index) =>
          addWork(notebook, id, `lab-${index}`, markdown.trim() || heading),
        ),
    )
    const expected = await followMarks()
    expect(new Set(expected).size).toBe(7)
    const files = new Map(original)
    for (const edits of saves) {
      for (const edit of edits) applyEdit(files, edit)
      save(files)
      await open(notebook)
    }
    await study.flush()
    save(original)
    const restarted = startSession({}, root)
    await restarted.open(notebook)
    expect(await restarted.followMarks()).toEqual(expected)
    expect(await restarted.followCards()).toEqual(expected)
  })
  await fc.assert(property, { seed: 8, numRuns: 40 })
})
