/** Interprets the title of an event link, such as `"Cache entries: miss"`. */
import { formatList, suggestAlternatives } from '../../model/lab/name-suggestions.ts'
import type { LabDescription } from '../../model/protocol/lab-description.ts'

/** A view of the lab, and the part of it to highlight. */
export interface ViewCue {
  readonly title: string
  readonly part: string | null
}

/** The panes that a title can name, in addition to the lab's views and charts. */
const paneNames = [
  'latency',
  'errors',
  'throughput',
  'histogram',
  'sequence',
  'trace',
  'tables',
  'checks',
]

/**
 * Returns the cue, null if the title names a chart or a pane, or an error message. A view takes
 * precedence over a chart with the same title in the scenarios that have the view.
 */
export function resolveFigureCue(
  title: string,
  scenario: string,
  { charts, views, viewsError }: Pick<LabDescription, 'charts' | 'views' | 'viewsError'>,
): ViewCue | string | null {
  const otherPanes = [...paneNames, ...charts.map((chart) => chart.title)]
  const exact = views.filter((view) => view.title === title)
  const colon = exact.length > 0 ? -1 : title.lastIndexOf(':')
  const named = colon < 0 ? exact : views.filter((view) => view.title === title.slice(0, colon))
  const view = named.find(({ scenarios }) => scenarios?.includes(scenario) ?? true)
  const part = colon < 0 ? null : title.slice(colon + 1).trim()
  if (view !== undefined && (part === null || view.parts.includes(part)))
    return { title: view.title, part }
  // An invalid views.ts is reported once, instead of at each link to one of its views.
  if (otherPanes.includes(title) || viewsError !== undefined) return null
  if (view !== undefined)
    return `The view "${view.title}" has no part "${part}": ${suggestAlternatives(part!, view.parts)}`
  if (named.length > 0) {
    const scenarios = formatList(named.flatMap((candidate) => candidate.scenarios ?? []))
    return `The view "${named[0]!.title}" is not drawn in the scenario ${scenario}, only in ${scenarios}.`
  }
  const titles = [...new Set([...otherPanes, ...views.map((candidate) => candidate.title)])]
  return `Unknown pane "${title}": ${suggestAlternatives(title.split(':')[0]!, titles)}`
}
