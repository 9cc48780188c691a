import { Dialog as Base } from '@base-ui/react/dialog'
import { type ReactNode, useRef } from 'react'
import { t } from '../i18n/translate.ts'
import { Icon } from './Icon.tsx'

/**
 * A modal dialog that traps focus and closes on Esc. The element marked `data-first-focus` receives
 * the initial focus.
 */
export function Dialog(props: {
  open: boolean
  onClose: () => void
  title: string
  /**
   * Hides the heading, for content that begins with its own control. Screen readers still announce
   * the title.
   */
  hidesHeading?: boolean
  /** An additional class that sets the width and position. */
  className?: string
  children: ReactNode
}) {
  const popup = useRef<HTMLDivElement>(null)
  return (
    <Base.Root open={props.open} onOpenChange={(open) => !open && props.onClose()}>
      <Base.Portal>
        <Base.Backdrop className="backdrop" />
        <Base.Popup
          ref={popup}
          className={`dialog ${props.className ?? ''}`}
          initialFocus={() =>
            popup.current?.querySelector<HTMLElement>('[data-first-focus]') ?? true
          }
        >
          {props.hidesHeading ? (
            <Base.Title className="hidden-text">{props.title}</Base.Title>
          ) : (
            <div className="dialog-head">
              <Base.Title>{props.title}</Base.Title>
              <span className="grow" />
              <Base.Close className="icon-btn" aria-label={t('controls.close')}>
                <Icon name="cross" size={14} />
              </Base.Close>
            </div>
          )}
          {props.children}
        </Base.Popup>
      </Base.Portal>
    </Base.Root>
  )
}
