import { appendFileSync, cpSync, truncateSync } from 'node:fs'
import path from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { createTestFolder } from '../../tests/support/temporary-files.ts'
import { hashLabCode } from '../../workers/hash-lab-code.ts'
import { writeContentIndex } from './content-index.ts'
import { LabRepository } from './lab-repository.ts'

let folder: string
const resolve = (name: string): string => path.join(folder, name)
const copy = (name: string): void =>
  cpSync(new URL(`../../patterns/${name}`, import.meta.url), resolve(name), { recursive: true })

beforeEach(() => {
  folder = createTestFolder('orrery-index-')
  copy('retry')
  writeContentIndex(resolve('index.bin'), folder)
})
afterEach(() => {
  vi.useRealTimers()
})

function open(usesIndex = true): LabRepository {
  const repository = new LabRepository(folder, resolve('cache.json'), vi.fn())
  if (usesIndex) repository.useContentIndex(resolve('index.bin'))
  return repository
}

test('lists the same labs as parsing does, including one that the index lacks', async () => {
  copy('caching')
  const [indexed, parsed] = [await open().listLabs(), await open(false).listLabs()]
  expect(indexed).toMatchObject(parsed)
  const retry = indexed.labs.find(({ id }) => id === 'retry')!
  expect(retry.codeHash).toBe(hashLabCode(retry.files))
})

test('opens the current files of a lab that has changed since the build', async () => {
  appendFileSync(resolve('retry/note.md'), '\nA new sentence.\n')
  const repository = open()
  await repository.listLabs()
  expect(repository.shipped('retry')?.note.markdown).toContain('A new sentence.')
  expect(repository.shipped('retry')?.codeHash).toBeUndefined()
})

test('trusts the index only for the listings of the launch', async () => {
  vi.useFakeTimers({ toFake: ['performance'] })
  appendFileSync(resolve('retry/note.md'), '\nA new sentence.\n')
  const repository = open()
  const readLesson = async () => (await repository.listLabs()).labs[0]!.note.markdown
  expect(await readLesson()).not.toContain('A new sentence.')
  vi.advanceTimersByTime(6_000)
  expect(await readLesson()).toContain('A new sentence.')
})

test('ignores a damaged index', async () => {
  truncateSync(resolve('index.bin'), 100)
  expect(await open().listLabs()).toEqual(await open(false).listLabs())
})
