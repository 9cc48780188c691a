import type { ReactNode } from 'react'
import type { OriginSubject } from '../../../../app/model/protocol/value-origins.ts'
import { t } from '../../../base/i18n/translate.ts'
import { askForOrigin } from '../../../workspace/stepping/origin-store.ts'
import './origin.css'

/** Makes a displayed value ask for its origin. */
export function OriginButton(props: {
  label: string
  subject: OriginSubject
  children: ReactNode
}) {
  return (
    <button
      type="button"
      className="origin-button"
      title={t('trace.origin.title')}
      onClick={() => void askForOrigin(props.label, props.subject)}
    >
      {props.children}
    </button>
  )
}
