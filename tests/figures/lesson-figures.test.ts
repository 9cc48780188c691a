/** Draws each moment that a lesson links to in Chromium, at the smallest and the usual size. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, test } from 'vitest'
import { repositoryRoot } from '../support/source-files.ts'
import { selectedLabIds } from '../support/test-scope.ts'

for (const lab of selectedLabIds) {
  const title = `no text in the figures of ${lab} overlaps, is clipped, or is too small`
  test(title, async () => {
    const args = ['scripts/content/figures.mjs', lab, '--check']
    const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: repositoryRoot })
    expect(stdout).toMatch(/^Drew [1-9]\d* figures\.\n$/)
  })
}
