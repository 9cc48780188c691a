/** Finds text that the page displays, including text that spans several elements. */

/** Highlighting more matches would make typing slow. */
const maxMatches = 1_000
/** The editor has its own search, and it renders only the visible lines. */
const skippedSelector = '.find-bar, .monaco-editor, .hidden-text, textarea, [inert]'

/** A position in one of several pieces of text. */
type TextPosition = readonly [piece: number, offset: number]

/** Searches the joined pieces. Case is ignored, and a space matches any white space. */
export function findInPieces(
  pieces: readonly string[],
  query: string,
): (readonly [start: TextPosition, end: TextPosition])[] {
  if (query.trim() === '') return []
  const source = query.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&').replace(/\s+/g, '\\s+')
  let piece = 0
  let pieceStart = 0
  // Matches are in order, so each search for a piece continues from the previous one.
  const locate = (index: number): TextPosition => {
    while (index >= pieceStart + pieces[piece]!.length) pieceStart += pieces[piece++]!.length
    return [piece, index - pieceStart]
  }
  const matches = [...pieces.join('').matchAll(new RegExp(source, 'gi'))].slice(0, maxMatches)
  return matches.map(({ index, 0: text }) => {
    const start = locate(index)
    const [lastPiece, lastOffset] = locate(index + text.length - 1)
    return [start, [lastPiece, lastOffset + 1]]
  })
}

/** The search includes the text of closed `details` elements that have `data-searchable`. */
export function findVisibleText(scope: Element, query: string): Range[] {
  const nodes: Node[] = []
  const pieces: string[] = []
  const visit = (element: Element, isCollapsed: boolean) => {
    if (element.matches(skippedSelector)) return
    const { display } = getComputedStyle(element)
    const isVisible = isCollapsed
      ? display !== 'none'
      : display === 'contents' || element.checkVisibility({ visibilityProperty: true })
    if (!isVisible) return
    const collapsesChildren = isCollapsed || element.matches('[data-searchable]:not([open])')
    // No query contains this character, so a match never continues into another block.
    const separate = () => {
      if (display.startsWith('inline')) return
      nodes.push(element)
      pieces.push('\0')
    }
    separate()
    for (const child of element.childNodes) {
      if (child instanceof Element) visit(child, collapsesChildren)
      else if (child instanceof Text) {
        nodes.push(child)
        pieces.push(child.data)
      }
    }
    separate()
  }
  visit(scope, false)
  return findInPieces(pieces, query).map(([[first, start], [last, end]]) => {
    const range = new Range()
    range.setStart(nodes[first]!, start)
    range.setEnd(nodes[last]!, end)
    return range
  })
}
