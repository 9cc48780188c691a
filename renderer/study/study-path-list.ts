/** Combines the shipped study paths with the catalogue and the learner's progress. */
import { useMemo } from 'react'
import type { LabSummary } from '../../app/contract/api.ts'
import {
  groupLabsByCourseChapter,
  moveLabsToEnd,
  parseStudyPath,
} from '../../app/study/study-paths.ts'
import { courses, type SourceCourse } from '../../patterns/courses.ts'
import interviewPathMarkdown from '../../patterns/interview-path.md?raw'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { catalogueStore } from '../store/catalogue.ts'

export const interviewPathId = 'interview'

export interface StudyPath {
  readonly id: string
  readonly title: string
  /** Undefined for the interview path. */
  readonly course: SourceCourse | undefined
  readonly groups: readonly {
    readonly title: string
    readonly steps: readonly { readonly lab: LabSummary; readonly reason: string }[]
  }[]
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
    const labsById = new Map(catalogue.labs.map((lab) => [lab.id, lab]))
    // A capstone covers a course's introduction, but it builds on the labs that follow.
    const capstone = catalogue.chapters.find(({ title }) => title === 'Capstone')
    return definitions.map(({ course, groups: allGroups }) => {
      const groups = (course && capstone ? moveLabsToEnd(allGroups, capstone) : allGroups)
        .map(({ title, steps }) => ({
          title,
          steps: steps.flatMap(({ lab: id, reason }) => {
            const lab = labsById.get(id)
            return lab ? [{ lab, reason: reason ?? lab.summary }] : []
          }),
        }))
        .filter(({ steps }) => steps.length > 0)
      return {
        id: course?.id ?? interviewPathId,
        title: course?.title ?? t('paths.interview'),
        course,
        groups,
        labs: groups.flatMap(({ steps }) => steps.map(({ lab }) => lab)),
      }
    })
  }, [catalogue])
}
