/** Parses and formats the URLs of the help pages, such as `#/help/docs/files?section=designs`. */

export interface HelpAddress {
  /** The path of a Markdown file in the repository without its extension, or `licenses`. */
  readonly page: string
  /** The anchor of a heading. */
  readonly section?: string | undefined
}

export const manualStartPage = 'docs/README'
export const licensesPage = 'licenses'

/** Links to the earlier addresses of these pages keep working. */
const movedPages = new Map([
  ['patterns/README', 'docs/writing-labs'],
  ['patterns/simulation', 'docs/simulation'],
])

export function formatHelpUrlHash({ page, section }: HelpAddress): string {
  return `#/help/${page}${section ? `?section=${section}` : ''}`
}

/** Returns null if the hash belongs to another page. */
export function parseHelpUrlHash(hash: string): HelpAddress | null {
  const [, page, section] = /^#\/help\/([^?]+)(?:\?section=(.*))?/.exec(hash) ?? []
  return page === undefined ? null : { page: movedPages.get(page) ?? page, section }
}
