/** A step appears under the label that it has on its arrow, and not under its name in the code. */
import { findStep } from '../../../../app/design/whiteboard/board-lookup.ts'
import { capitalize, separateWords } from '../../../../app/design/whiteboard/code-snippets.ts'
import type { KitItem } from '../../../../app/design/whiteboard/kit-types.ts'
import { t } from '../../../base/i18n/translate.ts'
import type { Design } from './design.ts'

/** Without a label, this turns `findLink` into "Find link". */
export const formatItemName = ({ name, label }: KitItem): string =>
  label ?? capitalize(separateWords(name, ' ').trim())

/** Returns any other name unchanged. */
export function labelStep(design: Design | null | undefined, route: string): string {
  const step = design?.mode === 'board' && findStep(design.kit, route)
  if (!step) return route
  const label = formatItemName(step)
  const [, branch] = route.split(':')
  return branch ? `${label} (${branch})` : label
}

/** Within a sentence, a label needs quotation marks. */
export function quoteStep(design: Design | null | undefined, route: string): string {
  const name = labelStep(design, route)
  return name === route ? route : t('overview.quoted', { name })
}
