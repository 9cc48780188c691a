import { expect, test } from 'vitest'
import { parseMarkdownBlocks } from '../../app/note/parse-markdown-blocks.ts'
import { licensesPage, parseHelpUrlHash } from './help-url.ts'
import { isAnchorOfHeading, manualPages } from './manual-pages.ts'

const listLinks = (markdown: string): string[] =>
  [...JSON.stringify(parseMarkdownBlocks(markdown)).matchAll(/"href":"(#[^"]*)"/g)].map(
    ([, href]) => href!,
  )

function exists(link: string): boolean {
  const { page, section } = parseHelpUrlHash(link) ?? {}
  const target = manualPages.find(({ id }) => id === page)
  if (target === undefined) return page === licensesPage
  const headings = [target.title, ...(target.markdown.match(/^#+ .+/gm) ?? [])]
  return section === undefined || headings.some((heading) => isAnchorOfHeading(section, heading))
}

test('every link within the manual leads to a page and one of its headings', () => {
  const links = manualPages.flatMap(({ markdown }) => listLinks(markdown))
  expect(links).toContain('#/help/docs/files')
  expect(links.filter((link) => !exists(link))).toEqual([])
})

test('starts with the README and leaves code examples unchanged', () => {
  expect(manualPages[0]!.title).toBe('Orrery')
  const code = manualPages.flatMap(({ markdown }) =>
    parseMarkdownBlocks(markdown).flatMap((block) => (block.kind === 'code' ? [block.text] : [])),
  )
  expect(code.join()).not.toContain('#/help/')
})
