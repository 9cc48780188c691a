/** Embeds the app's fonts in an exported image so that it looks the same on other machines. */

interface FontFaceSource {
  readonly family: string
  readonly weight: string
  readonly style: string
  readonly url: string
}

const fontCache = new Map<string, Promise<string>>()

/**
 * Returns `@font-face` rules that embed the given families. A name ending in ` italic` selects the
 * italic face. An unavailable font is omitted, so the viewer falls back to its own.
 */
export async function createEmbeddedFontRules(families: Iterable<string>): Promise<string> {
  const faces = listFontFaces()
  const rules = [...families].sort().map(async (name) => {
    const isItalic = name.endsWith(' italic')
    const family = isItalic ? name.slice(0, -' italic'.length) : name
    const style = isItalic ? 'italic' : 'normal'
    const face = faces.find((candidate) => candidate.family === family && candidate.style === style)
    if (face === undefined) return ''
    const data = await fetchAsBase64(face.url)
    if (data === '') return ''
    const source = `src:url(data:font/woff2;base64,${data}) format("woff2")`
    return `@font-face{font-family:"${family}";font-weight:${face.weight};font-style:${style};${source}}`
  })
  return (await Promise.all(rules)).join('')
}

function listFontFaces(): FontFaceSource[] {
  const faces: FontFaceSource[] = []
  for (const sheet of document.styleSheets) {
    for (const rule of sheet.cssRules) {
      if (!(rule instanceof CSSFontFaceRule)) continue
      const { style } = rule
      const source = /url\(["']?([^"')]+)/.exec(style.getPropertyValue('src'))?.[1]
      if (source === undefined) continue
      faces.push({
        family: style.getPropertyValue('font-family').replaceAll('"', ''),
        weight: style.getPropertyValue('font-weight') || '400',
        style: style.getPropertyValue('font-style') || 'normal',
        url: new URL(source, sheet.href ?? document.baseURI).href,
      })
    }
  }
  return faces
}

/** Fetches a bundled font as base64, or returns '' if that fails. */
function fetchAsBase64(url: string): Promise<string> {
  let file = fontCache.get(url)
  if (file === undefined) {
    file = fetch(url)
      .then((response) => (response.ok ? response.arrayBuffer() : new ArrayBuffer(0)))
      .then((bytes) => toBase64(new Uint8Array(bytes)))
      .catch(() => '')
    fontCache.set(url, file)
  }
  return file
}

function toBase64(bytes: Uint8Array): string {
  let binary = ''
  const chunkSize = 8_192
  for (let offset = 0; offset < bytes.length; offset += chunkSize) {
    binary += String.fromCharCode(...bytes.subarray(offset, offset + chunkSize))
  }
  return btoa(binary)
}
