import { type CSSProperties, type ReactNode, useLayoutEffect, useState } from 'react'
import { IconButton } from '../../base/controls/Button.tsx'
import { Dialog } from '../../base/controls/Dialog.tsx'
import { useElementSize } from '../../base/controls/use-element-size.ts'
import { t } from '../../base/i18n/translate.ts'

/** A drawing keeps its shape even when it is small. Other text must stay readable. */
const minScales = { drawing: 0.4, code: 0.85, table: 0.75 } as const
/** Matches the lines of boxes, and the spaces that align columns. */
const drawingPattern = /[\u2500-\u259F]|\+--|--\+|^ *\||[^\s] {3,}[^\s/#-]/m

/** Shrinks or wraps a code block or a table that is wider than the column, and can enlarge it. */
export function WideBlock(props: { tag: 'pre' | 'table'; text: string; children: ReactNode }) {
  const { tag: Tag, text, children } = props
  const kind = Tag === 'table' ? 'table' : drawingPattern.test(text) ? 'drawing' : 'code'
  const { ref, widthPx } = useElementSize<HTMLDivElement>()
  const [natural, setNatural] = useState<{ key: string; widthPx: number } | null>(null)
  const [isEnlarged, setEnlarged] = useState(false)
  // After a change, the block is drawn once at its full size to measure it.
  const key = `${widthPx} ${text}`
  useLayoutEffect(
    () => setNatural({ key, widthPx: ref.current!.firstElementChild!.scrollWidth }),
    [key],
  )
  const isWide = natural?.key === key && widthPx > 0 && natural.widthPx > widthPx
  // The margin allows for the border and for glyphs that do not scale exactly.
  const style: CSSProperties = isWide
    ? { zoom: Math.max(minScales[kind], (0.98 * widthPx) / natural.widthPx) }
    : {}
  return (
    <div ref={ref} className="wide-block" data-fitted={isWide ? kind : undefined}>
      <Tag tabIndex={0} style={style}>
        {children}
      </Tag>
      {isWide && (
        <IconButton
          icon="search"
          size={13}
          label={t('notebook.enlarge')}
          onClick={() => setEnlarged(true)}
        />
      )}
      {isEnlarged && (
        <Dialog
          open
          onClose={() => setEnlarged(false)}
          title={t('notebook.label')}
          className="notebook enlarged-block"
        >
          <div className="prose">
            <Tag tabIndex={0}>{children}</Tag>
          </div>
        </Dialog>
      )}
    </div>
  )
}
