import { expect, test } from 'vitest'
import { parseMarkdownBlocks } from '../../../app/content/lesson/parse-markdown-blocks.ts'
import { licensesPage, parseHelpUrlHash } from './help-url.ts'
import { splitPageAtImages } from './manual-images.ts'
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
  expect(links).toContain('#/help/docs/reference/files')
  expect(links.filter((link) => !exists(link))).toEqual([])
})

test('finds the images of a page outside its code examples', () => {
  const code = '\n```md\n![Example](images/a.png)\n```'
  const page = { id: 'docs/guide', markdown: `Before.\n![A lab](images/a.png)${code}` }
  expect(splitPageAtImages(page, { '../../../docs/images/a.png': '/a-1.png' })).toEqual([
    { markdown: 'Before.\n', image: { file: 'docs/images/a.png', url: '/a-1.png', alt: 'A lab' } },
    { markdown: code },
  ])
})

test('bundles every image except the animation in the README', () => {
  const images = manualPages.flatMap((page) => splitPageAtImages(page))
  expect(images.flatMap(({ image }) => (image && !image.url ? image.file : []))).toEqual([
    'docs/images/course.gif',
  ])
})

test('starts with the contents and leaves code examples unchanged', () => {
  expect(manualPages[0]!.title).toBe('Orrery manual')
  const code = manualPages.flatMap(({ markdown }) =>
    parseMarkdownBlocks(markdown).flatMap((block) => (block.kind === 'code' ? [block.text] : [])),
  )
  expect(code.join()).not.toContain('#/help/')
})

test('the start page lists every page in one of four groups', () => {
  const [start, ...pages] = manualPages
  expect(pages.filter(({ id }) => !start!.markdown.includes(`(#/help/${id})`))).toEqual([])
  expect([...new Set(pages.map(({ group }) => group))]).toEqual([
    'Learning',
    'Reference',
    'Writing and teaching',
    'Contributing',
  ])
})
