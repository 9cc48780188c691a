import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, test } from 'vitest'
import type { Emit } from '../../app/contract/dispatcher.ts'
import { UserFiles } from './user-files.ts'

let folder: string
const said: unknown[] = []
const broadcast: Emit = (event, payload) => void said.push([event, payload])
const open = () => new UserFiles(folder, broadcast)
const at = (...parts: string[]) => path.join(folder, ...parts)

beforeEach(() => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-files-'))
  said.length = 0
})
afterEach(() => rmSync(folder, { recursive: true, force: true }))

test('files: an edit is there at once, on the disk soon, and after a restart', async () => {
  const files = open()
  const saved = files.saveEdit('outbox', 'order.ts', 'mine')
  expect(await files.edits('outbox')).toEqual({ 'order.ts': 'mine' })
  expect(files.isEdited('outbox')).toBe(true)
  await files.flush()
  await saved
  expect(said).toEqual([['fileSaved', { lab: 'outbox', file: 'order.ts' }]])
  expect(readFileSync(at('workspace', 'outbox', 'order.ts'), 'utf8')).toBe('mine')
  expect(open().isEdited('outbox')).toBe(true)
  expect(await open().edits('outbox')).toEqual({ 'order.ts': 'mine' })
})

test('files: a reset answers what it removed, one file or all', async () => {
  const files = open()
  for (const name of ['order.ts', 'relay.ts']) void files.saveEdit('outbox', name, `my ${name}`)
  await files.flush()
  const one = await files.removeEdits('outbox', 'order.ts')
  expect(one.removed).toEqual({ 'order.ts': 'my order.ts' })
  expect(files.isEdited('outbox')).toBe(true)
  const all = await files.removeEdits('outbox')
  expect(all.removed).toEqual({ 'relay.ts': 'my relay.ts' })
  expect(files.isEdited('outbox')).toBe(false)
  await files.flush()
  await Promise.all([one.saved, all.saved])
  expect(readdirSync(at('workspace', 'outbox'))).toEqual([])
  expect((await files.removeEdits('outbox')).removed).toEqual({})
})

test('files: what another program changed on the disk is seen', async () => {
  const files = open()
  mkdirSync(at('workspace', 'outbox'))
  writeFileSync(at('workspace', 'outbox', 'order.ts'), 'by another editor')
  writeFileSync(at('workspace', 'outbox', 'order.ts~'), 'its backup')
  expect(await files.edits('outbox')).toEqual({ 'order.ts': 'by another editor' })
})

test('files: notes, preferences and progress survive a restart', async () => {
  const files = open()
  void files.saveNote('outbox', '# Mine')
  void files.preferences.save({ theme: 'dark', layout: { left: 20 }, lastLab: 'outbox' })
  void files.preferences.save({ lastLab: null, zoom: 1.2 })
  expect(files.progress.raise('outbox', 'run')).toBe(true)
  expect(files.progress.raise('outbox', 'opened')).toBe(false)
  files.progress.answer('outbox', 'Who hears?', { said: 'All', shown: null })
  await files.flush()
  const again = open()
  expect(await again.note('outbox')).toBe('# Mine')
  expect(again.preferences.read()).toEqual({ theme: 'dark', layout: { left: 20 }, zoom: 1.2 })
  expect(again.progress.of('outbox')).toBe('run')
  expect(again.progress.answers('outbox')).toEqual({ 'Who hears?': { said: 'All', shown: null } })
  again.progress.answer('outbox', 'Who hears?', null)
  expect(again.progress.answers('outbox')).toEqual({})
  expect(again.progress.raise('outbox', 'new')).toBe(true)
  expect(again.progress.of('outbox')).toBe('new')
  void again.saveNote('outbox', '')
  await again.flush()
  expect(existsSync(at('notes', 'outbox.md'))).toBe(false)
})

const asItWas = () => readdirSync(folder).filter((name) => name.includes('.as-it-was-'))
const notice = (message: string) => [
  'notice',
  { message: expect.stringContaining(message), detail: expect.any(String) },
]

test('files: an entry nobody knows costs no other, and is written back as it was', async () => {
  const strange = { theme: 'sepia', zoom: 1.5, layout: { left: 20 }, tabs: ['a'] }
  writeFileSync(at('preferences.json'), JSON.stringify(strange))
  writeFileSync(at('progress.json'), '{"cqrs":"mastered","retry":"run","A lab":7}')
  writeFileSync(at('exercises.json'), '{"cqrs":{"split":{"at":1}},"retry":["jitter"]}')
  writeFileSync(at('answers.json'), '{"cqrs":{"When?":"soon","Who?":{"said":null,"shown":null}}}')
  const files = open()
  expect(files.preferences.read()).toEqual({ zoom: 1.5, layout: { left: 20 }, tabs: ['a'] })
  expect(['cqrs', 'retry'].map((lab) => files.progress.of(lab))).toEqual(['opened', 'run'])
  expect(['cqrs', 'retry'].map((lab) => files.progress.solved(lab))).toEqual([['split'], []])
  expect(said).toEqual([
    notice('does not know the theme "sepia", the progress "mastered" of cqrs, the progress 7 of'),
  ])
  expect(files.progress.answers('cqrs')).toEqual({ 'Who?': { said: null, shown: null } })
  files.progress.answer('cqrs', 'Who?', null)
  // Whoever only opens the lab has chosen nothing in the place of what is there.
  expect(files.progress.raise('cqrs', 'run')).toBe(false)
  expect(files.progress.raise('retry', 'passed')).toBe(true)
  expect(files.progress.mark('retry', 'jitter', true)).toBe(false)
  expect(files.progress.mark('cqrs', 'rebuild', true)).toBe(true)
  void files.preferences.save({ zoom: 2 })
  await files.flush()
  const json = (name: string) => JSON.parse(readFileSync(at(name), 'utf8'))
  expect(json('preferences.json')).toEqual({ ...strange, zoom: 2 })
  expect(json('progress.json')).toEqual({ cqrs: 'mastered', retry: 'passed', 'A lab': 7 })
  const rebuild = expect.stringMatching(/^\d{4}-/)
  const exercises = { cqrs: { split: { at: 1 }, rebuild }, retry: ['jitter'] }
  expect(json('exercises.json')).toEqual(exercises)
  expect(json('answers.json')).toEqual({ cqrs: { 'When?': 'soon' } })
  void files.preferences.save({ theme: 'dark' })
  await files.flush()
  expect(open().preferences.read().theme).toBe('dark')
  expect(asItWas()).toEqual([])
})

const kept = '{\r\n  "theme": "dark",\r\n  "layout": { "folded": ["Für"] }\r\n}\r\n'
const littleEndian = Buffer.from(`\uFEFF${kept}`, 'utf16le')
test.each<[string, string | Buffer]>([
  ['as Windows does', `\uFEFF${kept}`],
  ['in UTF-16', littleEndian],
  ['in UTF-16, the other way round', Buffer.from(littleEndian).swap16()],
  ['with a comma too many', kept.replace('] }', '],},')],
  ['with a comment', `// mine\n${kept}`],
])('files: preferences saved by hand (%s) are read, and lose nothing', async (what, text) => {
  writeFileSync(at('preferences.json'), text)
  const files = open()
  expect(files.preferences.read()).toEqual({ theme: 'dark', layout: { folded: ['Für'] } })
  void files.preferences.save({ zoom: 2 })
  await files.flush()
  expect(Object.keys(open().preferences.read())).toEqual(['theme', 'layout', 'zoom'])
  expect(said).toEqual([])
  // JSON has no place for a comment.
  expect(asItWas().length > 0).toBe(/a com/.test(what))
})

test.each<[string, string | Buffer, object]>([
  ['half a file', '{"zoom": 1.5, "theme": "da', { zoom: 1.5 }],
  ['a forgotten quote', '{"zoom": 1.5,\n"theme: "dark",\n"tabs": 2}', { zoom: 1.5, tabs: 2 }],
  ['no Unicode', Buffer.from('{"zoom": 1.5, "tabs": "für"}', 'latin1'), { zoom: 1.5, tabs: 'für' }],
  ['another shape', '[1]', {}],
  ['nothing', '', {}],
])('files: of damaged preferences (%s) the rest is there, and a copy', async (_, text, left) => {
  writeFileSync(at('preferences.json'), text)
  const files = open()
  expect(files.preferences.read()).toEqual(left)
  const [copy = '', ...others] = asItWas()
  expect(others).toEqual([])
  expect(readFileSync(at(copy))).toEqual(Buffer.from(text))
  expect(said).toEqual([notice(copy)])
  await files.flush()
  expect(open().preferences.read()).toEqual(left)
  expect(said).toHaveLength(1)
})

test('files: what a hand changes meanwhile is no less true', async () => {
  const files = open()
  void files.preferences.save({ theme: 'dark', zoom: 2 })
  await files.flush()
  writeFileSync(at('preferences.json'), '{"theme": "light", "mine": true}')
  void files.preferences.save({ lastLab: 'outbox' })
  await files.flush()
  const text = readFileSync(at('preferences.json'), 'utf8')
  expect(JSON.parse(text)).toEqual({ theme: 'light', mine: true, lastLab: 'outbox' })
})

test('files: texts are read in the form they were saved in', async () => {
  mkdirSync(at('workspace', 'outbox'), { recursive: true })
  mkdirSync(at('notes'))
  writeFileSync(at('workspace', 'outbox', 'order.ts'), Buffer.from('\uFEFF// für', 'utf16le'))
  writeFileSync(at('workspace', 'outbox', 'relay.ts'), '\uFEFF// für\r\n')
  writeFileSync(at('notes', 'outbox.md'), '\uFEFF# Für')
  const files = open()
  expect(await files.edits('outbox')).toEqual({ 'order.ts': '// für', 'relay.ts': '// für\r\n' })
  expect(await files.note('outbox')).toBe('# Für')
  expect(said).toEqual([])
})

test('files: a text that can not be read is named, and never written over', async () => {
  mkdirSync(at('workspace', 'outbox', 'relay.ts'), { recursive: true })
  mkdirSync(at('notes'))
  const latin = Buffer.from('// für', 'latin1')
  writeFileSync(at('workspace', 'outbox', 'order.ts'), latin)
  writeFileSync(at('workspace', 'outbox', 'stock.ts'), '// sound')
  writeFileSync(at('notes', 'outbox.md'), latin)
  const files = open()
  expect(await files.edits('outbox')).toEqual({ 'stock.ts': '// sound' })
  expect(await files.edits('outbox')).toEqual({ 'stock.ts': '// sound' })
  expect(await files.note('outbox')).toBe('')
  expect(said).toEqual([
    notice('order.ts could not be read and is left as it is: it is no text in UTF-8'),
    notice('relay.ts could not be read and is left as it is: it is a folder.'),
    notice('outbox.md could not be read'),
  ])
  await files.removeEdits('outbox')
  void files.saveEdit('outbox', 'order.ts', '// new')
  void files.saveNote('outbox', 'new')
  await files.flush()
  const inLab = readdirSync(at('workspace', 'outbox'))
  const [copy] = inLab.filter((name) => name.startsWith('order.ts.as-it-was-'))
  expect(readFileSync(at('workspace', 'outbox', copy!))).toEqual(latin)
  expect(readdirSync(at('notes'))).toHaveLength(2)
  expect(await files.edits('outbox')).toEqual({ 'order.ts': '// new' })
})

test('files: a folder that can not be written opens for reading, and says so', async () => {
  writeFileSync(at('progress.json'), '{"cqrs":"run"}')
  // A file where the folder should be: no user, root included, can write below it.
  writeFileSync(at('workspace'), '')
  const files = open()
  const message = expect.stringMatching(
    /^Nothing can be saved in .*orrery-files-.*: what should be/,
  )
  expect(files.refusal()).toMatchObject({ message })
  expect(files.progress.of('cqrs')).toBe('run')
  const saved = expect(files.saveEdit('outbox', 'order.ts', 'mine')).rejects.toMatchObject({
    message: 'order.ts could not be saved: what should be its folder is a file.',
  })
  await Promise.all([saved, files.flush()])
  expect(await files.edits('outbox')).toEqual({ 'order.ts': 'mine' })
  expect(files.unsaved('outbox')).toEqual(['order.ts'])
  rmSync(at('workspace'))
  expect(files.refusal()).toBeNull()
  await files.flush()
  expect(files.unsaved('outbox')).toEqual([])
  expect(await open().edits('outbox')).toEqual({ 'order.ts': 'mine' })
})

test('files: what a crash left half written is cleared away', async () => {
  mkdirSync(at('workspace', 'outbox'), { recursive: true })
  writeFileSync(at('workspace', 'outbox', '.order.ts.later.writing'), 'hal')
  writeFileSync(at('.progress.json.now.writing'), '{')
  writeFileSync(at('workspace', 'a file, not a folder'), '')
  const files = open()
  expect(readdirSync(at('workspace', 'outbox'))).toEqual([])
  expect(readdirSync(folder)).toEqual(['notes', 'workspace'])
  expect(files.isEdited('outbox')).toBe(false)
  // Another window asks how the folder is while something is being written.
  writeFileSync(at('.progress.json.later.writing'), '{')
  expect(files.refusal()).toBeNull()
  expect(readdirSync(folder)).toContain('.progress.json.later.writing')
})

test.each(['../escape', '..', 'a/b', '', 'C:', 'outbox\0'])('files: %j is no lab', async (lab) => {
  const files = open()
  await expect(files.edits(lab)).rejects.toThrow()
  await expect(files.saveEdit(lab, 'order.ts', '')).rejects.toThrow()
  expect(files.isEdited(lab)).toBe(false)
  expect(() => files.saveNote(lab, 'x')).toThrow()
})

test.each([
  '../order.ts',
  'a/b.ts',
  '.order.ts',
  'con.ts',
  'order.js',
  'order.ts::$DATA',
  'o\0.ts',
])('files: %j is no file', async (file) => {
  await expect(open().saveEdit('outbox', file, '')).rejects.toThrow()
})
