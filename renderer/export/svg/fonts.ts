/** The window's own letters, to be put into a picture that must look the same elsewhere. */

interface Face {
  readonly family: string
  readonly weight: string
  readonly style: string
  readonly url: string
}

const files = new Map<string, Promise<string>>()

/**
 * Rules that hold the letters asked for: families by name, with ` italic` behind where they lean.
 * What cannot be had is left to the reader's own fonts.
 */
export async function letterRules(families: Iterable<string>): Promise<string> {
  const faces = facesOfThePage()
  const rules = [...families].sort().map(async (wanted) => {
    const leans = wanted.endsWith(' italic')
    const family = leans ? wanted.slice(0, -' italic'.length) : wanted
    const style = leans ? 'italic' : 'normal'
    const face = faces.find((it) => it.family === family && it.style === style)
    if (face === undefined) return ''
    const data = await fileOf(face.url)
    if (data === '') return ''
    const source = `src:url(data:font/woff2;base64,${data}) format("woff2")`
    return `@font-face{font-family:"${family}";font-weight:${face.weight};font-style:${style};${source}}`
  })
  return (await Promise.all(rules)).join('')
}

function facesOfThePage(): Face[] {
  const faces: Face[] = []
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

/** A file of ours as base64; '' if it cannot be had. */
function fileOf(url: string): Promise<string> {
  let file = files.get(url)
  if (file === undefined) {
    file = fetch(url)
      .then((response) => (response.ok ? response.arrayBuffer() : new ArrayBuffer(0)))
      .then((bytes) => base64(new Uint8Array(bytes)))
      .catch(() => '')
    files.set(url, file)
  }
  return file
}

function base64(bytes: Uint8Array): string {
  let binary = ''
  const most = 8_192
  for (let at = 0; at < bytes.length; at += most) {
    binary += String.fromCharCode(...bytes.subarray(at, at + most))
  }
  return btoa(binary)
}
