/** The part of HTML that the learner's notes can use. */

/** Any other tag is shown as its source, so `List<String>` keeps its text. */
export const displayedTags: ReadonlySet<string> = new Set(
  (
    'a b blockquote br caption center code dd del details div dl dt em figcaption figure h1 h2 h3 ' +
    'h4 h5 h6 hr i img ins kbd li mark ol p pre s small span strong sub summary sup table tbody ' +
    'td tfoot th thead tr u ul'
  ).split(' '),
)

export const imageFilePattern = /\.(png|jpe?g|gif|webp|avif|bmp|svg)$/i

export const escapeHtml = (text: string): string =>
  text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`)

export function filterHtml(html: string): string {
  return html.replace(
    /<!--[\s\S]*?(?:-->|$)|<(\/?)([a-z]\w*)((?:\s[^<>]*)?)\/?>|</gi,
    (tag, slash, name = '', rest) => {
      if (tag.startsWith('<!--')) return ''
      if (!displayedTags.has(name.toLowerCase())) return escapeHtml(tag)
      const kept =
        rest.match(
          /\s(?:(?:href|src|alt|colspan|rowspan)=(?:"[^"]*"|'[^']*'|[^\s"']+)|open\b)/gi,
        ) ?? []
      return `<${slash}${name}${kept.join('')}>`
    },
  )
}
