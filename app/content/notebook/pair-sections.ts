/** Chooses the lab for each section of a learner's notes. No pairing is better than a wrong one. */
import type { PairingIndex, Weights } from '../search/pairing-index.ts'
import { listParents } from './list-parents.ts'
import type { TextSection } from './split-sections.ts'

/** `choice` is the lab that the learner chose, or null if the learner removed the pairing. */
type Section = TextSection & { readonly choice?: string | null | undefined }

/** The start of a longer text is enough to recognize its subject. */
const maxRatedLength = 8_000
/** With less text of its own, a section is rated together with its subsections. */
const minOwnLength = 200
/** A score is the similarity of the text plus the weighted ratings of its heading and its terms. */
const headingWeight = 0.2
const minScore = 0.2
const minUnrivaledScore = 0.13
/** A heading with this rating names its lab. */
const minNaming = 0.5
/** This many subsections inherit their parent's lab, whatever their text says. */
const maxFreeSubsections = 6
/** A heading such as "Sliding window" is ambiguous, so the other words must be this similar too. */
const minSupport = 0.04
const minSupportLength = 15
const termWeight = 0.04
const maxTerms = 2.5
/** A lab that scores this many times as high as another is clearly better. */
const minGain = 1.8
const navigationPattern = /^\W*((table of )?contents|toc|references|further reading|license)\W*$/i

/** A table of contents can also have no heading, and then most of its items link to sections. */
function isNavigation({ heading, markdown }: Section): boolean {
  const count = (pattern: RegExp): number => markdown.match(pattern)?.length ?? 0
  return navigationPattern.test(heading) || count(/\]\(#|href="#/g) > 2 + count(/\S.*/g) / 3
}

const rank = (scores: Weights): [lab: string, score: number][] =>
  [...scores].sort((a, b) => b[1] - a[1])

/** Returns the ID of a lab or null for each section. */
export function pairSections(index: PairingIndex, sections: readonly Section[]): (string | null)[] {
  const parents = listParents(sections)
  const subsections = sections.map((): Section[] => [])
  for (const [at, section] of sections.entries())
    for (let parent = parents[at]!; parent >= 0; parent = parents[parent]!)
      subsections[parent]!.push(section)
  const rate = (heading: string, parts: readonly Section[]): Weights => {
    const length = Math.max(minOwnLength, maxRatedLength / parts.length)
    const texts = parts.map((part) => `${part.heading}\n${part.markdown.slice(0, length)}`)
    const named = index.rateHeading(heading)
    const text = texts.join('\n')
    const [terms, support] = [index.countTerms(text), index.rateText(text, heading)]
    const fullSupport = Math.max(minSupport, 0.45 * Math.max(...support.values()))
    const isBare = text.length < heading.length + minSupportLength
    return new Map(
      [...index.rateText(text)].map(([lab, similarity]) => {
        const trust = isBare ? 0.7 : Math.min(1, (support.get(lab) ?? 0) / fullSupport)
        const termScore = termWeight * Math.min(maxTerms, terms.get(lab) ?? 0)
        const headingScore = headingWeight * trust * (named.get(lab) ?? 0)
        return [lab, ((similarity + termScore) * (1 + trust)) / 2 + headingScore]
      }),
    )
  }
  const outlined = index.followOutline(sections.map(({ heading }) => heading))
  const ownScores = new Map(sections.map((section) => [section, rate(section.heading, [section])]))
  /** The lab that the subsections of each section inherit. */
  const inherited: (string | null)[] = []
  const labs = sections.map((section, at) => {
    const { heading, markdown, choice } = section
    const [parentLab = null, parts] = [inherited[parents[at]!], subsections[at]!]
    inherited[at] = choice === undefined ? parentLab : choice
    if (choice !== undefined) return choice
    if (isNavigation(section)) return parentLab
    const hasOwnText = parts.length === 0 || markdown.trim().length >= minOwnLength
    const scores = hasOwnText ? ownScores.get(section)! : rate(heading, [section, ...parts])
    if (outlined[at]?.length) {
      inherited[at] = rank(new Map(outlined[at].map((lab) => [lab, scores.get(lab) ?? 0])))[0]![0]
      return inherited[at]
    }
    const [[lab, score] = ['', 0], [, second] = ['', 0]] = rank(scores)
    const named = index.rateHeading(heading)
    const isNamed = (named.get(lab) ?? 0) > Math.max(minNaming, named.get(parentLab ?? '') ?? 0)
    const needed = score >= minGain * (isNamed ? 2 : 1) * second ? minUnrivaledScore : minScore
    if (score < Math.max(needed, (isNamed ? 1 : minGain) * (scores.get(parentLab ?? '') ?? 0)))
      return parentLab
    // A section that spans several subjects must not impose one of them on its subsections.
    const agreeing = parts.filter((part) =>
      rank(ownScores.get(part)!)
        .slice(0, 2)
        .some(([other, fit]) => other === lab && fit >= minScore / 2),
    )
    const isOwnSubject = isNamed || (hasOwnText && section.level > 0)
    const isOneSubject =
      agreeing.length >= parts.length * (isNamed ? 0.33 : 0.7) ||
      (isOwnSubject && parts.length <= maxFreeSubsections)
    if (isOneSubject) inherited[at] = lab
    return isOneSubject || hasOwnText || isNamed ? lab : parentLab
  })
  // A short section often continues the subject of the one before or after it.
  return labs.map((lab, at) => {
    const section = sections[at]!
    if (lab !== null || section.choice !== undefined || subsections[at]!.length > 0) return lab
    if (isNavigation(section)) return null
    const [scores, named] = [ownScores.get(section)!, index.rateHeading(section.heading)]
    const best = Math.max(...scores.values())
    const fits = (other: string): boolean =>
      (scores.get(other) ?? 0) >= Math.max(minScore / 2, best * 0.9) ||
      (named.get(other) ?? 0) > minNaming
    const neighbors = [at - 1, at + 1].filter((other) => parents[other] === parents[at])
    return neighbors.map((other) => labs[other]).find((other) => other && fits(other)) ?? null
  })
}
