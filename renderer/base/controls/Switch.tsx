import { Switch as Base } from '@base-ui/react/switch'
import type { ReactNode } from 'react'

/** An on/off switch with a label. */
export function ToggleSwitch(props: {
  checked: boolean
  onChange: (checked: boolean) => void
  children: ReactNode
}) {
  return (
    // biome-ignore lint/a11y/noLabelWithoutControl: the nested switch renders the labeled input
    <label className="switch-row">
      <Base.Root className="switch" checked={props.checked} onCheckedChange={props.onChange}>
        <Base.Thumb className="switch-thumb" />
      </Base.Root>
      {props.children}
    </label>
  )
}
