/** SVG as text: elements, attributes and what may stand in them. */

/** Attributes by name; what is undefined or '' is left out. */
export type Attributes = Readonly<Record<string, string | number | undefined>>

/** Characters that no XML document may hold, not even escaped. */
const forbidden = /[^\t\n\r\u{20}-\u{d7ff}\u{e000}-\u{fffd}\u{10000}-\u{10ffff}]/gu

/** Text as XML writes it, within an element or an attribute. */
export function escaped(text: string): string {
  return text
    .replace(forbidden, '\ufffd')
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;')
    .replaceAll('"', '&quot;')
}

/** A number of px with as many digits as one can see. */
export function px(value: number): number {
  return Math.round(value * 100) / 100
}

/** The opening tag of an element. */
export function opening(name: string, attributes: Attributes): string {
  let text = `<${name}`
  for (const [key, value] of Object.entries(attributes)) {
    if (value === undefined || value === '') continue
    text += ` ${key}="${escaped(String(typeof value === 'number' ? px(value) : value))}"`
  }
  return `${text}>`
}

/** A whole element; `inside` is markup. */
export function element(name: string, attributes: Attributes, inside = ''): string {
  const open = opening(name, attributes)
  return inside === '' ? `${open.slice(0, -1)}/>` : `${open}${inside}</${name}>`
}
