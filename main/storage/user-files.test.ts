import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { beforeEach, expect, test } from 'vitest'
import type { EmitApiEvent } from '../../app/contract/dispatcher.ts'
import { createTestFolder } from '../../tests/support/temporary-files.ts'
import { UserFiles } from './user-files.ts'

let folder: string
const events: unknown[] = []
const broadcast: EmitApiEvent = (event, payload) => void events.push([event, payload])
const open = () => new UserFiles(folder, broadcast)
const dataPath = (...parts: string[]) => path.join(folder, ...parts)

beforeEach(() => {
  folder = createTestFolder('orrery-files-')
  events.length = 0
})

test('makes an edit visible immediately and persists it across a restart', async () => {
  const files = open()
  const saved = files.saveEdit('outbox', 'order.ts', 'mine')
  expect(await files.edits('outbox')).toEqual({ 'order.ts': 'mine' })
  expect(files.isEdited('outbox')).toBe(true)
  await files.flush()
  await saved
  expect(events).toEqual([])
  expect(readFileSync(dataPath('workspace', 'outbox', 'order.ts'), 'utf8')).toBe('mine')
  expect(open().isEdited('outbox')).toBe(true)
  expect(await open().edits('outbox')).toEqual({ 'order.ts': 'mine' })
})

test('returns the removed text when resetting one file or all files', async () => {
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
  expect(readdirSync(dataPath('workspace', 'outbox'))).toEqual([])
  expect((await files.removeEdits('outbox')).removed).toEqual({})
})

test('reads changes that another program made on disk', async () => {
  const files = open()
  mkdirSync(dataPath('workspace', 'outbox'))
  writeFileSync(dataPath('workspace', 'outbox', 'order.ts'), 'by another editor')
  writeFileSync(dataPath('workspace', 'outbox', 'order.ts~'), 'its backup')
  expect(await files.edits('outbox')).toEqual({ 'order.ts': 'by another editor' })
})

test('persists notes, preferences, and progress across a restart', async () => {
  const files = open()
  void files.saveNote('outbox', '# Mine')
  void files.preferences.save({ theme: 'dark', layout: { left: 20 }, lastLab: 'outbox' })
  void files.preferences.save({ lastLab: null, zoom: 1.2 })
  expect(files.progress.advance('outbox', 'run')).toBe(true)
  expect(files.progress.advance('outbox', 'opened')).toBe(false)
  files.progress.saveAnswer('outbox', 'Who hears?', { said: 'All', shown: null })
  await files.flush()
  const again = open()
  expect(await again.note('outbox')).toBe('# Mine')
  expect(again.preferences.read()).toEqual({ theme: 'dark', layout: { left: 20 }, zoom: 1.2 })
  expect(again.progress.getStage('outbox')).toBe('run')
  expect(again.progress.answers('outbox')).toEqual({ 'Who hears?': { said: 'All', shown: null } })
  again.progress.saveAnswer('outbox', 'Who hears?', null)
  expect(again.progress.answers('outbox')).toEqual({})
  expect(again.progress.advance('outbox', 'new')).toBe(true)
  expect(again.progress.getStage('outbox')).toBe('new')
  void again.saveNote('outbox', '')
  await again.flush()
  expect(existsSync(dataPath('notes', 'outbox.md'))).toBe(false)
})

const listBackups = () => readdirSync(folder).filter((name) => name.includes('.as-it-was-'))
const notice = (message: string) => [
  'notice',
  { message: expect.stringContaining(message), detail: expect.any(String) },
]

test('preserves unrecognized entries and still reads the others', async () => {
  const unknownPreferences = { theme: 'sepia', zoom: 1.5, layout: { left: 20 }, tabs: ['a'] }
  writeFileSync(dataPath('preferences.json'), JSON.stringify(unknownPreferences))
  writeFileSync(dataPath('progress.json'), '{"cqrs":"mastered","retry":"run","A lab":7}')
  writeFileSync(dataPath('exercises.json'), '{"cqrs":{"split":{"at":1}},"retry":["jitter"]}')
  writeFileSync(
    dataPath('answers.json'),
    '{"cqrs":{"When?":"soon","Who?":{"said":null,"shown":null}}}',
  )
  const files = open()
  expect(files.preferences.read()).toEqual({ zoom: 1.5, layout: { left: 20 }, tabs: ['a'] })
  expect(['cqrs', 'retry'].map((lab) => files.progress.getStage(lab))).toEqual(['opened', 'run'])
  expect(['cqrs', 'retry'].map((lab) => files.progress.solved(lab))).toEqual([['split'], []])
  expect(events).toEqual([
    notice(
      'does not recognize the theme "sepia", the progress "mastered" of cqrs, the progress 7 of',
    ),
  ])
  expect(files.progress.answers('cqrs')).toEqual({ 'Who?': { said: null, shown: null } })
  files.progress.saveAnswer('cqrs', 'Who?', null)
  // Using a lab must not overwrite a stage that this version does not recognize.
  expect(files.progress.advance('cqrs', 'run')).toBe(false)
  expect(files.progress.advance('retry', 'passed')).toBe(true)
  expect(files.progress.markExercise('retry', 'jitter', true)).toBe(false)
  expect(files.progress.markExercise('cqrs', 'rebuild', true)).toBe(true)
  void files.preferences.save({ zoom: 2 })
  await files.flush()
  const json = (name: string) => JSON.parse(readFileSync(dataPath(name), 'utf8'))
  expect(json('preferences.json')).toEqual({ ...unknownPreferences, zoom: 2 })
  expect(json('progress.json')).toEqual({ cqrs: 'mastered', retry: 'passed', 'A lab': 7 })
  const rebuild = expect.stringMatching(/^\d{4}-/)
  const exercises = { cqrs: { split: { at: 1 }, rebuild }, retry: ['jitter'] }
  expect(json('exercises.json')).toEqual(exercises)
  expect(json('answers.json')).toEqual({ cqrs: { 'When?': 'soon' } })
  void files.preferences.save({ theme: 'dark' })
  await files.flush()
  expect(open().preferences.read().theme).toBe('dark')
  expect(listBackups()).toEqual([])
})

const preferencesText = '{\r\n  "theme": "dark",\r\n  "layout": { "folded": ["Für"] }\r\n}\r\n'
const littleEndian = Buffer.from(`\uFEFF${preferencesText}`, 'utf16le')
test.each<[string, string | Buffer]>([
  ['as Windows does', `\uFEFF${preferencesText}`],
  ['in UTF-16', littleEndian],
  ['in UTF-16, the other way round', Buffer.from(littleEndian).swap16()],
  ['with a comma at the end', preferencesText.replace('] }', '],},')],
  ['with a comment', `// mine\n${preferencesText}`],
])('reads hand-edited preferences (%s) without losing data', async (label, text) => {
  writeFileSync(dataPath('preferences.json'), text)
  const files = open()
  expect(files.preferences.read()).toEqual({ theme: 'dark', layout: { folded: ['Für'] } })
  void files.preferences.save({ zoom: 2 })
  await files.flush()
  expect(Object.keys(open().preferences.read())).toEqual(['theme', 'layout', 'zoom'])
  expect(events).toEqual([])
  // JSON cannot store the comment, so the original is backed up.
  expect(listBackups().length > 0).toBe(/a com/.test(label))
})

test.each<[string, string | Buffer, object]>([
  ['half a file', '{"zoom": 1.5, "theme": "da', { zoom: 1.5 }],
  ['a forgotten quote', '{"zoom": 1.5,\n"theme: "dark",\n"tabs": 2}', { zoom: 1.5, tabs: 2 }],
  ['another shape', '[1]', {}],
  ['nothing', '', {}],
])('recovers and backs up damaged preferences (%s)', async (_, text, recovered) => {
  writeFileSync(dataPath('preferences.json'), text)
  const files = open()
  expect(files.preferences.read()).toEqual(recovered)
  const [copy = '', ...others] = listBackups()
  expect(others).toEqual([])
  expect(readFileSync(dataPath(copy))).toEqual(Buffer.from(text))
  expect(events).toEqual([notice(copy)])
  await files.flush()
  expect(open().preferences.read()).toEqual(recovered)
  expect(events).toHaveLength(1)
})

test.each([
  ['latin1', 'it is not valid UTF-8. Line 3'],
  ['utf16le', 'it appears to be UTF-16 without a byte order mark. Save the file as UTF-8.'],
] as const)('leaves preferences in %s unchanged until they are UTF-8', async (encoding, cause) => {
  const file = dataPath('preferences.json')
  writeFileSync(file, preferencesText, encoding)
  const files = open()
  expect(files.preferences.read()).toEqual({})
  expect(events).toEqual([notice(cause)])
  files.preferences.save({ zoom: 2 }).catch(() => {})
  await files.flush()
  expect(readFileSync(file, encoding)).toBe(preferencesText)
  writeFileSync(file, preferencesText)
  await files.flush()
  expect(open().preferences.read()).toEqual({ theme: 'dark', layout: { folded: ['Für'] }, zoom: 2 })
})

test('preserves manual changes that are made while the app runs', async () => {
  const files = open()
  void files.preferences.save({ theme: 'dark', zoom: 2 })
  await files.flush()
  writeFileSync(dataPath('preferences.json'), '{"theme": "light", "mine": true}')
  void files.preferences.save({ lastLab: 'outbox' })
  await files.flush()
  const text = readFileSync(dataPath('preferences.json'), 'utf8')
  expect(JSON.parse(text)).toEqual({ theme: 'light', mine: true, lastLab: 'outbox' })
})

test('reads text files in their saved encoding', async () => {
  mkdirSync(dataPath('workspace', 'outbox'), { recursive: true })
  mkdirSync(dataPath('notes'))
  writeFileSync(dataPath('workspace', 'outbox', 'order.ts'), Buffer.from('\uFEFF// für', 'utf16le'))
  writeFileSync(dataPath('workspace', 'outbox', 'relay.ts'), '\uFEFF// für\r\n')
  writeFileSync(dataPath('notes', 'outbox.md'), '\uFEFF# Für')
  const files = open()
  expect(await files.edits('outbox')).toEqual({ 'order.ts': '// für', 'relay.ts': '// für\r\n' })
  expect(await files.note('outbox')).toBe('# Für')
  expect(events).toEqual([])
})

test('reports an unreadable text file and never overwrites it', async () => {
  mkdirSync(dataPath('workspace', 'outbox', 'relay.ts'), { recursive: true })
  mkdirSync(dataPath('notes'))
  const latin = Buffer.from('// für', 'latin1')
  writeFileSync(dataPath('workspace', 'outbox', 'order.ts'), latin)
  writeFileSync(dataPath('workspace', 'outbox', 'stock.ts'), '// sound')
  writeFileSync(dataPath('notes', 'outbox.md'), latin)
  const files = open()
  expect(await files.edits('outbox')).toEqual({ 'stock.ts': '// sound' })
  expect(await files.edits('outbox')).toEqual({ 'stock.ts': '// sound' })
  expect(await files.note('outbox')).toBe('')
  expect(events).toEqual([
    notice('order.ts is not valid UTF-8. Line 1'),
    notice('relay.ts could not be read and was left unchanged: it is a folder.'),
    notice('outbox.md is not valid UTF-8'),
  ])
  await files.removeEdits('outbox')
  void files.saveEdit('outbox', 'order.ts', '// new')
  void files.saveNote('outbox', 'new')
  await files.flush()
  const inLab = readdirSync(dataPath('workspace', 'outbox'))
  const [copy] = inLab.filter((name) => name.startsWith('order.ts.as-it-was-'))
  expect(readFileSync(dataPath('workspace', 'outbox', copy!))).toEqual(latin)
  expect(readdirSync(dataPath('notes'))).toHaveLength(2)
  expect(await files.edits('outbox')).toEqual({ 'order.ts': '// new' })
})

test('opens an unwritable folder for reading and reports the problem', async () => {
  writeFileSync(dataPath('progress.json'), '{"cqrs":"run"}')
  // A file in place of the folder makes the write fail for every user, including root.
  writeFileSync(dataPath('workspace'), '')
  const files = open()
  const message = expect.stringMatching(
    /^Nothing can be saved in .*orrery-files-.*: a part of its path/,
  )
  expect(files.checkWritable()).toMatchObject({ message })
  expect(files.progress.getStage('cqrs')).toBe('run')
  const saved = expect(files.saveEdit('outbox', 'order.ts', 'mine')).rejects.toMatchObject({
    message: 'order.ts could not be saved: a part of its path is not a folder.',
  })
  await Promise.all([saved, files.flush()])
  expect(await files.edits('outbox')).toEqual({ 'order.ts': 'mine' })
  expect(files.unsaved('outbox')).toEqual(['order.ts'])
  rmSync(dataPath('workspace'))
  expect(files.checkWritable()).toBeNull()
  await files.flush()
  expect(files.unsaved('outbox')).toEqual([])
  expect(await open().edits('outbox')).toEqual({ 'order.ts': 'mine' })
})

test('removes temporary files that a crash left behind', async () => {
  mkdirSync(dataPath('workspace', 'outbox'), { recursive: true })
  writeFileSync(dataPath('workspace', 'outbox', '.order.ts.later.writing'), 'hal')
  writeFileSync(dataPath('.progress.json.now.writing'), '{')
  writeFileSync(dataPath('workspace', 'a file, not a folder'), '')
  const files = open()
  expect(readdirSync(dataPath('workspace', 'outbox'))).toEqual([])
  expect(readdirSync(folder)).toEqual(['notes', 'workspace'])
  expect(files.isEdited('outbox')).toBe(false)
  // Another window can check the folder while a write is in progress.
  writeFileSync(dataPath('.progress.json.later.writing'), '{')
  expect(files.checkWritable()).toBeNull()
  expect(readdirSync(folder)).toContain('.progress.json.later.writing')
})

test.each(['../escape', '..', 'a/b', '', 'C:', 'outbox\0'])(
  'rejects %j as a lab ID',
  async (lab) => {
    const files = open()
    await expect(files.edits(lab)).rejects.toThrow()
    await expect(files.saveEdit(lab, 'order.ts', '')).rejects.toThrow()
    expect(files.isEdited(lab)).toBe(false)
    expect(() => files.saveNote(lab, 'x')).toThrow()
  },
)

test.each([
  '../order.ts',
  'lib/../../b.ts',
  '.order.ts',
  'con.ts',
  'order.js',
  'order.ts::$DATA',
  'o\0.ts',
])('rejects %j as a file name', async (file) => {
  await expect(open().saveEdit('outbox', file, '')).rejects.toThrow()
})
