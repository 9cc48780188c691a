import { type KeyboardEvent, useEffect, useRef } from 'react'
import type { SystemDeclaration } from '../../../app/challenge/challenge-types.ts'
import { planRemoval, type SystemPart } from '../../../app/challenge/edit-system.ts'
import { IconButton } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { HighlightedCode } from '../../panes/lesson/CodeBlock.tsx'
import { changeSystem, openServiceFile } from './design-edits.ts'
import { describeOffer, getClientExample } from './part-descriptions.ts'
import { fieldsByKind } from './part-fields.tsx'

/** Edits the selected part. Each change is written to `system.ts`. */
export function PartForm(props: {
  part: SystemPart
  system: SystemDeclaration
  onClose: () => void
}) {
  const { part, system, onClose } = props
  const { kind, name } = part
  const form = useRef<HTMLElement>(null)
  useEffect(() => form.current?.focus(), [])
  const isEntry = kind === 'service' && system.entry === name
  const sized = kind === 'service' ? system.services : kind === 'cache' ? system.caches : undefined
  const { capacity } = describeOffer(kind, sized?.[name]?.size)
  const Fields = fieldsByKind[kind]
  const remove = () => {
    onClose()
    changeSystem(...planRemoval(system, part))
    if (kind === 'service') showNotice(t('challenge.serviceRemoved', { name }))
  }
  const closeOnEscape = (event: KeyboardEvent) => {
    // The events of an open list also bubble to the form, and Esc then closes only that list.
    if (event.key !== 'Escape' || !event.currentTarget.contains(event.target as Node)) return
    event.preventDefault()
    event.stopPropagation()
    onClose()
  }
  return (
    <section
      ref={form}
      className="part-form scroll"
      aria-label={t('challenge.settingsOf', { name })}
      tabIndex={-1}
      onKeyDown={closeOnEscape}
    >
      <div className="row part-form-head">
        <b>{name}</b>
        <span className="cut grow dim" title={capacity}>
          {capacity}
        </span>
        {kind === 'service' && (
          <IconButton
            icon="pencil"
            label={t('challenge.openCode', { name })}
            onClick={() => openServiceFile(name)}
          />
        )}
        <IconButton
          icon="trash"
          label={isEntry ? t('challenge.cannotRemoveEntry') : t('challenge.remove', { name })}
          disabled={isEntry}
          onClick={remove}
        />
        <IconButton icon="cross" size={14} label={t('controls.close')} onClick={onClose} />
      </div>
      <div className="part-fields">
        <Fields name={name} system={system} />
        {!isEntry && (
          <pre className="part-example">
            <code>
              <HighlightedCode text={getClientExample(part, system)} />
            </code>
          </pre>
        )}
      </div>
    </section>
  )
}
