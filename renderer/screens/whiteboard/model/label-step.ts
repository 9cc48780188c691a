/** The steps of the user's own design have generated names, so their labels appear instead. */
import { findStep } from '../../../../app/design/whiteboard/board-lookup.ts'
import { t } from '../../../base/i18n/translate.ts'
import type { Design } from './design.ts'

/** Returns any other name unchanged. */
export function labelStep(design: Design | null | undefined, route: string): string {
  const label = design?.mode === 'board' && design.board.model && findStep(design.kit, route)?.label
  if (!label) return route
  const [, branch] = route.split(':')
  return branch ? `${label} (${branch})` : label
}

/** Within a sentence, a label needs quotation marks. */
export function quoteStep(design: Design | null | undefined, route: string): string {
  const name = labelStep(design, route)
  return name === route ? route : t('overview.quoted', { name })
}
