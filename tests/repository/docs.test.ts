/** The manual: its links lead somewhere, and its commands exist. */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { scripts } from '../../package.json' with { type: 'json' }
import { labIds } from '../../workers/read-labs.ts'
import { filesEnding, root, textOf } from '../support/source-files.ts'

const pages = filesEnding('.md').filter((file) => !/^patterns\/.+\/|^tests\//.test(file))

test.each(pages)('%s: links lead to files, commands are there', (page) => {
  const text = textOf(page)
  const links = [...text.matchAll(/\]\((?!https?:|#|@|=)([^)\s#]+)/g)].map(([, link]) => link!)
  const gone = links.filter((link) => !existsSync(path.join(root, path.dirname(page), link)))
  expect(gone).toEqual([])
  const commands = [...text.matchAll(/npm run (?:-s )?([a-z][\w:]*)/g)].map(([, name]) => name!)
  expect(commands.filter((name) => !(name in scripts))).toEqual([])
})

test('README: there are as many labs as it says', () => {
  const labs = labIds(path.join(root, 'patterns')).length
  expect(textOf('README.md')).toContain(`There are ${labs} labs`)
})
