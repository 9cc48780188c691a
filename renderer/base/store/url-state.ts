/**
 * Parses and formats the state in the URL hash, such as `#circuit-breaker?variant=naive&event=318`.
 */

import { getStoredWorkspaceId } from '../../../app/contract/released-workspace-names.ts'
import type { WorkspaceId } from '../../../app/contract/workspace-id.ts'
import { isWorkspaceId, parseWorkspaceId } from '../../../app/contract/workspace-id.ts'
import { type LabLayoutId, labLayoutIds } from './lab-layout.ts'
import { findMainPage } from './main-pages.ts'
import { parseRaceUrlHash } from './race-url.ts'

/** Missing fields use the lab's defaults. */
export interface LabUrlState {
  lab: string | null
  layout?: LabLayoutId
  /** The exercise whose answer the user is editing. */
  exercise?: string
  /** The edits of a variant or an experiment, unless they are the default workspace. */
  workspace?: WorkspaceId
  variant?: string
  scenario?: string
  seed?: number
  /** The parameters that differ from the scenario's, as in `knob.rate=150`. */
  knobs?: Readonly<Record<string, number | string>>
  /** A row of the trace. */
  event?: number
}

const knobPrefix = 'knob.'

/** Invalid parts of the hash are ignored. */
export function parseLabUrlHash(hash: string): LabUrlState {
  const [path = '', query = ''] = hash.replace(/^#\/?/, '').split('?', 2)
  const isPage = findMainPage(hash) !== null || parseRaceUrlHash(hash) !== null
  if (!/^[a-z0-9][a-z0-9-]*$/.test(path) || isPage) return { lab: null }
  const params = new URLSearchParams(query)
  const address: LabUrlState = { lab: path }
  const layout = labLayoutIds.find((id) => id === params.get('layout'))
  if (layout) address.layout = layout
  const exercise = params.get('exercise')
  const workspace = exercise ? getStoredWorkspaceId(exercise) : params.get('workspace')
  if (isWorkspaceId(workspace)) {
    const subject = parseWorkspaceId(workspace)
    if (subject.kind === 'exercise') address.exercise = subject.exercise
    else address.workspace = workspace
  }
  const variant = params.get('variant')
  if (variant && /^[a-z0-9][a-z0-9-]*$/.test(variant)) address.variant = variant
  const scenario = params.get('scenario')
  if (scenario) address.scenario = scenario
  for (const key of ['seed', 'event'] as const) {
    const text = params.get(key)
    if (text !== null && /^\d{1,15}$/.test(text)) address[key] = Number(text)
  }
  for (const [key, value] of params)
    if (key.startsWith(knobPrefix))
      address.knobs = { ...address.knobs, [key.slice(knobPrefix.length)]: value }
  return address
}

export function formatLabUrlHash(address: LabUrlState): string {
  if (address.lab === null) return ''
  const query = new URLSearchParams()
  if (address.layout) query.set('layout', address.layout)
  if (address.exercise) query.set('exercise', address.exercise)
  if (address.workspace) query.set('workspace', address.workspace)
  if (address.variant) query.set('variant', address.variant)
  if (address.scenario) query.set('scenario', address.scenario)
  if (address.seed !== undefined) query.set('seed', String(address.seed))
  for (const [id, value] of Object.entries(address.knobs ?? {}))
    query.set(knobPrefix + id, String(value))
  if (address.event) query.set('event', String(address.event))
  const text = query.toString()
  return text ? `#${address.lab}?${text}` : `#${address.lab}`
}

/**
 * Returns the layout that an address opens. Unless it names one, a link to an exercise opens Solve,
 * and a link to a run opens Explore.
 */
export function resolveLabLayout(address: LabUrlState, opensInExplore: boolean): LabLayoutId {
  const { layout, exercise, variant, scenario, seed, knobs, event } = address
  if (layout !== undefined) return layout
  if (exercise !== undefined) return 'solve'
  const namesRun = (variant ?? scenario ?? seed ?? knobs ?? event) !== undefined
  return namesRun || opensInExplore ? 'explore' : 'read'
}
