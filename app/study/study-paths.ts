/** Builds study paths, which are ordered and grouped lists of labs and challenge stages. */

export interface LabStep {
  readonly lab: string
  /** One sentence that explains why the lab is on the path. */
  readonly reason?: string
  /** The ID of the exercise that the path recommends after the warm-up. */
  readonly extension?: string
}

export interface ChallengeStep {
  readonly challenge: string
  readonly firstStage: number
  readonly lastStage: number
  /** The estimated time for all of these stages. */
  readonly minutes: number
  readonly reason: string
}

export type StudyPathStep = LabStep | ChallengeStep

export interface StudyPathGroup<Step = StudyPathStep> {
  readonly title: string
  readonly steps: readonly Step[]
  /** Set if the group is in the full plan but not in the core plan. */
  readonly isBeyondCore?: true
}

/**
 * Parses a path in which each `## ` heading starts a group, each list item adds a step, and `---`
 * ends the core plan. Throws an error that names the first invalid line.
 */
export function parseStudyPath(markdown: string): readonly StudyPathGroup[] {
  const groups: (StudyPathGroup & { steps: StudyPathStep[] })[] = []
  const seen = new Set<string>()
  let isBeyondCore = false
  for (const [index, text] of markdown.split('\n').entries()) {
    const line = text.trim()
    if (line === '---') isBeyondCore = true
    if (line === '' || line === '---' || line.startsWith('# ')) continue
    if (line.startsWith('## ')) {
      groups.push({ title: line.slice(3).trim(), steps: [], ...(isBeyondCore && { isBeyondCore }) })
      continue
    }
    const where = `Line ${index + 1} of the study path`
    const step = parseStep(line)
    const group = groups.at(-1)
    if (!step) {
      const forms = '"## Group", "- lab-id: Reason.", or "- challenge id 1-3 (90 min): Reason."'
      throw new Error(`${where} must be ${forms}`)
    }
    if (!group) throw new Error(`${where} has no group. Add a "## Group" heading above it.`)
    if ('lab' in step) {
      if (seen.has(step.lab)) throw new Error(`${where} repeats ${step.lab}. List each lab once.`)
      seen.add(step.lab)
    }
    group.steps.push(step)
  }
  return groups
}

function parseStep(line: string): StudyPathStep | null {
  const [, subject = '', reason] = /^- ([^:]+): +(\S.*)$/.exec(line) ?? []
  if (reason === undefined) return null
  const [, lab, extension] = /^([a-z0-9-]+)(?: \(([a-z0-9-]+)\))?$/.exec(subject) ?? []
  if (lab !== undefined) return { lab, reason, ...(extension && { extension }) }
  const [, challenge, first, last = first, minutes] =
    /^challenge ([a-z0-9-]+) (\d+)(?:-(\d+))? \((\d+) min\)$/.exec(subject) ?? []
  if (challenge === undefined) return null
  const stages = { firstStage: Number(first), lastStage: Number(last) }
  return { challenge, ...stages, minutes: Number(minutes), reason }
}

interface OutlineSection {
  readonly heading: string
  readonly level: number
  readonly labs: readonly string[]
}

/**
 * Makes one group for each chapter of a course. A lab belongs to the chapter in which it covers the
 * most sections, so a passing mention in an introduction does not move it to the front.
 */
export function groupLabsByCourseChapter(
  outline: readonly OutlineSection[],
): readonly StudyPathGroup<LabStep>[] {
  const chapters: OutlineSection[][] = []
  for (const section of outline) {
    if (section.level === 1) chapters.push([])
    chapters.at(-1)?.push(section)
  }
  const findMainChapter = (lab: string): number => {
    const counts = chapters.map((all) => all.filter(({ labs }) => labs.includes(lab)).length)
    return counts.indexOf(Math.max(...counts))
  }
  return chapters.flatMap(([chapter, ...sections], index) => {
    // A chapter's own list summarizes it, so its sections determine the order.
    const labs = new Set([...sections, chapter!].flatMap((section) => section.labs))
    const steps = [...labs].filter((lab) => findMainChapter(lab) === index).map((lab) => ({ lab }))
    return steps.length > 0 ? [{ title: chapter!.heading, steps }] : []
  })
}

/** Moves those of `labs` that are on the path into a final group, and drops emptied groups. */
export function moveLabsToEnd(
  groups: readonly StudyPathGroup[],
  { title, labs }: { title: string; labs: readonly string[] },
): readonly StudyPathGroup[] {
  const isMoved = (step: StudyPathStep) => 'lab' in step && labs.includes(step.lab)
  return [
    ...groups.map((group) => ({ ...group, steps: group.steps.filter((step) => !isMoved(step)) })),
    { title, steps: groups.flatMap(({ steps }) => steps).filter(isMoved) },
  ].filter(({ steps }) => steps.length > 0)
}
