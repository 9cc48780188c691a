import type { CSSProperties } from 'react'
import { t } from '../i18n/translate.ts'

/** More cards than these make one unbroken bar. */
const mostApart = 30

/** How far one is among some cards: a dash each, bright for the one at `at`, counted from 0. */
export function Progress({ at, all }: { at: number; all: number }) {
  const words = t('study.of', { at: at + 1, all })
  const style = { '--at': at, '--all': all, '--gap': all > mostApart ? '0px' : '4px' }
  return (
    <div
      className="card-progress"
      role="progressbar"
      aria-labelledby="note-cards"
      aria-valuemin={0}
      aria-valuemax={all}
      aria-valuenow={at}
      aria-valuetext={words}
    >
      <span className="num">{words}</span>
      <i style={style as CSSProperties} />
    </div>
  )
}
