/** Checks that the links and commands in the documentation exist. */
import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { scripts } from '../../package.json' with { type: 'json' }
import { listLabIds } from '../../workers/read-labs.ts'
import { listRepositoryFiles, readRepositoryFile, repositoryRoot } from '../support/source-files.ts'

const pages = listRepositoryFiles('.md').filter((file) => !/^patterns\/.+\/|^tests\//.test(file))

test.each(pages)('%s refers only to existing files and commands', (page) => {
  const text = readRepositoryFile(page)
  const links = [...text.matchAll(/\]\((?!https?:|#|@|=)([^)\s#]+)/g)].map(([, link]) => link!)
  const broken = links.filter(
    (link) => !existsSync(path.join(repositoryRoot, path.dirname(page), link)),
  )
  expect(broken).toEqual([])
  const commands = [...text.matchAll(/npm run (?:-s )?([a-z][\w:]*)/g)].map(([, name]) => name!)
  expect(commands.filter((name) => !(name in scripts))).toEqual([])
})

test('the catalog has two thumbnails of each lab, and no others', () => {
  const labs = listLabIds(path.join(repositoryRoot, 'patterns'))
  const expected = labs.flatMap((id) => [`${id}.dark.webp`, `${id}.light.webp`])
  const found = readdirSync(path.join(repositoryRoot, 'renderer/panes/figure/thumbnails'))
  expect(found.sort(), 'Run npm run thumbnails -- LAB').toEqual(expected.sort())
})

test('the README states the correct number of labs', () => {
  const labs = listLabIds(path.join(repositoryRoot, 'patterns')).length
  expect(readRepositoryFile('README.md')).toContain(`There are ${labs} labs`)
})
