/** Decodes the escapes of URLs and forms, of which each library writes a different set. */

/** Matches the escapes of one character in UTF-8. */
const escapedCharacter = /%[0-7][\da-f]|%[c-f][\da-f](?:%[89ab][\da-f]){1,3}/gi

export interface DecodedText {
  readonly text: string
  /** The original position of each character, and then that of the end. */
  readonly positions: readonly number[]
}

function decodeCharacter(escapes: string): string {
  try {
    return decodeURIComponent(escapes)
  } catch {
    return escapes
  }
}

/** Keeps plus signs, and whatever is no valid escape. */
export const decodeEscapes = (text: string): string =>
  text.replace(escapedCharacter, decodeCharacter)

/** Returns undefined if the text has no escape. */
export function decodeWithPositions(original: string): DecodedText | undefined {
  if (original.search(escapedCharacter) < 0) return undefined
  const positions: number[] = []
  let copiedUntil = 0
  const text = original.replace(escapedCharacter, (escapes, at: number) => {
    const decoded = decodeCharacter(escapes)
    if (decoded === escapes) return escapes
    while (copiedUntil < at) positions.push(copiedUntil++)
    for (let unit = 0; unit < decoded.length; unit++) positions.push(at)
    copiedUntil = at + escapes.length
    return decoded
  })
  while (copiedUntil <= original.length) positions.push(copiedUntil++)
  return { text, positions }
}
