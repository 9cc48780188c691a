import { Popover as Base } from '@base-ui/react/popover'
import { type ReactElement, type ReactNode, useMemo, useRef } from 'react'
import { t } from '../i18n/translate.ts'
import { Icon } from './Icon.tsx'

/** A small panel that opens next to its trigger. Esc closes it and restores focus. */
export function Popover(props: {
  trigger: ReactElement<Record<string, unknown>>
  /** The heading, which is also the accessible name. */
  title: string
  open?: boolean
  onOpenChange?: (open: boolean) => void
  children: ReactNode
}) {
  const state =
    props.open === undefined ? {} : { open: props.open, onOpenChange: props.onOpenChange }
  return (
    <Base.Root {...state}>
      <Base.Trigger render={props.trigger} />
      <Base.Portal>
        <Base.Positioner
          sideOffset={6}
          side="top"
          align="start"
          collisionPadding={8}
          className="above"
        >
          <Base.Popup className="popover">
            <div className="popover-head">
              <Base.Title>{props.title}</Base.Title>
            </div>
            {props.children}
          </Base.Popup>
        </Base.Positioner>
      </Base.Portal>
    </Base.Root>
  )
}

/** A panel without a trigger that opens beside `at`, in viewport pixels. Null closes it. */
export function PointPopover(props: {
  at: { x: number; y: number } | null
  title: string
  className: string
  onClose: () => void
  children: ReactNode
}) {
  const { at, onClose } = props
  const pane = useRef<HTMLDivElement>(null)
  const anchor = useMemo(() => ({ getBoundingClientRect: () => DOMRect.fromRect(at ?? {}) }), [at])
  return (
    <Base.Root open={at !== null} onOpenChange={(open) => open || onClose()}>
      <Base.Portal>
        <Base.Positioner
          anchor={anchor}
          side="left"
          sideOffset={24}
          collisionPadding={8}
          className="above"
        >
          <Base.Popup className={`popover ${props.className}`} ref={pane} initialFocus={pane}>
            <div className="popover-head">
              <Base.Title>{props.title}</Base.Title>
              <span className="grow" />
              <Base.Close className="icon-btn" aria-label={t('controls.close')}>
                <Icon name="cross" size={14} />
              </Base.Close>
            </div>
            {props.children}
          </Base.Popup>
        </Base.Positioner>
      </Base.Portal>
    </Base.Root>
  )
}
