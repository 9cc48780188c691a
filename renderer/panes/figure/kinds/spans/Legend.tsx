import type { Point } from '../../parts/shapes.tsx'
import { Label } from '../../parts/text.tsx'

/** Names the colors of bars, one below the other. */
export function Legend({ x, y, items }: Point & { items: { color: string; text: string }[] }) {
  return items.map(({ color, text }, index) => (
    <g key={text}>
      <rect x={x} y={y + 21 * index - 8} width={16} height={7} rx={2} fill={color} />
      <Label x={x + 23} y={y + 21 * index}>
        {text}
      </Label>
    </g>
  ))
}
