import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { createApiClient } from '../../app/contract/client.ts'
import { connectInMemory } from '../../app/contract/memory-transport.ts'
import { findReadSubjects, selectScheduledCards } from '../../app/progress/study/study-progress.ts'
import { startBackend } from '../../main/start-backend.ts'
import { createLabProcessForker } from '../../workers/fork-lab-process.ts'
import { createTestFolder } from '../support/temporary-files.ts'

const root = path.join(import.meta.dirname, '../..')

function openApp() {
  const dataFolder = createTestFolder('orrery-courses-')
  const patternsFolder = path.join(root, 'patterns')
  const fork = createLabProcessForker(path.join(root, 'out/workers/lab.process.js'), 'cold')
  const app = startBackend({ version: '0.0.0', host: 'node', dataFolder, patternsFolder, fork })
  onTestFinished(() => app.close())
  return createApiClient(connectInMemory(app.host))
}

const createRecord = (kind: 'read' | 'position', section: string, day: number) => ({
  record: {
    kind,
    course: 'database-patterns',
    chapter: 'cqrs',
    section,
    at: `2026-01-0${day}T00:00:00.000Z`,
  },
})

test('an import combines the sections that were read and keeps the later position', async () => {
  const [source, target] = [openApp(), openApp()]
  await source.saveCourseRecord(createRecord('read', 'advantages', 1))
  await source.saveCourseRecord(createRecord('read', 'key-terms', 1))
  await source.saveCourseRecord(createRecord('position', 'advantages', 1))
  await target.saveCourseRecord(createRecord('read', 'key-terms', 2))
  await target.saveCourseRecord(createRecord('position', 'key-terms', 2))
  await source.startExport()
  await target.uploadImport({ offset: 0, ...(await source.readExport({ offset: 0 })) })
  await target.previewImport()
  await target.applyImport()
  expect(await target.saveCourseRecord(createRecord('read', 'a-removed-note', 3))).toMatchObject({
    chapters: [{ read: 2, readSections: ['advantages', 'key-terms'] }],
    position: { section: 'key-terms' },
  })
  await expect(target.openCourse({ course: 'cooking' })).rejects.toThrow('no course named cooking')
})

test('a note makes its subject read, and schedules only the cards that it teaches', async () => {
  const app = openApp()
  const [{ cards }, { labs }] = [await app.study(), await app.catalogue()]
  const place = { course: 'cloud-patterns', chapter: 'transactional-outbox' }
  const { record } = createRecord('read', 'the-dual-write-problem', 1)
  const course = await app.saveCourseRecord({ record: { ...record, ...place } })
  expect([...findReadSubjects({}, [], [course])]).toEqual(['transactional-outbox'])
  const scheduled = selectScheduledCards(cards, [], labs, {}, [], [course]).map(({ id }) => id)
  expect(scheduled).toContain('dual-write')
  expect(scheduled).not.toContain('relay-dies-between-broker')
})
