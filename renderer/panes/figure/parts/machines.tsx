/** Every machine in a drawing shows its current fault, and a click on it opens the fault menu. */
import type { ReactNode } from 'react'
import type { Frame } from '../frame.ts'
import { tones } from './colors.ts'
import type { Box } from './geometry.ts'
import { describeFault } from './outages.ts'
import { getStripes } from './shapes.tsx'
import { formatInstance, Label, LabelLines, measureText, Title } from './text.tsx'

/** Returns the properties that make a label stand for a machine that has no box. */
export const labelMachine = (frame: Frame, machine: string | undefined) => ({
  machine,
  fault: describeFault(frame, machine),
})

/** A label of a machine's data also leads to that machine, and names it during a fault. */
export function labelOwner(frame: Frame, machine: string | undefined) {
  const fault = describeFault(frame, machine)
  return { machine, fault: fault && `${formatInstance(machine!)} ${fault}` }
}

type OutlineProps = Box & { frame: Frame; name: string | undefined; radius?: number; fill?: string }

/** The outline is red during a fault, striped after a crash, and dashed if nothing is running. */
export function MachineOutline(props: OutlineProps) {
  const { frame, name, x, y, width, height, radius = 8, fill = tones.context.fill } = props
  const outage = name ? frame.getOutage(name) : null
  const isAbsent = outage === 'gone' || outage === 'starting'
  return (
    <rect
      data-machine={name}
      {...{ x, y, width, height }}
      rx={radius}
      fill={outage === 'crash' ? getStripes('failure') : isAbsent ? 'none' : fill}
      stroke={tones[describeFault(frame, name) ? 'failure' : 'context'].line}
      strokeWidth={1.25}
      strokeDasharray={isAbsent ? '4 3' : undefined}
    />
  )
}

interface InstanceProps extends Box {
  readonly frame: Frame
  readonly name: string
  readonly title?: string
  /** The text in the top right corner. A fault replaces it. */
  readonly note?: string
  /** The texts below the title. */
  readonly lines?: readonly (string | undefined)[]
  /** The baseline of the title, for a low box with two lines. */
  readonly titleY?: number
  readonly children?: ReactNode
}

export function InstanceBox(props: InstanceProps) {
  const { frame, name, x, y, width, height, title = formatInstance(name), lines = [] } = props
  const fault = describeFault(frame, name)
  const baseline = props.titleY ?? y + Math.min(23, height / 2 + 5)
  const titleWidth = Math.min(width - 37, measureText(title, { size: 14, isBold: true }))
  const note = fault ?? props.note
  const noteWidth = width - titleWidth - 46
  const color = frame.run.getColor(name)
  return (
    <>
      <MachineOutline {...props} />
      <rect x={x + 12} y={baseline - 10} width={10} height={10} rx={2.5} fill={color} />
      <Title x={x + 29} y={baseline} maxWidth={width - 37}>
        {title}
      </Title>
      {note && noteWidth >= 30 && (
        <Label
          x={x + width - 11}
          y={baseline}
          anchor="end"
          maxWidth={noteWidth}
          isBold={fault !== undefined}
          isFailure={fault !== undefined}
        >
          {note}
        </Label>
      )}
      <LabelLines x={x + 12} y={y + 44} maxWidth={width - 16} lines={lines} />
      {props.children}
    </>
  )
}
