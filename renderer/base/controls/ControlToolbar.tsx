import { Toolbar } from '@base-ui/react/toolbar'
import type { ReactNode } from 'react'

/** A toolbar that is a single tab stop. The arrow keys move between its controls. */
export function ControlToolbar(props: { label: string; className?: string; children: ReactNode }) {
  return (
    <Toolbar.Root className={props.className ?? 'bar'} aria-label={props.label}>
      {props.children}
    </Toolbar.Root>
  )
}
