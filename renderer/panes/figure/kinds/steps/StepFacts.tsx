/** One card for each service, with what it has stored for the workflow. */
import type { StepFact } from '../../../../../app/sdk/orrery.d.ts'
import { type Frame, marginPx } from '../../frame.ts'
import { type Box, Cell, InstanceBox } from '../../parts/shapes.tsx'
import { Label, measureText, wrapText } from '../../parts/text.tsx'

const gapPx = 10

export function StepFacts(props: {
  facts: readonly StepFact[]
  frame: Frame
  top: number
  height: number
}) {
  const { facts, frame, top, height } = props
  const owners = [...new Set(facts.map(({ owner }) => owner))].slice(0, 4)
  const weights = owners.map((owner) =>
    facts.some((fact) => fact.owner === owner && fact.segments) ? 1.6 : 1,
  )
  const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0)
  const unit = (frame.width - 2 * marginPx - gapPx * (owners.length - 1)) / sum(weights)
  return owners.map((owner, i) => {
    const own = facts.filter((fact) => fact.owner === owner)
    const fact = own.findLast(({ event }) => frame.has(event)) ?? own[0]!
    const isFailure = fact.isFailure === true
    const box = {
      x: marginPx + sum(weights.slice(0, i)) * unit + i * gapPx,
      y: top,
      width: weights[i]! * unit,
      height,
    }
    const slot = { x: box.x + 10, y: top + 35, width: box.width - 20, height: 32 }
    return (
      <InstanceBox key={owner} {...box} frame={frame} name={owner} note={fact.note ?? ''}>
        <g data-event={fact.event}>
          {fact.segments ? (
            <Segments segments={fact.segments} isFailure={isFailure} slot={slot} />
          ) : (
            <Row row={fact.row} isFailure={isFailure} slot={slot} />
          )}
        </g>
        {wrapText(fact.text, slot.width, 2).map((line, n) => (
          <Label
            key={line}
            x={slot.x}
            y={top + 87 + 17 * n}
            ink={isFailure ? 'failure' : 'normal'}
            maxWidth={slot.width + 6}
          >
            {line}
          </Label>
        ))}
      </InstanceBox>
    )
  })
}

function Row({ row, isFailure, slot }: { row: StepFact['row']; isFailure: boolean; slot: Box }) {
  if (row === undefined)
    return <Cell {...slot} tone={isFailure ? 'failure' : 'context'} state="missing" />
  const keyWidth = Math.min(slot.width / 2, measureText(row.key, { isMono: true }))
  return (
    <>
      <Cell {...slot} tone={isFailure ? 'failure' : 'subject'} />
      <Label x={slot.x + 6} y={slot.y + 21} isMono maxWidth={keyWidth}>
        {row.key}
      </Label>
      <Label
        x={slot.x + slot.width - 6}
        y={slot.y + 21}
        anchor="end"
        isMono
        isBold
        ink={isFailure ? 'failure' : 'strong'}
        maxWidth={slot.width - keyWidth - 16}
      >
        {row.value}
      </Label>
    </>
  )
}

/** An amount that is divided into parts. A small part is widened until its label fits. */
function Segments({
  segments,
  isFailure,
  slot,
}: {
  segments: NonNullable<StepFact['segments']>
  isFailure: boolean
  slot: Box
}) {
  const minWidths = segments.map(({ label }) => measureText(label, { isBold: true }) + 8)
  const spare = slot.width - minWidths.reduce((sum, width) => sum + width, 0)
  const total = segments.reduce((sum, { amount }) => sum + Math.abs(amount), 0)
  let right = slot.x
  return segments.map(({ label, amount, isHeld }, i) => {
    const width =
      minWidths[i]! + spare * (total > 0 ? Math.abs(amount) / total : 1 / segments.length)
    const isHarm = amount < 0 || (isHeld && isFailure)
    right += width
    return (
      <g key={label}>
        <Cell
          {...slot}
          x={right - width}
          width={width}
          tone={isHarm ? 'failure' : isHeld ? 'subject' : 'cost'}
        />
        <Label
          x={right - width / 2}
          y={slot.y + 21}
          anchor="middle"
          isBold
          ink={isHarm ? 'failure' : 'strong'}
          maxWidth={width - 2}
        >
          {label}
        </Label>
      </g>
    )
  })
}
