import { type RefObject, useEffect, useState } from 'react'
import { createPortal } from 'react-dom'
import { listStepValues } from '../../../app/analysis/stepping/describe-step.ts'
import type { RecordedSteps } from '../../../app/analysis/stepping/recorded-steps.ts'
import { listKnownChildren } from '../../../app/analysis/stepping/step-variables.ts'
import { t } from '../../base/i18n/translate.ts'
import { askForOrigin } from '../../workspace/stepping/origin-store.ts'
import { useVariables } from './use-variables.ts'

interface PointedName {
  /** A variable and its properties up to the pointer, such as `order.id`. */
  readonly path: string
  readonly line: number
  readonly x: number
  readonly y: number
}

const maxChildren = 12
const maxWidthPx = 480

function findPointedName({ target, clientX, clientY }: MouseEvent): PointedName | null {
  const token = target as HTMLElement
  const code = token.closest('code')
  const caret = document.caretPositionFromPoint(clientX, clientY)
  if (!code || !caret || !token.contains(caret.offsetNode) || token.dataset.token === 'comment')
    return null
  const range = document.createRange()
  range.setStart(code, 0)
  range.setEnd(caret.offsetNode, caret.offset)
  const before = range.toString()
  if (token.dataset.token === 'string' && !/\$\{[^}]*$/.test(before)) return null
  const start = /(?<![\w$#.?])[\w$#.?]*$/.exec(before)![0].replace(/^\.{3}|\?/g, '')
  const path = start + /^[\w$#]*/.exec(code.textContent.slice(before.length))![0]
  return { path, line: Number(code.dataset.line), x: clientX, y: clientY }
}

/** Returns the name before the clicked value in a line's values, such as `a = 1, b = 2`. */
function findClickedLabel(
  { target, clientX, clientY }: MouseEvent,
  labels: readonly string[],
): string | undefined {
  const text = (target as HTMLElement).textContent
  const offset = document.caretPositionFromPoint(clientX, clientY)?.offset ?? 0
  const starts = labels.map((label) => text.indexOf(`${label} = `))
  const start = Math.max(...starts.filter((at) => at >= 0 && at <= offset))
  return labels[starts.indexOf(start)]
}

/** Shows the value of the variable under the pointer. A click asks for its origin. */
export function ValueTip(props: {
  area: RefObject<HTMLElement | null>
  steps: RecordedSteps
  step: number
  /** The steps whose values appear beside each line. */
  values: ReadonlyMap<number, readonly number[]>
}) {
  const { area, steps, step, values } = props
  const { nodes } = useVariables()
  const [pointed, setPointed] = useState<PointedName | null>(null)
  useEffect(() => {
    const listening = new AbortController()
    const { signal } = listening
    setPointed(null)
    area.current?.addEventListener('pointermove', (event) => setPointed(findPointedName(event)), {
      signal,
    })
    for (const type of ['pointerleave', 'scroll'])
      area.current?.addEventListener(type, () => setPointed(null), { signal })
    return () => listening.abort()
  }, [area, step])
  useEffect(() => {
    const element = area.current
    const onClick = (event: MouseEvent): void => {
      const target = event.target as HTMLElement
      const line = Number(target.closest('.trace-line')?.querySelector('code')?.dataset.line)
      const executed = values.get(line)?.at(-1)
      // A drag selects text.
      if (!getSelection()?.isCollapsed) return
      if (target.matches('samp') && executed !== undefined) {
        const named = steps
          .site(executed)
          .operands.filter(({ role, path }) => path && role !== 'input')
        const label =
          findClickedLabel(
            event,
            named.map((operand) => operand.label),
          ) ?? named[0]?.label
        const path = named.find((operand) => operand.label === label)?.path ?? []
        void askForOrigin(label ?? target.textContent, { step: executed, path })
      }
      const name = findPointedName(event)
      const found = name && findValue(name)
      if (found) void askForOrigin(name.path, { step: found.step, path: name.path.split('.') })
    }
    element?.addEventListener('click', onClick)
    return () => element?.removeEventListener('click', onClick)
  })

  function findValue({ path, line }: PointedName) {
    const site = steps.site(step)
    const { functions } = steps.flow.files.find(({ file }) => file === site.file)!
    const owner = functions.findLast(
      (inner) => !inner.isArrayCallback && inner.line <= line && line <= inner.endLine,
    )
    // In an unrelated function, the same name is another variable.
    const isInScope = owner !== undefined && owner.line <= site.line && site.line <= owner.endLine
    const [name, ...properties] = path.split('.')
    let node = isInScope ? nodes?.find(({ label }) => label === name) : undefined
    for (const property of properties)
      node = node && listKnownChildren(node).find(({ label }) => label === property)
    const recorded = values.get(line)?.flatMap((other) => listStepValues(steps, other))
    const text = node?.text ?? recorded?.findLast(({ label }) => label === path)?.text
    return text === undefined
      ? undefined
      : { text, node, step: node ? step : values.get(line)!.at(-1)! }
  }

  const found = pointed?.path ? findValue(pointed) : undefined
  if (!pointed || !found) return null
  const [{ path, x, y }, { text, node }] = [pointed, found]
  const children =
    node && !/^[[{][^…]*$/.test(text) ? listKnownChildren(node).slice(0, maxChildren) : []
  const rows = [`${path} = ${text}`, ...children.map((child) => `  ${child.label}: ${child.text}`)]
  if (children.length > 0 && children.length < node!.size) rows.push('  …')
  const place = y > innerHeight / 2 ? { bottom: innerHeight - y + 14 } : { top: y + 16 }
  return createPortal(
    <pre
      role="tooltip"
      className="trace-tip"
      style={{ ...place, left: Math.min(x, innerWidth - maxWidthPx / 2), maxWidth: maxWidthPx }}
    >
      {rows.join('\n')}
      <small className="dim">{`\n${t('trace.origin.hint')}`}</small>
    </pre>,
    document.body,
  )
}
