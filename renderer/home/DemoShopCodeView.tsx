import { useEffect, useMemo, useRef } from 'react'
import { useRun } from '../current-run/use-run.ts'
import { findExecutionPosition } from '../editor/execution-position.ts'
import { t } from '../i18n/translate.ts'
import { demoShopFiles } from './demo-shop-code.ts'

const file = 'order.ts'
const lines = demoShopFiles[file]!.trimEnd().split('\n')
/** The line on which the handler starts. The types and tables above it are not shown. */
const first = lines.findIndex((line) => line.startsWith('handle('))
const shown = lines.slice(first)
const linePx = 20
const padPx = 10

/** Shows the order handler of the demo shop and its executing line. */
export function DemoShopCodeView() {
  const indexes = useRun((run) => run.indexes)
  const row = useRun((run) => run.cursorRow)
  const position = useMemo(
    () => findExecutionPosition(indexes, ['order'], file, row),
    [indexes, row],
  )
  const isInHandler = position !== null && position.line > first
  const colour = position?.failed ? 'fail' : ''
  const top = position === null ? 0 : (position.line - first - 1) * linePx + padPx
  return (
    <section className="shop-code" aria-label={t('front.demoCodeLabel')}>
      <header>
        <i className="swatch" />
        <b>{file}</b>
        <span className="dim cut">{t('front.demoCodeCaption')}</span>
      </header>
      <div className="shop-lines">
        {isInHandler && (
          <p className={`shop-line ${colour}`} style={{ top }} aria-hidden="true">
            <span className="cut">{position.failed && position.text}</span>
          </p>
        )}
        <pre className="num" aria-hidden="true">
          {shown.map((_, i) => first + i + 1).join('\n')}
        </pre>
        <HighlightedCode text={shown.join('\n')} />
      </div>
    </section>
  )
}

/**
 * Shows plain code and highlights it once Monaco has loaded. Monaco is large, but the user needs it
 * next anyway.
 */
function HighlightedCode({ text }: { text: string }) {
  const element = useRef<HTMLPreElement>(null)
  useEffect(() => {
    const pre = element.current!
    pre.textContent = text
    let isMounted = true
    void import('../editor/monaco.ts').then(({ monaco }) => {
      if (isMounted) void monaco.editor.colorizeElement(pre, { theme: 'orrery' })
    })
    return () => {
      isMounted = false
    }
  }, [text])
  return <pre ref={element} data-lang="typescript" />
}
