/** Parses and formats help URLs, such as `#/help/docs/learn/studying?section=review`. */

export interface HelpAddress {
  /** The path of a Markdown file in the repository without its extension, or `licenses`. */
  readonly page: string
  /** The anchor of a heading. */
  readonly section?: string | undefined
}

export const manualStartPage = 'docs/README'
export const licensesPage = 'licenses'

export function formatHelpUrlHash({ page, section }: HelpAddress): string {
  return `#/help/${page}${section ? `?section=${section}` : ''}`
}

/** Returns null if the hash belongs to another page. */
export function parseHelpUrlHash(hash: string): HelpAddress | null {
  const [, page, section] = /^#\/help\/([^?]+)(?:\?section=(.*))?/.exec(hash) ?? []
  return page === undefined ? null : { page, section }
}
