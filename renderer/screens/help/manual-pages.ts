/** Bundles the repository's documentation, and redirects its links to the app's help pages. */
import { formatHelpUrlHash, licensesPage, manualStartPage } from './help-url.ts'

export interface ManualPage {
  readonly id: string
  readonly title: string
  readonly markdown: string
  /** The heading above the page in the start page's table of contents. */
  readonly group?: string | undefined
}

const files = import.meta.glob<string>(
  ['../../../{README,ARCHITECTURE,CHANGELOG}.md', '../../../docs/**/*.md'],
  { query: '?raw', import: 'default', eager: true },
)
const sources = new Map(
  Object.entries(files).map(([file, text]) => [
    file.slice('../../../'.length, -'.md'.length),
    text.replaceAll('\r\n', '\n'),
  ]),
)

const codeOrLink = /^(`{3,})[\s\S]*?^\1|(`+).+?\2|\]\(([^)\s]+)\)/gm

/** A link to a file outside the manual keeps its relative address, which renders as plain text. */
function redirectLinks(id: string, markdown: string): string {
  return markdown.replace(codeOrLink, (match, _fence, _ticks, target?: string) => {
    if (target === undefined || /^\w+:/.test(target)) return match
    const { pathname, hash } = new URL(target, `file:///${id}.md`)
    const file = pathname.slice(1).replace(/\.md$/, '')
    if (file !== 'LICENSE' && !sources.has(file)) return match
    const page = file === 'LICENSE' ? licensesPage : file
    return `](${formatHelpUrlHash({ page, section: hash.slice(1) })})`
  })
}

function createPage(id: string, source: string): ManualPage {
  const [heading = '', title = id] = /^# (.+)\n/m.exec(source) ?? []
  const text = source.replace(heading, '')
  return { id, title: title.replaceAll('`', ''), markdown: redirectLinks(id, text) }
}

function listPages(): ManualPage[] {
  const pages = [...sources].map(([id, source]) => createPage(id, source))
  const start = pages.find(({ id }) => id === manualStartPage)!
  const contents = start.markdown.slice(start.markdown.indexOf('## '))
  const getPosition = ({ id }: ManualPage) => {
    const position = contents.indexOf(`(${formatHelpUrlHash({ page: id })})`)
    return position < 0 ? contents.length : position
  }
  const getGroup = (page: ManualPage) =>
    [...contents.slice(0, getPosition(page)).matchAll(/^## (.+)/gm)].at(-1)?.[1]
  const others = pages
    .filter((page) => page !== start)
    .map((page) => ({ ...page, group: getGroup(page) }))
  return [start, ...others.sort((a, b) => getPosition(a) - getPosition(b))]
}

/** The pages are in the order of the start page's table of contents. */
export const manualPages: readonly ManualPage[] = listPages()

/** Returns whether an anchor, in the form that GitHub derives from a heading, names `heading`. */
export function isAnchorOfHeading(anchor: string, heading: string): boolean {
  const normalize = (text: string) => text.toLowerCase().replace(/[^a-z\d]/g, '')
  return normalize(anchor) === normalize(heading)
}
