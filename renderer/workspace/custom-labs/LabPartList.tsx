import { useId, useRef, useState } from 'react'
import { Button, IconButton } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'

/** An action that needs a name. `validate` returns the reason that a name is rejected, or null. */
export interface NameAction {
  validate(name: string): string | null
  submit(name: string): void
}

/** A service, module, scenario, variant, or file. It offers only the actions that it defines. */
export interface LabPart {
  readonly id: string
  readonly name: string
  readonly open?: () => void
  readonly rename?: NameAction
  readonly remove?: () => void
}

/** A group of parts with an optional field for adding one. */
export function LabPartList(props: {
  title: string
  parts: readonly LabPart[]
  add?: NameAction & { label: string }
  children?: React.ReactNode
}) {
  const { title, parts, add } = props
  const [renamed, setRenamed] = useState<string | null>(null)
  const section = useRef<HTMLElement>(null)
  // The focused control disappears when a part is renamed or deleted.
  const keepFocus = () => section.current?.focus()
  const endRenaming = () => {
    keepFocus()
    setRenamed(null)
  }
  return (
    <section ref={section} aria-label={title} tabIndex={-1}>
      <h3>{title}</h3>
      <ul>
        {parts.map(({ id, name, open, rename, remove }) => (
          <li key={id}>
            {renamed === id && rename ? (
              <NameForm
                label={t('own.newNameFor', { name })}
                initialValue={name}
                button={t('own.rename')}
                action={rename}
                onClose={endRenaming}
              />
            ) : (
              <>
                {open ? (
                  <button type="button" className="part-name cut" title={name} onClick={open}>
                    {name}
                  </button>
                ) : (
                  <span className="part-name cut">{name}</span>
                )}
                {rename && (
                  <IconButton
                    icon="pencil"
                    size={14}
                    label={t('own.renamePart', { name })}
                    onClick={() => setRenamed(id)}
                  />
                )}
                {remove && (
                  <IconButton
                    icon="trash"
                    size={14}
                    label={t('own.deletePart', { name })}
                    onClick={() => {
                      keepFocus()
                      remove()
                    }}
                  />
                )}
              </>
            )}
          </li>
        ))}
      </ul>
      {add && <NameForm label={add.label} initialValue="" button={t('own.add')} action={add} />}
      {props.children}
    </section>
  )
}

/** A text field with a submit button. With `onClose`, it takes the focus and Escape cancels it. */
function NameForm(props: {
  label: string
  initialValue: string
  button: string
  action: NameAction
  onClose?: () => void
}) {
  const { label, initialValue, action, onClose } = props
  const [text, setText] = useState(initialValue)
  const problemId = useId()
  const name = text.trim()
  const isChanged = name !== '' && name !== initialValue
  const problem = isChanged ? action.validate(name) : null
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault()
        if (!isChanged || problem !== null) return
        onClose?.()
        setText(initialValue)
        action.submit(name)
      }}
    >
      <input
        className="field"
        aria-label={label}
        placeholder={label}
        aria-invalid={problem !== null}
        aria-describedby={problemId}
        // biome-ignore lint/a11y/noAutofocus: the field replaces the button that had the focus
        autoFocus={onClose !== undefined}
        spellCheck={false}
        maxLength={120}
        value={text}
        onFocus={({ target }) => target.select()}
        onChange={({ target }) => setText(target.value)}
        onKeyDown={(event) => {
          if (event.key !== 'Escape' || !onClose) return
          event.stopPropagation()
          onClose()
        }}
      />
      <Button type="submit" disabled={!isChanged || problem !== null}>
        {props.button}
      </Button>
      {onClose && <IconButton icon="cross" size={12} label={t('own.cancel')} onClick={onClose} />}
      <p id={problemId} className="invalid" aria-live="polite">
        {problem}
      </p>
    </form>
  )
}
