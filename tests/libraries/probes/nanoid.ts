import { customAlphabet, customRandom, nanoid, urlAlphabet } from 'nanoid'

export async function probe() {
  // This many IDs refill the library's pool of random bytes.
  const ids = Array.from({ length: 300 }, () => nanoid())
  const countUp = (size: number) => Uint8Array.from({ length: size }, (_, i) => i)
  return {
    distinct: new Set(ids).size,
    isWellFormed: ids.every((id) => /^[\w-]{21}$/.test(id)),
    usesWholeAlphabet: new Set(ids.join('')).size === urlAlphabet.length,
    length: nanoid(5).length,
    isCustom: /^[abc]{8}$/.test(customAlphabet('abc', 8)()),
    fromBytes: customRandom('abcdef', 10, countUp)(),
  }
}
