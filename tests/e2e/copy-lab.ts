/** Gives a test a lab whose lesson does not change with the shipped one. */
import { cpSync } from 'node:fs'
import path from 'node:path'
import { e2eRepositoryRoot, type OrreryTestApp } from './orrery.ts'

/**
 * Copies a shipped lab's code as a custom lab with the lesson in `tests/fixtures/lessons`, which
 * has no core and links to the instruments. Returns the address of the copy.
 */
export function copyLabWithFixtureLesson({ dataFolder }: OrreryTestApp, lab: string): string {
  const folder = path.join(dataFolder, 'labs', `my-${lab}`)
  const filter = (file: string) => !/^(views\.ts|exercises(\.ts)?)$/.test(path.basename(file))
  cpSync(path.join(e2eRepositoryRoot, 'patterns', lab), folder, { recursive: true, filter })
  const lesson = path.join(e2eRepositoryRoot, 'tests', 'fixtures', 'lessons', `${lab}.md`)
  cpSync(lesson, path.join(folder, 'note.md'))
  return `#my-${lab}`
}
