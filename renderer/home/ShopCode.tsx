import { useEffect, useMemo, useRef } from 'react'
import { useRun } from '../current-run/use-run.ts'
import { executingAt } from '../editor/executing.ts'
import { t } from '../i18n/translate.ts'
import { shopCode } from './shop-code.ts'

const file = 'order.ts'
const lines = shopCode[file]!.trimEnd().split('\n')
/** What is done with an order; above it are types and tables. */
const first = lines.findIndex((line) => line.startsWith('handle('))
const shown = lines.slice(first)
const linePx = 20
const padPx = 10

/** What the shop's order service does with an order, and where it is in it. */
export function ShopCode() {
  const readings = useRun((run) => run.readings)
  const row = useRun((run) => run.cursorRow)
  const at = useMemo(() => executingAt(readings, ['order'], file, row), [readings, row])
  const isHere = at !== null && at.line > first
  const colour = at?.failed ? 'fail' : ''
  const top = at === null ? 0 : (at.line - first - 1) * linePx + padPx
  return (
    <section className="shop-code" aria-label={t('front.codeOfTheOrder')}>
      <header>
        <i className="swatch" />
        <b>{file}</b>
        <span className="dim cut">{t('front.whatTheOrderService')}</span>
      </header>
      <div className="shop-lines">
        {isHere && (
          <p className={`shop-line ${colour}`} style={{ top }} aria-hidden="true">
            <span className="cut">{at.failed && at.text}</span>
          </p>
        )}
        <pre className="num" aria-hidden="true">
          {shown.map((_, i) => first + i + 1).join('\n')}
        </pre>
        <Coloured text={shown.join('\n')} />
      </div>
    </section>
  )
}

/**
 * Code in its colours as soon as the editor is there: half of the window's program, and needed for
 * the next thing a reader does.
 */
function Coloured({ text }: { text: string }) {
  const element = useRef<HTMLPreElement>(null)
  useEffect(() => {
    const pre = element.current!
    pre.textContent = text
    let isWanted = true
    void import('../editor/monaco.ts').then(({ monaco }) => {
      if (isWanted) void monaco.editor.colorizeElement(pre, { theme: 'orrery' })
    })
    return () => {
      isWanted = false
    }
  }, [text])
  return <pre ref={element} data-lang="typescript" />
}
