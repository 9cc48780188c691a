/** A step appears under the label that it has on its arrow, and not under its name in the code. */

import { assignCodeNames } from '../../../../app/design/vocabulary/code-names.ts'
import { listSteps } from '../../../../app/design/vocabulary/step-options.ts'
import { findStep } from '../../../../app/design/whiteboard/board-lookup.ts'
import type { Board } from '../../../../app/design/whiteboard/board-types.ts'
import { capitalize, separateWords } from '../../../../app/design/whiteboard/code-snippets.ts'
import type { KitItem } from '../../../../app/design/whiteboard/kit-types.ts'
import { t } from '../../../base/i18n/translate.ts'
import type { Design } from './design.ts'

/** Without a label, this turns `findLink` into "Find link". */
export const formatItemName = ({ name, label }: KitItem): string =>
  label ?? capitalize(separateWords(name, ' ').trim())

/** Names a choice within a sentence. */
export const labelChoice = (name: string): string => separateWords(name, ' ')

/** Messages enclose names in backticks, so a name gets a character that only looks like one. */
export const escapeBackticks = (name: string): string => name.replaceAll('`', '\u02cb')

/** Returns the label that the learner gave to the arrow on which a step runs. */
function findGivenLabel({ model, drawing }: Board, step: string): string | undefined {
  if (drawing?.labels === undefined) return undefined
  const names = model && assignCodeNames(model)
  const id = model ? listSteps(model).find((item) => names!.get(item.id) === step)?.id : step
  return drawing.labels[`${id}/run`]?.trim() || drawing.labels[`${id}/call`]?.trim() || undefined
}

/** Returns any other name unchanged. */
export function labelStep(design: Design | null | undefined, route: string): string {
  const step = design?.mode === 'board' && findStep(design.kit, route)
  if (!step) return route
  const label = escapeBackticks(findGivenLabel(design.board, step.name) ?? formatItemName(step))
  const [, branch] = route.split(':')
  return branch ? `${label} (${branch})` : label
}

/** Within a sentence, a label needs quotation marks. */
export function quoteStep(design: Design | null | undefined, route: string): string {
  const name = labelStep(design, route)
  return name === route ? route : t('overview.quoted', { name })
}
