/** Validates the fields that make an exercise an incident. */
import type { Exercise, Incident, PublishedOutage } from '../../../model/sdk/orrery.d.ts'

const titlePrefix = 'Incident: '
const incidentKeys = [
  'hints',
  'prerequisites',
  'difficulty',
  'charts',
  'opensOn',
  'debrief',
  'withoutTrigger',
]
const outageKeys = ['company', 'date', 'url', 'happened', 'remedy', 'simplified'] as const

const isText = (value: unknown): boolean => typeof value === 'string' && value.trim() !== ''
const isTextList = (value: unknown): boolean =>
  Array.isArray(value) && value.length > 0 && value.every(isText)

function findKeyProblem(name: string, value: unknown, keys: readonly string[]): string | null {
  if (typeof value !== 'object' || value === null)
    return `has an invalid ${name}. Use an object with these keys: ${keys.join(', ')}.`
  const key = Object.keys(value).find((candidate) => !keys.includes(candidate))
  return key ? `has the unknown key '${key}' in ${name}. Valid keys: ${keys.join(', ')}.` : null
}

/** Returns the rest of a sentence that starts with the exercise's name, or null if it is valid. */
export function findIncidentProblem(exercise: Exercise): string | null {
  const { incident, title, level } = exercise
  if (incident === undefined) return null
  const keyProblem = findKeyProblem('incident', incident, incidentKeys)
  if (keyProblem !== null) return keyProblem
  if (!String(title).startsWith(titlePrefix))
    return `is an incident, so its title must begin with '${titlePrefix}'.`
  if (level === 'warm-up') return 'is an incident, so it cannot be a warm-up.'
  if (exercise.hint !== undefined) return 'is an incident. Move its hint to incident.hints.'
  if (exercise.section !== undefined)
    return 'is an incident, whose cause a section could reveal. Use incident.prerequisites instead.'
  if (!isTextList(incident.hints) || incident.hints.length !== 3)
    return 'needs three incident.hints: where to look, what is odd there, and the cause.'
  if (!isTextList(incident.prerequisites))
    return "needs the IDs of the labs to read first, as in incident.prerequisites: ['retry']."
  if (![undefined, 'easy', 'medium', 'hard'].includes(incident.difficulty))
    return "has an invalid incident.difficulty. Use 'easy', 'medium', or 'hard'."
  return findChartProblem(incident) ?? findDebriefProblem(incident)
}

function findChartProblem({ charts = [], opensOn = 'overview' }: Incident): string | null {
  if (!Array.isArray(charts) || !charts.every(isText))
    return 'has an invalid incident.charts. Use a list of IDs from charts.json.'
  if (opensOn !== 'overview' && opensOn !== 'charts')
    return "has an invalid incident.opensOn. Use 'overview' or 'charts'."
  if (opensOn === 'charts' && charts.length === 0)
    return 'opens on its charts, so it needs at least one ID from charts.json in incident.charts.'
  return null
}

function findDebriefProblem({ debrief, withoutTrigger }: Incident): string | null {
  const keyProblem = findKeyProblem('incident.debrief', debrief, ['cause', 'outage'])
  if (keyProblem !== null) return keyProblem
  if (!isText(debrief.cause)) return 'needs an explanation in incident.debrief.cause.'
  const outageProblem = debrief.outage === undefined ? null : findOutageProblem(debrief.outage)
  if (outageProblem !== null) return outageProblem
  if (debrief.outage === undefined && withoutTrigger === undefined) return null
  if (Array.isArray(withoutTrigger) && withoutTrigger.length > 0) return null
  return "needs the edits that remove its trigger, as in incident.withoutTrigger: [{ file: 'lab.ts', find, put }]."
}

function findOutageProblem(outage: PublishedOutage): string | null {
  const name = 'incident.debrief.outage'
  const keyProblem = findKeyProblem(name, outage, outageKeys)
  if (keyProblem !== null) return keyProblem
  const missing = outageKeys.find((key) => !isText(outage[key]))
  if (missing !== undefined) return `needs a text in ${name}.${missing}.`
  if (!/^\d{4}(-(0[1-9]|1[0-2])(-(0[1-9]|[12]\d|3[01]))?)?$/.test(outage.date))
    return `has an invalid ${name}.date. Use a form such as 2001-02-03, 2001-02, or 2001.`
  if (!/^https?:\/\/\S+$/.test(outage.url))
    return `has an invalid ${name}.url. Use the web address of the company's report.`
  return null
}
