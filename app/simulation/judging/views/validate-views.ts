import type { ViewDescription } from '../../../model/protocol/lab-views.ts'
import type { LabSpec, ViewSpec } from '../../../model/sdk/orrery.d.ts'
import { parseCaptionKey } from './caption-keys.ts'
import { viewKinds } from './view-kinds.ts'

const kinds: readonly unknown[] = Object.keys(viewKinds)
const keys = [
  'kind',
  'title',
  'scenarios',
  'knob',
  'knobLabel',
  'variants',
  'captions',
  'exceptions',
  'data',
]

type DeclaredNames = Pick<LabSpec, 'scenarios' | 'knobs'>

/** Returns what is wrong with the declaration of a lab's `views`, or an empty string. */
export function validateViews(views: unknown, lab: DeclaredNames): string {
  if (!Array.isArray(views)) return 'views must be an array of { kind, title, data }.'
  const titles = new Set<string>()
  for (const [index, view] of views.entries()) {
    const title: unknown = view?.title
    if (typeof title !== 'string' || title.trim() === '') return `View ${index + 1} needs a title.`
    if (titles.has(title)) return `Two views have the title '${title}'. Rename one of them.`
    titles.add(title)
    const problem = findProblem(view, lab)
    if (problem !== '') return `View '${title}' ${problem}.`
  }
  return ''
}

function findProblem(view: Record<string, unknown>, lab: DeclaredNames): string {
  const { kind, data, scenarios = [], knob, variants = {}, captions = {} } = view
  const unknownKey = Object.keys(view).find((key) => !keys.includes(key))
  if (unknownKey !== undefined)
    return `has an unknown key '${unknownKey}'. Valid keys: ${keys.join(', ')}`
  if (!kinds.includes(kind)) return `needs a kind, which is one of ${kinds.join(', ')}`
  if (typeof data !== 'function') return 'needs data, a function that receives the finished run'
  if (!Array.isArray(scenarios)) return 'has scenarios that are not an array of scenario IDs'
  if (typeof (view.knobLabel ?? '') !== 'string') return 'has a knobLabel that is not a string'
  if (!isRecordOf(variants, 'string')) return "needs variants such as { naive: 'No cache' }"
  const { exceptions = {} } = view
  if (!isRecordOf(exceptions, 'string') || Object.values(exceptions).includes(''))
    return "needs exceptions with reasons, such as { 'exercise add-logs': 'Logs are not drawn.' }"
  if (!isRecordOf(captions, 'function'))
    return "needs captions such as { 'edge/naive': (run) => [] }"
  const badKey = Object.keys(captions).find((key) => parseCaptionKey(key) === null)
  if (badKey !== undefined) return `has the caption key '${badKey}'. Write scenario/variant`
  const runs = Object.keys(captions).map((key) => parseCaptionKey(key)!)
  const knobs = [
    ...(knob === undefined ? [] : [knob]),
    ...runs.flatMap((run) => [...run.knobs.keys()]),
  ]
  return (
    findUnknown('scenario', [...scenarios, ...runs.map((run) => run.scenario)], lab.scenarios) ||
    findUnknown('parameter', knobs, lab.knobs ?? {})
  )
}

const isRecordOf = (value: unknown, type: string): value is object =>
  typeof value === 'object' &&
  value !== null &&
  !Array.isArray(value) &&
  Object.values(value).every((item) => typeof item === type)

function findUnknown(noun: string, names: readonly unknown[], declared: object): string {
  const known: readonly unknown[] = Object.keys(declared)
  const at = names.findIndex((name) => !known.includes(name))
  return at < 0 ? '' : `names the unknown ${noun} '${names[at]}'. Choose from: ${known.join(', ')}`
}

export function describeView(view: ViewSpec): ViewDescription {
  const { title, kind, scenarios = null, knob = null, knobLabel, variants = {}, exceptions } = view
  const { parts } = viewKinds[kind]
  return {
    title,
    kind,
    scenarios,
    parts,
    knob,
    ...(knobLabel && { knobLabel }),
    variants,
    ...(exceptions && { exceptions }),
  }
}
