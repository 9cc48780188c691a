import { type KeyboardEvent, useEffect, useId, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { type FieldRules, parseField } from '../../../app/content/guide/parse-field.ts'
import { t } from '../i18n/translate.ts'
import { showNotice } from '../store/rpc-client-and-notices.ts'
import './number-field.css'

interface NumberFieldProps extends FieldRules {
  label: string
  /** Undefined leaves the field blank. */
  value: number | undefined
  step?: number
  /** The width in characters. The default is 8, and `auto` leaves it to the class. */
  width?: number | 'auto'
  className?: string
  format?: (value: number) => string
  onChange: (value: number) => void
  /** Makes the value blank again, if it was blank before the user typed invalid text. */
  onClear?: () => void
  onFinish?: () => void
}

/** Unfinished text is often invalid, so its explanation waits for a pause. */
const pauseMs = 900
const messageWidthPx = 280

function findProblem(text: string, props: NumberFieldProps): string | null {
  const parsed = parseField(text, props)
  if (parsed.ok) return null
  const { format = String, min, max, unit = '' } = props
  const values = { text: parsed.text, unit, min: format(min), max: format(max) }
  return t(`estimateProblems.${parsed.problem}`, values)
}

/**
 * Valid text applies immediately. While the text is invalid, the earlier value applies,
 * so a valid prefix such as the `5` of `5 min` never remains. The arrow keys step the value.
 */
export function NumberField(props: NumberFieldProps) {
  const { label, value, min, max, step = 1, format = String } = props
  const input = useRef<HTMLInputElement>(null)
  const messageId = useId()
  const [draft, setDraft] = useState<{ text: string; earlier: number | undefined } | null>(null)
  const [anchor, setAnchor] = useState<DOMRect | null>(null)
  const problem = draft && findProblem(draft.text, props)
  useEffect(() => {
    if (draft === null) return
    const timer = setTimeout(() => setAnchor(input.current!.getBoundingClientRect()), pauseMs)
    return () => clearTimeout(timer)
  }, [draft])
  const type = (text: string) => {
    const earlier = draft ? draft.earlier : value
    const parsed = parseField(text, props)
    const next = parsed.ok ? parsed.value : earlier
    setDraft({ text, earlier })
    setAnchor(null)
    if (next === value) return
    if (next === undefined) props.onClear?.()
    else props.onChange(next)
  }
  const finish = () => {
    if (problem && draft.text.trim() !== '')
      showNotice(t('estimateProblems.unchanged', { label, problem }))
    setDraft(null)
    props.onFinish?.()
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const sign = { ArrowUp: 1, ArrowDown: -1 }[event.key]
    if (sign) {
      event.preventDefault()
      const next = Number(((value ?? 0) + sign * step * (event.shiftKey ? 10 : 1)).toFixed(9))
      setDraft(null)
      props.onChange(Math.max(min, Math.min(max, next)))
    } else if (event.key === 'Enter' && problem) {
      event.preventDefault()
      setAnchor(event.currentTarget.getBoundingClientRect())
    } else if (event.key === 'Enter') finish()
  }
  const isExplained = problem !== null && anchor !== null
  return (
    <>
      <input
        ref={input}
        className={props.className ?? 'field num'}
        style={props.width === 'auto' ? {} : { width: `calc(${props.width ?? 8}ch + 12px)` }}
        aria-label={label}
        aria-invalid={isExplained}
        aria-describedby={isExplained ? messageId : undefined}
        autoComplete="off"
        spellCheck={false}
        required
        placeholder="?"
        value={draft?.text ?? (value === undefined ? '' : format(value))}
        onFocus={({ target }) => target.select()}
        onChange={({ target }) => type(target.value)}
        onKeyDown={onKeyDown}
        onBlur={finish}
      />
      {isExplained &&
        createPortal(
          <p
            id={messageId}
            role="alert"
            className="number-problem"
            style={{
              maxWidth: messageWidthPx,
              left: Math.min(anchor.left, innerWidth - messageWidthPx),
              ...(anchor.top < innerHeight / 2
                ? { top: anchor.bottom }
                : { bottom: innerHeight - anchor.top }),
            }}
          >
            {problem}
          </p>,
          document.body,
        )}
    </>
  )
}
