/** Combines the shipped study paths with the catalogue and the learner's progress. */
import { useMemo } from 'react'
import type { LabCatalogue, LabSummary } from '../../../app/contract/api.ts'
import {
  groupLabsByCourseChapter,
  moveLabsToEnd,
  parseStudyPath,
  type StudyPathGroup,
  type StudyPathStep,
} from '../../../app/study/study-paths.ts'
import {
  estimateWholeLabMinutes,
  minutesPerInterviewLab,
  type ProgressStep,
} from '../../../app/study/study-progress.ts'
import { courses, type SourceCourse } from '../../../patterns/courses.ts'
import interviewPathMarkdown from '../../../patterns/interview-path.md?raw'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalogue.ts'
import { useStore } from '../../create-store.ts'

export const interviewPathId = 'interview'

export interface PathStep extends ProgressStep {
  readonly title: string
  readonly reason: string
  /** Absent for a challenge. */
  readonly lab?: LabSummary
  /** The exercise that the path recommends after the warm-up. */
  readonly extension?: { readonly id: string; readonly title: string } | undefined
}

export interface StudyPath {
  readonly id: string
  readonly title: string
  /** Undefined for the interview path. */
  readonly course: SourceCourse | undefined
  readonly groups: readonly StudyPathGroup<PathStep>[]
  /** The steps of all groups, in order. */
  readonly steps: readonly PathStep[]
  /** The labs of all groups, in order. */
  readonly labs: readonly LabSummary[]
}

const definitions = [
  { course: undefined, groups: parseStudyPath(interviewPathMarkdown) },
  ...courses.map((course) => ({ course, groups: groupLabsByCourseChapter(course.outline) })),
]

/** Returns every path without the labs that do not exist, or null until the catalogue loads. */
export function useStudyPaths(): readonly StudyPath[] | null {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  return useMemo(() => {
    if (catalogue === null) return null
    // A capstone covers a course's introduction, but it builds on the labs that follow.
    const capstone = catalogue.chapters.find(({ title }) => title === 'Capstone')
    return definitions.map(({ course, groups: allGroups }) => {
      const estimate = course ? estimateWholeLabMinutes : () => minutesPerInterviewLab
      const groups = (course && capstone ? moveLabsToEnd(allGroups, capstone) : allGroups)
        .map((group) => ({
          ...group,
          steps: group.steps.flatMap((step) => resolveStep(step, catalogue, estimate) ?? []),
        }))
        .filter(({ steps }) => steps.length > 0)
      const steps = groups.flatMap((group) => group.steps)
      return {
        id: course?.id ?? interviewPathId,
        title: course?.title ?? t('paths.interview'),
        course,
        groups,
        steps,
        labs: steps.flatMap(({ lab }) => lab ?? []),
      }
    })
  }, [catalogue])
}

function resolveStep(
  step: StudyPathStep,
  { labs, challenges = [] }: LabCatalogue,
  estimateMinutes: (lab: LabSummary) => number,
): PathStep | undefined {
  if ('lab' in step) {
    const lab = labs.find(({ id }) => id === step.lab)
    if (lab === undefined) return undefined
    const { id, title, summary } = lab
    const extension = lab.description?.exercises.find((exercise) => exercise.id === step.extension)
    const minutes = estimateMinutes(lab)
    return { id, title, reason: step.reason ?? summary, minutes, lab, extension }
  }
  const challenge = challenges.find(({ id }) => id === step.challenge)
  if (challenge === undefined) return undefined
  const { firstStage: first, lastStage: last, minutes, reason } = step
  const count = last - first + 1
  const passed = Math.max(0, Math.min(last, challenge.passedStages) - first + 1)
  const title = t('paths.challengeStages', { title: challenge.title, count, first, last })
  return { id: challenge.lab, title, reason, minutes, stages: { count, passed } }
}
