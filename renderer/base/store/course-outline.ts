/**
 * Builds the course outline on the home page, which maps course sections to the labs that cover
 * them.
 */
import type { LabCatalogue, LabSummary } from '../../../app/contract/api.ts'
import type { CourseSection } from '../../../patterns/courses.ts'

/** Formats a course ID for display. For example, `cloud-patterns` becomes "Cloud patterns". */
export function formatCourseName(id: string): string {
  const words = id.replaceAll('-', ' ')
  return words.slice(0, 1).toUpperCase() + words.slice(1)
}

/** A lab that covers a section. `summary` is null if the lab does not exist yet. */
export interface CourseOutlineLab {
  readonly id: string
  readonly summary: LabSummary | null
}

export interface CourseOutlineNode {
  readonly heading: string
  /** Empty if the labs are the same as those of the parent section. */
  readonly labs: readonly CourseOutlineLab[]
  readonly subsections: readonly CourseOutlineNode[]
}

/**
 * Nests a flat outline by heading level. A section lists its labs only if they differ from its
 * parent's.
 */
export function buildCourseOutlineTree(
  outline: readonly CourseSection[],
  catalogue: LabCatalogue | null,
): readonly CourseOutlineNode[] {
  const byId = new Map(catalogue?.labs.map((lab) => [lab.id, lab]))
  const buildLevel = (
    from: number,
    to: number,
    parentLabs: readonly string[],
  ): CourseOutlineNode[] => {
    const parts: CourseOutlineNode[] = []
    for (let at = from; at < to; ) {
      const { heading, level, labs } = outline[at]!
      const next = outline.findIndex((section, index) => index > at && section.level <= level)
      const end = next < 0 || next > to ? to : next
      const isSame = labs.join() === parentLabs.join()
      parts.push({
        heading,
        labs: isSame ? [] : labs.map((id) => ({ id, summary: byId.get(id) ?? null })),
        subsections: buildLevel(at + 1, end, labs),
      })
      at = end
    }
    return parts
  }
  return buildLevel(0, outline.length, [])
}

/**
 * Suggests the first unstarted lab whose prerequisites have all been started. Labs that build on
 * `after` take priority, especially those in the same chapter.
 */
export function suggestNextLab(catalogue: LabCatalogue, after: string): LabSummary | null {
  const started = new Set(
    catalogue.labs.flatMap(({ id, progress }) => (progress === 'new' ? [] : [id])),
  )
  const ready = catalogue.labs.filter(
    (lab) =>
      !started.has(lab.id) && !lab.own && !lab.problem && lab.after.every((id) => started.has(id)),
  )
  const chapter = catalogue.labs.find(({ id }) => id === after)?.chapter
  const following = ready.filter((lab) => lab.after.includes(after))
  return following.find((lab) => lab.chapter === chapter) ?? following[0] ?? ready[0] ?? null
}
