import { type RefObject, useEffect } from 'react'
import { useStore } from '../../create-store.ts'
import { MarkDialog } from './MarkDialog.tsx'
import { locateMarks, markSourceSelector } from './mark-ranges.ts'
import { markStore, useMarks } from './mark-store.ts'

const repaintMs = 150

function reveal(range: Range): void {
  const element = range.startContainer.parentElement!
  for (let at = element.closest('details'); at; at = at.parentElement!.closest('details'))
    at.open = true
  element.scrollIntoView({ block: 'center' })
}

/** Colors the marked passages of the text in `area`, and opens the note of a clicked one. */
export function Highlights({ area }: { area: RefObject<HTMLElement | null> }) {
  const marks = useMarks()
  const wanted = useStore(markStore, (state) => state.wanted)
  useEffect(() => {
    const element = area.current
    if (marks.length === 0 || element === null || !CSS.highlights) return
    let ranges = locateMarks([])
    const paint = (): void => {
      ranges = locateMarks(marks)
      const select = (hasNote: boolean) =>
        [...ranges].flatMap(([{ note }, range]) =>
          range && (note !== '') === hasNote ? range : [],
        )
      CSS.highlights.set('mark', new Highlight(...select(false)))
      CSS.highlights.set('mark-with-note', new Highlight(...select(true)))
    }
    const settle = (): void => {
      paint()
      const [mark, range] = [...ranges].find(([{ id }]) => id === wanted) ?? []
      if (range) reveal(range)
      // If the passage is gone, the dialog still shows its quotation.
      if (mark) markStore.set({ wanted: null, edited: range ? null : mark.id })
    }
    paint()
    let timer = setTimeout(settle, repaintMs)
    const observer = new MutationObserver(() => {
      clearTimeout(timer)
      timer = setTimeout(settle, repaintMs)
    })
    observer.observe(element, { subtree: true, childList: true, characterData: true })
    const open = ({ target, clientX: x, clientY: y }: MouseEvent): void => {
      const closest = (selector: string) => (target as Element).closest(selector)
      if (
        !closest(markSourceSelector) ||
        closest('a, button, summary') ||
        !getSelection()?.isCollapsed
      )
        return
      const contains = ({ left, right, top, bottom }: DOMRect) =>
        x >= left && x <= right && y >= top && y <= bottom
      // A wider highlight must not hide one inside it, which has no other place to click.
      const [mark] = [...ranges]
        .filter(([, range]) => range && [...range.getClientRects()].some(contains))
        .map(([clicked]) => clicked)
        .sort((a, b) => a.quote.length - b.quote.length || b.note.length - a.note.length)
      if (mark) markStore.set({ edited: mark.id })
    }
    element.addEventListener('click', open)
    return () => {
      clearTimeout(timer)
      observer.disconnect()
      element.removeEventListener('click', open)
      for (const name of ['mark', 'mark-with-note']) CSS.highlights.delete(name)
    }
  }, [marks, wanted])
  return <MarkDialog />
}
