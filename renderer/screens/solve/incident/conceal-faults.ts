/** Removes from the report of a failed check the faults that an operator could not see. */
import {
  type Story,
  type StoryNote,
  storyFaultKinds,
} from '../../../../app/model/protocol/story-types.ts'
import type { Fault } from '../../../../app/model/sdk/orrery.d.ts'
import type { ExerciseReport } from '../../../../app/simulation/judging/exercise/exercise-report.ts'

/** The platform reports each process that starts or ends, and a receiver sees a duplicate. */
const visibleKinds: readonly Fault['kind'][] = ['crash', 'restart', 'start', 'stop', 'duplicate']

const isHiddenNote = ({ kind }: StoryNote): boolean =>
  kind !== 'crash' &&
  kind !== 'duplicate' &&
  storyFaultKinds.some((faultKind) => faultKind === kind)

function concealInStory(story: Story): Story {
  const rows = story.rows
    .filter(({ kind, notes }) => kind !== 'fault' || !notes.some(isHiddenNote))
    .map((row) => ({ ...row, notes: row.notes.filter((note) => !isHiddenNote(note)) }))
  const faults = story.faults.filter((event) =>
    rows.some((row) => row.kind === 'fault' && row.event === event),
  )
  return { ...story, rows, faults }
}

export function concealFaults(report: ExerciseReport): ExerciseReport {
  const { failure } = report
  if (!failure?.injected) return report
  const faults = failure.injected.faults.filter(({ fault }) => visibleKinds.includes(fault.kind))
  const story = failure.story && concealInStory(failure.story)
  return { ...report, failure: { ...failure, injected: { ...failure.injected, faults }, story } }
}
