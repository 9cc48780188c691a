/** Which part of the page each view's picture is of, and what its caption says of it. */
import { grouped, timeText } from '../../app/trace/text/format-value.ts'
import type { RunState } from '../current-run/run-state.ts'
import { t } from '../i18n/translate.ts'
import type { RunView } from '../store/panes.ts'
import { linesInSight } from './svg/picture.ts'

/** What has a picture: a view of the run, or the time bar. */
export type PicturedView = RunView | 'time-bar'

/** A view's name, as its picture is called. */
export const viewName = (view: PicturedView) => t(`views.${view}`)

/** Views of which a part is pictured: without what stands beside it, or controls above it. */
const parts: Partial<Record<PicturedView, string>> = { sequence: '.seq', log: '.log-lines' }

/** The element of a view's picture; null while it is not drawn or empty. */
export function picturedElement(view: PicturedView): HTMLElement | null {
  if (view === 'time-bar') return document.querySelector<HTMLElement>('.stage .time-bar')
  const frame = document.querySelector<HTMLElement>(`[data-pictured="${view}"]`)
  return frame?.querySelector<HTMLElement>(parts[view] ?? ':scope > *') ?? null
}

/** `Sequence, steps 12–40 of 312`: what of the run is seen. */
export function titleOf(view: PicturedView, pictured: HTMLElement, state: RunState): string {
  const name = viewName(view)
  switch (view) {
    case 'charts':
      return pictured.matches('figure')
        ? (pictured.querySelector('figcaption b')?.textContent ?? name)
        : t('save.ofTheWholeRun', { name })
    case 'compare':
      return t('save.thisRunBesideAnother', { name })
    case 'checks':
      return t('save.ofTheWholeRun', { name })
    case 'time-bar':
      return t('save.ofTheWholeRunAt', { name, instant: instantOf(state) })
    case 'sequence':
      return [name, requestOf(state), listedOf(pictured, 'step')].filter(Boolean).join(', ')
    case 'trace': {
      const request = pictured.querySelector('.log-bar b')?.textContent ?? ''
      return `${t('save.of', { name, request })}, ${listedOf(pictured, 'span')}`
    }
    case 'log':
      return `${name}, ${listedOf(pictured, 'line')}`
    default:
      return t('save.at', { name, instant: instantOf(state) })
  }
}

function instantOf({ nowUs, cursorRow, rows }: RunState): string {
  return t('save.sEventOf', {
    now: timeText(nowUs),
    event: grouped(cursorRow),
    all: grouped(rows),
  })
}

function requestOf({ filter }: RunState): string {
  return filter.request === 0 ? '' : t('save.request', { request: filter.request })
}

/** Which lines of a list are in sight: the list says of each where it stands. */
function listedOf(pictured: HTMLElement, what: 'step' | 'span' | 'line'): string {
  const inSight = linesInSight(pictured)
  const places = inSight.map((line) => Number(line.getAttribute('aria-posinset')))
  const whole = Number(inSight[0]?.getAttribute('aria-setsize') ?? 0)
  const [first, last] = [Math.min(...places), Math.max(...places)]
  if (places.length === 0) return t('save.none', { what })
  if (first === 1 && last === whole) return t('save.all', { what, whole })
  return t('save.someOf', { what, first: grouped(first), last: grouped(last), all: grouped(whole) })
}
