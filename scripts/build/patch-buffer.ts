/** Adds the `base64url` encoding of Node.js to the source of the `buffer` package. */

const encodeCase = `case 'base64url':
  return base64Slice(this, start, end).replace(/[+]/g, '-').replace(/[/]/g, '_').replace(/=/g, '')`

/** The decoder of the package already accepts both alphabets, with or without padding. */
export function addBase64UrlEncoding(source: string): string {
  let count = 0
  const patched = source.replace(/case 'base64':(\s+return base64Slice)?/g, (match, isEncoder) => {
    count++
    return `${isEncoder ? encodeCase : "case 'base64url':"}\n${match}`
  })
  if (count === 4) return patched
  throw new Error(`Cannot patch the buffer package: expected 4 base64 cases, but found ${count}.`)
}
