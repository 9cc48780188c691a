import type { OutageKind } from '../../../../app/trace/indexes/outages.ts'
import { t } from '../../../base/i18n/translate.ts'

/** Returns the word for a fault. Starting, draining, and having stopped are not faults. */
export function describeOutage(kind: OutageKind | null): string | undefined {
  if (kind === 'crash') return t('figure.down')
  if (kind === 'pause') return t('figure.paused')
  if (kind === 'slow') return t('figure.slow')
  return kind === 'partition' ? t('figure.cutOff') : undefined
}
