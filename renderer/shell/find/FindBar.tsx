import { type KeyboardEvent, useEffect, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { IconButton } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { createStore, useStore } from '../../create-store.ts'
import { findVisibleText } from './find-text.ts'
import './find-bar.css'

/** Playback changes the page on every frame, so it is searched again at most this often. */
const refreshIntervalMs = 300

interface FindRequest {
  /** The open dialog, or else the whole page. */
  readonly scope: Element
  /** The element that gets the focus back when the bar closes. */
  readonly opener: Element | null
}

const findStore = createStore<{ request: FindRequest | null; query: string }>({
  request: null,
  query: '',
})

/** Opens the bar or focuses it again. Selected text becomes the query. */
export function openFindBar(): void {
  const { request, query } = findStore.get()
  const isInBar = Boolean(document.activeElement?.closest('.find-bar'))
  const selected = isInBar ? '' : String(getSelection()).trim()
  findStore.set({
    request: {
      scope: [...document.querySelectorAll('.dialog')].at(-1) ?? document.body,
      opener: isInBar && request ? request.opener : document.activeElement,
    },
    query: /^.{1,100}$/.test(selected) ? selected : query,
  })
}

function closeFindBar(): void {
  const opener = findStore.get().request?.opener
  findStore.set({ request: null })
  if (opener instanceof HTMLElement) opener.focus({ preventScroll: true })
}

/** Searches the displayed text in the desktop app, as a browser's find bar does. */
export function FindBar() {
  const request = useStore(findStore, (state) => state.request)
  // A modal dialog keeps the focus inside itself, so the bar must be its descendant.
  return request && createPortal(<OpenFindBar request={request} />, request.scope)
}

function OpenFindBar({ request }: { request: FindRequest }) {
  const query = useStore(findStore, (state) => state.query)
  const { matches, index, step } = useMatches(request.scope, query)
  const input = useRef<HTMLInputElement>(null)
  useEffect(() => {
    input.current?.focus()
    input.current?.select()
  }, [request])
  const handleKeyDown = (event: KeyboardEvent) => {
    const isStep = event.key === 'F3' || (event.key === 'Enter' && event.target === input.current)
    if (isStep) step(event.shiftKey ? -1 : 1)
    else if (event.key === 'Escape') closeFindBar()
    else return
    event.preventDefault()
    event.stopPropagation()
  }
  const count = matches.length
  const status = count > 0 ? t('find.position', { index: index + 1, count }) : t('find.noResults')
  return (
    <search className="find-bar" onKeyDown={handleKeyDown}>
      <input
        ref={input}
        className="field"
        aria-label={t('actions.find-in-page')}
        placeholder={t('actions.find-in-page')}
        value={query}
        onChange={({ target }) => findStore.set({ query: target.value })}
      />
      <span role="status" className="dim num">
        {query.trim() !== '' && status}
      </span>
      <IconButton icon="up" label={t('find.previous')} disabled={!count} onClick={() => step(-1)} />
      <IconButton icon="down" label={t('find.next')} disabled={!count} onClick={() => step(1)} />
      <IconButton icon="cross" size={14} label={t('controls.close')} onClick={closeFindBar} />
    </search>
  )
}

/** Highlights the matches and keeps them up to date. Only typing and stepping scroll the page. */
function useMatches(scope: Element, query: string) {
  const [found, setFound] = useState({ matches: [] as readonly Range[], index: 0 })
  useEffect(() => {
    const matches = findVisibleText(scope, query)
    // The search starts at the text that the user is reading.
    const index = Math.max(0, matches.findIndex(isOnScreen))
    setFound({ matches, index })
    reveal(matches[index])
    let timer: ReturnType<typeof setTimeout> | undefined
    const refresh = () => {
      timer = undefined
      if (!scope.isConnected) return findStore.set({ request: null })
      const next = findVisibleText(scope, query)
      setFound((last) => ({ matches: next, index: last.index < next.length ? last.index : 0 }))
    }
    const observer = new MutationObserver(() => {
      timer ??= setTimeout(refresh, refreshIntervalMs)
    })
    const changes = { childList: true, characterData: true, attributeFilter: ['hidden', 'open'] }
    observer.observe(document.body, { subtree: true, ...changes })
    return () => {
      observer.disconnect()
      clearTimeout(timer)
    }
  }, [scope, query])
  const { matches, index } = found
  useEffect(() => {
    CSS.highlights.set('find-match', new Highlight(...matches))
    CSS.highlights.set('find-current', new Highlight(...matches.slice(index, index + 1)))
    return () => {
      for (const name of ['find-match', 'find-current']) CSS.highlights.delete(name)
    }
  }, [matches, index])
  const step = (by: 1 | -1) => {
    if (matches.length === 0) return
    const next = (index + by + matches.length) % matches.length
    setFound({ matches, index: next })
    reveal(matches[next])
  }
  return { matches, index, step }
}

function isOnScreen(match: Range): boolean {
  const { left, top, height } = match.getBoundingClientRect()
  const element = document.elementFromPoint(left + 1, top + height / 2)
  return element !== null && element === match.startContainer.parentElement
}

function reveal(match: Range | undefined): void {
  if (match === undefined || isOnScreen(match)) return
  const element = match.startContainer.parentElement
  for (let box = element?.closest('details'); box; box = box.parentElement?.closest('details'))
    if (!box.querySelector('summary')?.contains(element)) box.open = true
  element?.scrollIntoView({ block: 'center', inline: 'nearest' })
  // The element can be taller than its pane, as a long code block is.
  const offsetPx = match.getBoundingClientRect().top - innerHeight / 2
  if (!isOnScreen(match)) element?.closest('.scroll')?.scrollBy({ top: offsetPx })
}
