/** Parses and formats the addresses of Transactions in every order, such as `#/races/own`. */

export interface RaceAddress {
  /** The example or the user's file. Without it, the page opens the latest one. */
  readonly name?: string | undefined
}

export const formatRaceUrlHash = (name?: string): string => `#/races${name ? `/${name}` : ''}`

/** Returns null if the hash belongs to another page. */
export function parseRaceUrlHash(hash: string): RaceAddress | null {
  const match = /^#\/races(?:\/([a-z0-9-]+))?(?![^/?])/.exec(hash)
  return match && { name: match[1] }
}
