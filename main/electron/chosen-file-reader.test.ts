import { randomBytes } from 'node:crypto'
import { rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { createSuiteFolder } from '../../tests/support/temporary-files.ts'
import { ChosenFileReader } from './chosen-file-reader.ts'

const folder = createSuiteFolder('orrery-chosen-')
const file = path.join(folder, 'data.json')
const reader = new ChosenFileReader()

async function choose(content: string | Buffer): Promise<number> {
  writeFileSync(file, content)
  return (await reader.select(file)).id
}

test('reads a file in chunks, and ends the access with the last one', async () => {
  const content = randomBytes(3 << 20)
  const id = await choose(content)
  const first = await reader.read(id, 0)
  expect(first.length).toBe(2 << 20)
  expect(Buffer.concat([first, await reader.read(id, first.length)]).equals(content)).toBe(true)
  await expect(reader.read(id, 0)).rejects.toThrow('no longer open')
})

test('reads only the file that was chosen last', async () => {
  const earlier = await choose('earlier')
  const empty = await choose('')
  await expect(reader.read(earlier, 0)).rejects.toThrow('no longer open')
  expect(await reader.read(empty, 0)).toHaveLength(0)
})

test('explains why a file cannot be read', async () => {
  await expect(reader.select(folder)).rejects.toThrow('it is not a regular file')
  const changed = await choose('text')
  writeFileSync(file, 'longer text')
  await expect(reader.read(changed, 0)).rejects.toThrow('it changed after you chose it')
  const deleted = await choose('text')
  rmSync(file)
  const message = 'data.json could not be read: it does not exist.'
  await expect(reader.read(deleted, 0)).rejects.toThrow(message)
})
