import { tones } from '../../parts/colors.ts'
import type { Box } from '../../parts/geometry.ts'

const round = (value: number): number => Math.round(value * 10) / 10

export const getBoxPath = ({ x, y, width, height }: Box): string =>
  `M${round(x)} ${round(y)}h${round(width)}v${round(height)}h${-round(width)}z`

function getLinesPath({ x, y, width, height }: Box): string {
  if (width < 9) return ''
  const getLine = (n: number) =>
    `M${round(x + width * 0.25)} ${round(y + (height * n) / 5)}h${round(width / 2)}`
  return [1, 2, 3, 4].map(getLine).join('')
}

/** Draws any number of pages as two paths. A page that was accessed is gold. */
export function PageShapes({ boxes, isAccessed }: { boxes: readonly Box[]; isAccessed?: boolean }) {
  const { fill, line } = tones[isAccessed ? 'cost' : 'context']
  return (
    <>
      <path
        d={boxes.map(getBoxPath).join('')}
        fill={fill}
        stroke={line}
        strokeOpacity={isAccessed ? 1 : 0.45}
      />
      <path d={boxes.map(getLinesPath).join('')} stroke={line} opacity={isAccessed ? 0.55 : 0.25} />
    </>
  )
}
