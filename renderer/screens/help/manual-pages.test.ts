import { expect, test } from 'vitest'
import { parseMarkdownBlocks } from '../../../app/content/lesson/parse-markdown-blocks.ts'
import releasedAnchors from './anchors-of-0.8.0.json' with { type: 'json' }
import { formatHelpUrlHash, licensesPage, parseHelpUrlHash } from './help-url.ts'
import { splitPageAtImages } from './manual-images.ts'
import { isAnchorOfHeading, manualPages } from './manual-pages.ts'
import { findCurrentAddress } from './moved-pages.ts'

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

const redirect = (hash: string): string =>
  formatHelpUrlHash(findCurrentAddress(parseHelpUrlHash(hash)!))

test('every help URL of 0.8.0 leads to a page and one of its headings', () => {
  const links = Object.entries(releasedAnchors).flatMap(([page, anchors]) =>
    ['', ...anchors.split(' ')].map((section) => formatHelpUrlHash({ page, section })),
  )
  expect(links).toContain('#/help/docs/files?section=designs')
  expect(links.filter((link) => !exists(redirect(link)))).toEqual([])
})

test.each([
  ['docs/files?section=designs', 'docs/reference/files?section=designs'],
  ['docs/own-designs', 'docs/reference/testing-your-own-code'],
  ['docs/courses', 'docs/learn/studying?section=courses'],
  ['docs/challenges', 'docs/learn/designing?section=challenges'],
  ['docs/challenges?section=command-line', 'docs/reference/challenges?section=command-line'],
  ['docs/studying?section=keyboard', 'docs/reference/window?section=keyboard'],
  ['patterns/simulation', 'docs/reference/simulation'],
  ['docs/learn/studying?section=read', 'docs/learn/studying?section=read'],
  ['docs/missing', 'docs/missing'],
])('the help URL %s opens %s', (requested, current) => {
  expect(redirect(`#/help/${requested}`)).toBe(`#/help/${current}`)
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
