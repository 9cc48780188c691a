import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import type {
  LabDescribedReport,
  LabDescription,
} from '../../app/model/protocol/lab-description.ts'
import type { LabFiles } from '../../app/model/protocol/run-types.ts'
import { createTestFolder } from '../../tests/support/temporary-files.ts'
import { CustomLabStore } from './custom-labs.ts'
import { LabRepository } from './lab-repository.ts'

let root: string
let describedIds: string[]
beforeEach(() => {
  root = createTestFolder('orrery-catalogue-')
  describedIds = []
})

function write(name: string, text: string): void {
  const file = path.join(root, 'patterns', name)
  mkdirSync(path.dirname(file), { recursive: true })
  writeFileSync(file, text)
}

function lab(id: string, chapter: string, ...after: string[]): void {
  const head = `title: ${id}\nsummary: s\nchapter: ${chapter}\nafter: [${after}]\n`
  write(`${id}/note.md`, `---\n${head}sources: []\nmodels: []\ndoesNotModel: []\n---\n# ${id}\n`)
  write(`${id}/lab.ts`, '// lab')
  write(`${id}/checks.ts`, '')
  write(`${id}/exercises.ts`, '')
  write(`${id}/cards.md`, '## Q\nA\n')
  write(`${id}/services/order.ts`, '// order')
}

const cacheFile = () => path.join(root, 'data', 'cache', 'descriptions.json')

/**
 * Returns a description that contains the text of `lab.ts`, or an error if that text is `broken`.
 */
async function describe({ id, files }: LabFiles): Promise<LabDescribedReport> {
  describedIds.push(id)
  if (files['lab.ts'] === 'broken') {
    const error = { code: 'lab', message: 'lab.ts is broken.' } as const
    return { type: 'described', run: 1, lab: null, error }
  }
  const services = [files['lab.ts']!]
  const empty = { scenarios: [], knobs: [], checks: [], charts: [], views: [], exercises: [] }
  const description: LabDescription = { id, variants: ['pattern'], services, ...empty }
  return { type: 'described', run: 1, lab: description, error: null }
}

const open = () => new LabRepository(path.join(root, 'patterns'), cacheFile(), describe)
const loadOutbox = async (catalogue: LabRepository) => (await catalogue.lab('outbox'))!

test('describes a lab once for concurrent requests', async () => {
  lab('outbox', 'Traffic')
  const catalogue = open()
  const outbox = await loadOutbox(catalogue)
  expect(catalogue.getCachedDescription(outbox)).toBeNull()
  const [first, second] = await Promise.all([
    catalogue.description(outbox),
    catalogue.description(outbox),
  ])
  expect(first).toBe(second)
  expect(catalogue.getCachedDescription(outbox)?.services).toEqual(['// lab'])
  await catalogue.description(outbox)
  expect(describedIds).toEqual(['outbox'])
})

test('prunes the descriptions of earlier versions of a lab', async () => {
  lab('outbox', 'Traffic')
  const catalogue = open()
  const earlier = await loadOutbox(catalogue)
  write('outbox/lab.ts', '// edited')
  const current = await loadOutbox(catalogue)
  await catalogue.description(earlier)
  await catalogue.description(current)
  catalogue.pruneDescriptions([current])
  await catalogue.flush()
  expect(open().getCachedDescription(earlier)).toBeNull()
  expect(open().getCachedDescription(current)?.services).toEqual(['// edited'])
})

test("uses the build's description until the lab changes", async () => {
  lab('outbox', 'Traffic')
  const shipped = path.join(root, 'descriptions.json')
  const build = new LabRepository(path.join(root, 'patterns'), shipped, describe)
  await build.description(await loadOutbox(build))
  await build.flush()
  const first = open()
  first.loadPrebuiltDescriptions(shipped)
  expect(first.getCachedDescription(await loadOutbox(first))?.services).toEqual(['// lab'])
  write('outbox/lab.ts', '// another')
  expect(first.getCachedDescription(await loadOutbox(first))).toBeNull()
})

test('keeps descriptions across a restart while the code is unchanged', async () => {
  lab('outbox', 'Traffic')
  const first = open()
  await first.description(await loadOutbox(first))
  await first.flush()
  const second = open()
  write('outbox/note.md', '# Prose is no part of it')
  expect(second.getCachedDescription(await loadOutbox(second))?.services).toEqual(['// lab'])
  write('outbox/lab.ts', '// lab, changed')
  expect(second.getCachedDescription(await loadOutbox(second))).toBeNull()
  write('outbox/lab.ts', '// lab')
  write('outbox/naive/order.ts', '// a new variant')
  expect(second.getCachedDescription(await loadOutbox(second))).toBeNull()
})

test.each(['', '{', 'null', '{"cacheVersion":0,"known":[["a",{}]]}', '{"cacheVersion":1}'])(
  'ignores a damaged cache (%j)',
  async (text) => {
    lab('outbox', 'Traffic')
    mkdirSync(path.dirname(cacheFile()), { recursive: true })
    writeFileSync(cacheFile(), text)
    const catalogue = open()
    const { description } = await catalogue.description(await loadOutbox(catalogue))
    expect(description?.id).toBe('outbox')
  },
)

test('reports why a lab cannot be described and does not cache the failure', async () => {
  lab('outbox', 'Traffic')
  write('outbox/lab.ts', 'broken')
  const catalogue = open()
  for (let i = 0; i < 2; i++) {
    const { description, problem } = await catalogue.description(await loadOutbox(catalogue))
    expect([description, problem?.message]).toEqual([null, 'lab.ts is broken.'])
  }
  expect(describedIds).toHaveLength(2)
})

test('lists labs in reading order and skips the template, hidden folders, and loose files', async () => {
  lab('outbox', 'Workflows and transactions', 'queue')
  lab('queue', 'Messaging and streams')
  lab('_template', 'Traffic')
  lab('.git', 'Traffic')
  write('README.md', '')
  write('empty/notes.txt', '')
  const { chapters, labs } = await open().listLabs()
  expect(labs.map(({ id, faults }) => [id, faults])).toEqual([
    ['queue', []],
    ['outbox', []],
  ])
  expect(chapters.map(({ title }) => title)).toEqual([
    'Messaging and streams',
    'Workflows and transactions',
  ])
})

test('keeps other labs in order when one lesson is invalid', async () => {
  lab('outbox', 'Workflows and transactions', 'queue')
  lab('queue', 'Messaging and streams')
  write('queue/note.md', 'no head')
  const { chapters, labs } = await open().listLabs()
  expect(chapters).toEqual([
    { title: 'Workflows and transactions', labs: ['outbox'] },
    { title: 'Labs with errors', labs: ['queue'] },
  ])
  expect(labs[1]!.note.markdown).toBe('no head')
})

test('lists labs with cyclic prerequisites and reports the cycle', async () => {
  lab('outbox', 'Traffic', 'queue')
  lab('queue', 'Traffic', 'outbox')
  const { chapters, labs } = await open().listLabs()
  expect(chapters).toEqual([{ title: 'Labs with errors', labs: ['outbox', 'queue'] }])
  for (const { faults } of labs) expect(faults.join()).toMatch(/form a cycle/)
})

test('lists custom labs in a separate chapter', async () => {
  lab('outbox', 'Traffic')
  const data = path.join(root, 'data')
  const own = new CustomLabStore(data)
  const catalogue = new LabRepository(path.join(root, 'patterns'), cacheFile(), describe, own)
  const { files: outbox } = await loadOutbox(catalogue)
  const copy = await own.copy(outbox, { 'order.ts': '// mine' })
  expect((await own.copy(outbox, {})).lab).toBe('my-outbox-2')
  const { chapters, labs } = await catalogue.listLabs()
  expect(chapters.map(({ title, labs }) => [title, ...labs])).toEqual([
    ['Traffic', 'outbox'],
    ['Your labs', 'my-outbox', 'my-outbox-2'],
  ])
  expect(labs.map(({ note }) => note.title)).toEqual(['outbox', 'outbox (copy)', 'outbox (copy)'])
  expect((await catalogue.lab(copy.lab))?.files.files['services/order.ts']).toBe('// mine')
})

test('parses a lab again only when a file is changed, added, or removed', async () => {
  lab('outbox', 'Data')
  const catalogue = open()
  const first = await loadOutbox(catalogue)
  expect(await loadOutbox(catalogue)).toBe(first)
  const files = async () => (await loadOutbox(catalogue)).files.files
  write('outbox/services/order.ts', '// other')
  expect(await files()).toMatchObject({ 'services/order.ts': '// other' })
  write('outbox/naive/order.ts', '// naive')
  expect(await files()).toHaveProperty(['naive/order.ts'])
  rmSync(path.join(root, 'patterns', 'outbox', 'naive'), { recursive: true })
  expect(await files()).not.toHaveProperty(['naive/order.ts'])
})
