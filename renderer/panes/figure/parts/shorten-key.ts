import { measureText, shortenText, splitGraphemes } from './text.tsx'

const style = { isMono: true }

/** Shortens a key in monospace. It first drops the start that the key shares with another key. */
export function shortenKey(key: string, keys: readonly string[], maxWidth: number): string {
  const fits = (text: string) => measureText(text, style) <= maxWidth
  const isShared = (start: string) => keys.some((other) => other !== key && other.startsWith(start))
  if (fits(key)) return key
  const usual = shortenText(key, maxWidth, style)
  if (!isShared(usual.slice(0, -1))) return usual
  let start = ''
  for (const letter of splitGraphemes(key)) {
    if (fits(`…${key.slice(start.length)}`) || !isShared(start + letter)) break
    start += letter
  }
  return shortenText(`…${key.slice(start.length)}`, maxWidth, style)
}
