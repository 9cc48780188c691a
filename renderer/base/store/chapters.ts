import type { LabCatalogue, LabSummary } from '../../../app/contract/api.ts'
import { t } from '../i18n/translate.ts'

/** A chapter with its labs in reading order. */
interface ChapterWithLabs {
  readonly title: string
  readonly labs: readonly LabSummary[]
}

/** Returns the chapters that have at least one lab. */
export function listChaptersWithLabs(catalogue: LabCatalogue): ChapterWithLabs[] {
  const byId = new Map(catalogue.labs.map((lab) => [lab.id, lab]))
  return catalogue.chapters.flatMap(({ title, labs: ids }) => {
    const labs = ids.flatMap((id) => byId.get(id) ?? [])
    return labs.length > 0 ? [{ title, labs }] : []
  })
}

/** Returns the design challenge that a lab ID belongs to, if any. */
export const findChallenge = (catalogue: LabCatalogue | null, id: string | null) =>
  catalogue?.challenges?.find(({ lab }) => lab === id)

export const findOwnDesign = (catalogue: LabCatalogue | null, id: string | null) =>
  catalogue?.ownDesigns?.find(({ lab }) => lab === id)

/** Returns the guide whose cards have this lab ID, if any. */
export const findGuide = (catalogue: LabCatalogue | null, id: string | null) =>
  catalogue?.guides?.find(({ lab }) => lab === id)

export function findChapterTitle(catalogue: LabCatalogue, id: string): string | undefined {
  if (findChallenge(catalogue, id)) return t('challenge.chapter')
  return catalogue.chapters.find(({ labs }) => labs.includes(id))?.title
}

/** Falls back to the ID if the lab is not in the catalogue. */
export function getLabTitle(catalogue: LabCatalogue | null, id: string): string {
  const lab = catalogue?.labs.find((other) => other.id === id)
  const design = findChallenge(catalogue, id) ?? findOwnDesign(catalogue, id)
  return (lab ?? design ?? findGuide(catalogue, id))?.title ?? id
}
