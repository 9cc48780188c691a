import { Tabs as Base } from '@base-ui/react/tabs'
import type { ReactNode } from 'react'

/** A tab. `id` is its value. */
export interface TabItem {
  id: string
  label: ReactNode
  /** Appears after the label. */
  badge?: ReactNode
  /** Keeps the panel mounted while it is hidden. */
  keep?: boolean
  /** Unlike `onChange`, this is also called for the selected tab. */
  onClick?: () => void
}

/**
 * A tab bar with the selected panel below it. The arrow keys move between tabs. `tools`
 * appears at the end of the bar.
 */
export function Tabs(props: {
  label: string
  items: readonly TabItem[]
  value: string
  onChange: (id: string) => void
  tools?: ReactNode
  children: (id: string) => ReactNode
}) {
  return (
    <Base.Root
      className="col"
      value={props.value}
      onValueChange={(value) => props.onChange(String(value))}
    >
      <div className="tabbar">
        <Base.List className="tabs" aria-label={props.label}>
          {props.items.map((item) => (
            <Base.Tab key={item.id} value={item.id} className="tab" onClick={item.onClick}>
              {item.label}
              {item.badge}
            </Base.Tab>
          ))}
        </Base.List>
        <span className="grow" />
        {props.tools}
      </div>
      {props.items.map((item) => (
        <Base.Panel key={item.id} value={item.id} className="rest" keepMounted={!!item.keep}>
          {props.children(item.id)}
        </Base.Panel>
      ))}
    </Base.Root>
  )
}
