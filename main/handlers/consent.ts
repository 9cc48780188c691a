/** Lets a window review and approve code that arrived from outside. */

import type { consentMethods, PendingFile } from '../../app/contract/consent.ts'
import type { Handlers } from '../../app/contract/dispatcher.ts'
import { diffTexts } from '../../app/exercise/solution-diff.ts'
import { type Files, servicesOf } from '../../app/lab/lab-files.ts'
import type { Consent } from '../consent/consent.ts'
import { hashText } from '../consent/records.ts'
import { extractLabCode } from '../consent/sources.ts'
import type { Catalogue } from '../labs/catalogue.ts'
import { type Desk, mine } from '../labs/lab-service.ts'

/** Aligning two files can take time in proportion to the product of their line counts. */
const maxAlignedLinePairs = 4_000_000

export function consentHandlers(
  consent: Consent,
  labService: Desk,
  catalogue: Catalogue,
): Pick<Handlers, keyof typeof consentMethods> {
  return {
    reviewCode: async ({ lab: id, variant = mine, code = {}, definition = {} }) => {
      const lab = await labService.lab(id)
      const original = extractLabCode(catalogue.originalOf(id)?.files.files ?? {})
      const services = servicesOf(lab.files.files, variant === mine ? 'pattern' : variant) ?? {}
      const inLab = consent.inspectLab(lab.files)
      const inWorkspace = variant === mine ? await labService.pendingEdits(lab) : {}
      const inRun = consent.findPending({ ...code, ...definition })
      return {
        files: [
          ...describeFiles('lab', inLab, original),
          ...describeFiles('workspace', inWorkspace, services),
          ...describeFiles('run', inRun, { ...lab.files.files, ...services }),
        ],
      }
    },
    approveCode: async ({ lab: id, hashes }) => {
      await labService.lab(id)
      try {
        consent.approve(hashes)
      } finally {
        // This lifts the restrictions now, so the next change in an external editor is trusted.
        await labService.pendingEdits(await labService.lab(id))
        labService.changed(id)
      }
      return {}
    },
  }
}

function describeFiles(origin: PendingFile['origin'], files: Files, bases: Files): PendingFile[] {
  return Object.entries(files).map(([file, text]) => {
    const base = Object.hasOwn(bases, file) ? bases[file]! : null
    return { origin, file, hash: hashText(text), changes: diffAgainst(base, text) }
  })
}

/** Shows the whole file as added if there is nothing useful to compare it with. */
function diffAgainst(base: string | null, text: string): PendingFile['changes'] {
  const lines = text.split('\n')
  const isComparable =
    base !== null && base !== text && base.split('\n').length * lines.length <= maxAlignedLinePairs
  if (!isComparable) return [{ line: 1, lines: lines.map((text) => ({ sign: '+', text })) }]
  return diffTexts(base, text).map(({ line, lines }) => ({ line, lines: [...lines] }))
}
