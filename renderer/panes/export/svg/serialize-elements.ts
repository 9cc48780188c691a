/** Serializes SVG elements and attributes. */

/** Attributes whose value is undefined or '' are omitted. */
export type SvgAttributes = Readonly<Record<string, string | number | undefined>>

/** Characters that XML does not allow, even when escaped. */
const forbidden = /[^\t\n\r\u{20}-\u{d7ff}\u{e000}-\u{fffd}\u{10000}-\u{10ffff}]/gu

/** Escapes text for use in an XML element or attribute. */
export function escapeXmlText(text: string): string {
  return text
    .replace(forbidden, '\ufffd')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
}

/** Rounds a pixel value to two decimal places. */
export function roundSvgPixels(value: number): number {
  return Math.round(value * 100) / 100
}

export function svgOpeningTag(name: string, attributes: SvgAttributes): string {
  let text = `<${name}`
  for (const [key, value] of Object.entries(attributes)) {
    if (value === undefined || value === '') continue
    text += ` ${key}="${escapeXmlText(String(typeof value === 'number' ? roundSvgPixels(value) : value))}"`
  }
  return `${text}>`
}

/** Serializes a complete element. `content` is markup and is not escaped. */
export function serializeSvgElement(name: string, attributes: SvgAttributes, content = ''): string {
  const open = svgOpeningTag(name, attributes)
  return content === '' ? `${open.slice(0, -1)}/>` : `${open}${content}</${name}>`
}
