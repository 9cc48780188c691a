/** Short texts out of bytes: names of fields and ids come again and again, and are made once. */

/** Texts read lately, by their bytes. */
const lately: string[] = new Array(512).fill('')
const longestKept = 24

/** The text of one byte a character at the cursor, which goes on behind it. */
export function shortText(bytes: Uint8Array, cursor: { at: number }, length: number): string {
  const { at } = cursor
  cursor.at += length
  if (length > longestKept) return made(bytes, at, length)
  let slot = length
  for (let i = 0; i < length; i++) slot = (Math.imul(slot, 31) + bytes[at + i]!) | 0
  slot &= lately.length - 1
  const known = lately[slot]!
  let same = known.length === length ? 0 : -1
  while (same >= 0 && same < length && known.charCodeAt(same) === bytes[at + same]) same++
  if (same === length) return known
  const text = made(bytes, at, length)
  lately[slot] = text
  return text
}

function made(bytes: Uint8Array, at: number, length: number): string {
  let text = ''
  for (let i = 0; i < length; i++) text += String.fromCharCode(bytes[at + i]!)
  return text
}
