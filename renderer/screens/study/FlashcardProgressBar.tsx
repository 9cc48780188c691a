import type { CSSProperties } from 'react'
import { t } from '../../base/i18n/translate.ts'

/** With more cards than this, the bar has no gaps. */
const maxSegments = 30

/** Shows one segment for each card and highlights the one at the 0-based index `at`. */
export function FlashcardProgressBar({ at, all }: { at: number; all: number }) {
  const label = t('study.cardPosition', { at: at + 1, all })
  const style = { '--at': at, '--all': all, '--gap': all > maxSegments ? '0px' : '4px' }
  return (
    <div
      className="card-progress"
      role="progressbar"
      aria-labelledby="note-cards"
      aria-valuemin={0}
      aria-valuemax={all}
      aria-valuenow={at}
      aria-valuetext={label}
    >
      <span className="num">{label}</span>
      <i style={style as CSSProperties} />
    </div>
  )
}
