/** Converts a guide into search documents. Options and feedback are omitted. */
import type { Guide } from '../guide/parse-guide.ts'
import { inlinesToPlainText } from '../lesson/parse-markdown-inline.ts'
import { listTextLines } from '../lesson/plain-text.ts'
import type { SearchHitLocation } from './lab-documents.ts'
import type { SearchDocument } from './search-index.ts'

type GuideDocument = SearchDocument<SearchHitLocation>

export function createGuideSummaryDocument(
  lab: string,
  { id, title, summary }: Guide,
): GuideDocument {
  return { kind: 'lab', lab, title, text: summary, place: { kind: 'guide', lab, guide: id } }
}

export function createGuideSearchDocuments(lab: string, guide: Guide): GuideDocument[] {
  let { title } = guide
  let place: SearchHitLocation = { kind: 'guide', lab, guide: guide.id }
  const documents: GuideDocument[] = [createGuideSummaryDocument(lab, guide)]
  for (const { block } of guide.blocks) {
    if (block.kind === 'heading') {
      title = inlinesToPlainText(block.children)
      place = { kind: 'guide', lab, guide: guide.id, section: block.id }
    }
    const isCitation = title === 'Sources'
    for (const text of listTextLines(block).map(inlinesToPlainText))
      documents.push({ kind: 'lesson', lab, title, text, place, isCitation })
  }
  return documents
}
