/** Gives a test a lab whose lesson does not change with the shipped one. */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { readLabFiles } from '../../workers/read-labs.ts'
import { labsFolder } from '../support/test-scope.ts'
import { e2eRepositoryRoot, type OrreryTestApp } from './orrery.ts'

/**
 * Copies a shipped lab's code as a custom lab with the lesson in `tests/fixtures/lessons`, which
 * has no core and links to the instruments. Returns the address of the copy.
 */
export function copyLabWithFixtureLesson({ dataFolder }: OrreryTestApp, lab: string): string {
  const folder = path.join(dataFolder, 'labs', `my-${lab}`)
  for (const [name, text] of Object.entries(readLabFiles(labsFolder, lab).files)) {
    if (/^(views\.ts|exercises)/.test(name)) continue
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true })
    writeFileSync(path.join(folder, name), text)
  }
  const lesson = path.join(e2eRepositoryRoot, 'tests', 'fixtures', 'lessons', `${lab}.md`)
  cpSync(lesson, path.join(folder, 'note.md'))
  return `#my-${lab}`
}
