import { Tooltip } from '@base-ui/react/tooltip'
import type { ReactElement, ReactNode } from 'react'

/**
 * Opens descendant tooltips after 500 ms, or immediately when the pointer moves from one to the
 * next.
 */
export function TooltipProvider({ children }: { children: ReactNode }) {
  return <Tooltip.Provider delay={500}>{children}</Tooltip.Provider>
}

/**
 * Shows a label and shortcut for its child on hover and focus. The child needs its own accessible
 * name, because the tooltip only repeats it.
 */
export function WithTooltip(props: {
  label: ReactNode
  keys?: string | undefined
  children: ReactElement<Record<string, unknown>>
}) {
  return (
    <Tooltip.Root>
      <Tooltip.Trigger render={props.children} />
      <Tooltip.Portal>
        <Tooltip.Positioner sideOffset={6} side="top" className="above">
          <Tooltip.Popup className="tip" role="tooltip">
            {props.label}
            {props.keys && <kbd>{props.keys}</kbd>}
          </Tooltip.Popup>
        </Tooltip.Positioner>
      </Tooltip.Portal>
    </Tooltip.Root>
  )
}
