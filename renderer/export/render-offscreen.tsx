/** A list of one request drawn in full beside the window, where it is short enough for one page. */

import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import type { RunStore } from '../current-run/run-store.ts'
import { RunContext } from '../current-run/use-run.ts'
import { mostDrawn } from '../viewer/sequence/columns.ts'
import { Sequence } from '../viewer/sequence/Sequence.tsx'
import { Waterfall } from '../viewer/waterfall/Waterfall.tsx'
import type { PicturedView } from './views.ts'

/** Above the lines: heads of lanes, or the bar with the request's name. */
const headPx = 40
const linePx = 22

/**
 * Draws a list whose lines are not all in sight to its full length and hands it to `use`; what is
 * long, or of more than one request, is used as it is.
 */
export async function withWhole<Result>(
  view: PicturedView,
  pictured: HTMLElement,
  store: RunStore,
  use: (pictured: HTMLElement) => Promise<Result>,
): Promise<Result> {
  const lines = Number(
    pictured.querySelector('[role=option]')?.getAttribute('aria-setsize') ?? Infinity,
  )
  const isOne = view === 'trace' || (view === 'sequence' && store.state.filter.request !== 0)
  if (!isOne || lines > mostDrawn) return use(pictured)
  const host = document.createElement('div')
  host.className = 'beside-window'
  host.style.width = `${pictured.getBoundingClientRect().width}px`
  host.style.height = `${headPx + (lines + 1) * linePx}px`
  host.inert = true
  document.body.append(host)
  const root = createRoot(host)
  try {
    flushSync(() => {
      root.render(
        <RunContext.Provider value={store}>
          {view === 'trace' ? <Waterfall /> : <Sequence />}
        </RunContext.Provider>,
      )
    })
    return await use(host.firstElementChild as HTMLElement)
  } finally {
    root.unmount()
    host.remove()
  }
}
