/** Explains which observation decided a prediction question, and in which run. */

import type { EventLink, TracedRun } from '../../../app/content/lesson/resolve-event-link.ts'
import { resolveEventLink } from '../../../app/content/lesson/resolve-event-link.ts'
import {
  findCheckByPrefix,
  findDeclaredCheck,
} from '../../../app/content/lesson/resolve-live-number.ts'
import type { ResolvedRunReference } from '../../../app/content/lesson/resolve-run-reference.ts'
import { getKnobName } from '../../../app/model/lab/knob-names.ts'
import type { LabDescription } from '../../../app/model/protocol/lab-description.ts'
import { EventKind } from '../../../app/model/trace/format.ts'
import {
  describeEventDetail,
  formatEventKind,
  formatEventPeer,
} from '../../../app/model/trace/text/describe-event.ts'
import { formatTime } from '../../../app/model/trace/text/format-value.ts'
import { t } from '../../base/i18n/translate.ts'

const maxDetailLength = 60
const checkPrefix = 'check:'

/**
 * Describes the observation that the correct option links to. Without `run`, as for an answer that
 * was saved in an earlier session, the description relies on the link alone. Code is enclosed in
 * backticks.
 */
export function describePredictionEvidence(
  link: EventLink,
  lab: Pick<LabDescription, 'checks'>,
  run: TracedRun | null,
): string {
  const { selector, pane } = link
  if (selector.startsWith(checkPrefix))
    return describeCheck(selector.slice(checkPrefix.length), lab, run)
  if (selector === 'end') {
    const isChart = pane !== null && !['sequence', 'trace', 'tables', 'checks'].includes(pane)
    return isChart ? t('note.evidenceChart', { chart: pane }) : t('note.evidenceEnd')
  }
  const row = run && resolveEventLink(link, lab, run)
  if (run !== null && typeof row === 'number') return describeEvent(run, row)
  const [, name, value] = /^([^=:]+)=(.*?)(?:,\d+)?$/.exec(selector) ?? []
  if (name !== undefined) return t('note.evidenceSavedState', { name, value: value! })
  return t('note.evidenceSavedEvent')
}

function describeCheck(
  prefix: string,
  lab: Pick<LabDescription, 'checks'>,
  run: TracedRun | null,
): string {
  const check = findDeclaredCheck(prefix, lab)
  if (typeof check === 'string') return t('note.evidenceSavedEvent')
  const result = run && findCheckByPrefix(prefix, lab, run.result)
  const because = typeof result === 'string' ? undefined : result?.witness?.because
  const outcome = t('note.evidenceCheck', { name: check.name.replace(/\.$/, ''), kind: check.kind })
  if (!because) return `${outcome}.`
  return `${outcome}: ${because.replace(/\.$/, '')}.`
}

function describeEvent({ trace }: TracedRun, row: number): string {
  const time = formatTime(trace.time(row))
  const instance = trace.lane(trace.instance(row)).name
  if (trace.kind(row) === EventKind.state) {
    const value = String(trace.payload(row))
    return t('note.evidenceState', { time, instance, name: trace.name(row), value })
  }
  const parts = [
    formatEventKind(trace, row),
    formatEventPeer(trace, row),
    describeEventDetail(trace, row, maxDetailLength),
  ]
  const event = parts.filter(Boolean).join(' ').replaceAll('`', "'")
  return t('note.evidenceEvent', { time, instance, event })
}

/** Names a run by its scenario's title, its variant, its parameters, and its seed. */
export function describeLessonRun(
  { scenario, variant, knobs, seed }: ResolvedRunReference,
  lab: Pick<LabDescription, 'scenarios' | 'knobs'>,
): string {
  const title = lab.scenarios.find(({ id }) => id === scenario)?.title ?? scenario
  const settings = Object.entries(knobs).map(
    ([knob, value]) => `\`${getKnobName(lab.knobs, knob)}\` = ${value}`,
  )
  return t('note.lessonRun', {
    title,
    variant,
    settings: [...settings, t('note.seed', { seed })].join(', '),
  })
}
