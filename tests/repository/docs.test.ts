/** Checks that the links and commands in the documentation exist. */
import { existsSync } from 'node:fs'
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

test('no command has a comment, which an interactive zsh would treat as arguments', () => {
  const commented = pages.flatMap((page) =>
    [...readRepositoryFile(page).matchAll(/^```sh\n(.*?)^```/gms)].flatMap(
      ([, commands]) => commands!.match(/^.*\S +# .*/gm)?.map((line) => `${page}: ${line}`) ?? [],
    ),
  )
  expect(commented).toEqual([])
})

test('the pages for users begin their commands with orrery, as the installed app does', () => {
  const commands = pages
    .filter((page) => /^docs\/(learn\/|reference\/|author\/(teaching|verify))/.test(page))
    .flatMap((page) =>
      // A CI workflow runs the npm package.
      [
        ...readRepositoryFile(page).matchAll(
          /(?<!run: )(npm run (-s )?orrery --|npx orrery) [a-z]+/g,
        ),
      ].map(([command]) => `${page}: ${command}`),
    )
  expect(commands).toEqual([])
})

test('each lab has two thumbnails', () => {
  const patterns = path.join(repositoryRoot, 'patterns')
  const missing = listLabIds(patterns).filter((id) =>
    ['dark', 'light'].some((scheme) => !existsSync(`${patterns}/${id}/thumbnail.${scheme}.webp`)),
  )
  expect(missing, 'Run npm run thumbnails -- LAB').toEqual([])
})
