import { expect, test } from 'vitest'
import { createZip } from '../../../tests/fixtures/create-zip.ts'
import { StudentFiles } from './student-files.ts'

async function readZip(bytes: Buffer): Promise<StudentFiles> {
  const files = new StudentFiles()
  await files.add([{ name: 'a.zip', sizeBytes: bytes.length, read: async () => bytes }])
  return files
}

const answer = createZip({ 'shop.ts': '// An answer' })
const nest = (zip: Buffer): Buffer => createZip({ 'b.zip': zip })
const fieldOffsets = { flags: 8, checksum: 16, size: 24 }

function setField(zip: Buffer, field: keyof typeof fieldOffsets, value: number): Buffer {
  const copy = Buffer.from(zip)
  copy.writeUInt32LE(value, copy.lastIndexOf('PK\x01\x02') + fieldOffsets[field])
  return copy
}

test('reads nested zip files, and skips system files and paths that leave the archive', async () => {
  const zip = createZip({ 'Lösung\\c.zip': nest(answer), '__MACOSX/a.ts': 'x', '../a.ts': 'x' })
  expect([...(await readZip(zip)).texts]).toEqual([
    ['a.zip/Lösung/c.zip/b.zip/shop.ts', '// An answer'],
  ])
})

test('reads a name in UTF-8 that lacks the flag for it, as some programs write it', async () => {
  const deflatedWithoutFlags = 0x80000
  const zip = setField(createZip({ 'Lösung.ts': 'x' }), 'flags', deflatedWithoutFlags)
  expect([...(await readZip(zip)).texts.keys()]).toEqual(['a.zip/Lösung.ts'])
})

test.each([
  ['a.zip could not be read', answer.subarray(0, 60)],
  ['inside 3 other zip files', nest(nest(nest(answer)))],
  ['checksum', setField(answer, 'checksum', 1)],
  ['password', setField(answer, 'flags', 0x80001)],
  ['too many bytes', setField(answer, 'size', 3)],
  ['larger than 5 MB', setField(answer, 'size', 5_000_001)],
  ['exceeds 100 MB', setField(nest(answer), 'size', 100_000_000)],
  ['is not valid UTF-8', createZip({ 'shop.ts': Buffer.from('// Lösung', 'latin1') })],
  ['without a byte order mark', createZip({ 'a.json': Buffer.from('{}', 'utf16le') })],
  ['not plain text', createZip({ 'shop.ts': '{\\rtf1 An answer}' })],
])('reports “%s” instead of reading a file', async (problem, zip) => {
  const { texts, problems } = await readZip(zip)
  expect([texts.size, problems]).toEqual([0, [expect.stringContaining(problem)]])
})

test('ignores an explanation in another encoding', async () => {
  const files = await readZip(createZip({ 'why.txt': Buffer.from('Lösung', 'latin1') }))
  expect([files.texts.size, files.problems]).toEqual([0, []])
})

test('reads a hand-in file without an extension, and sets an empty source file aside', async () => {
  const files = await readZip(createZip({ answer: '{}', README: 'Hello', 'notes.ts': '' }))
  expect([...files.texts.keys()]).toEqual(['a.zip/answer'])
  expect(files).toMatchObject({ emptySources: ['a.zip/notes.ts'], problems: [] })
})
