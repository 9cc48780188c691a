/** A router with the entries of its table. */
import type { SplitData, SplitRouter } from '../../../../../app/sdk/orrery.d.ts'
import type { DrawingProps } from '../../frame.ts'
import { tones } from '../../parts/colors.ts'
import { type Box, Cell, InstanceBox } from '../../parts/shapes.tsx'
import { Label, wrapText } from '../../parts/text.tsx'
import { findLatest, getLifeLeft, getTone, listRoutes } from './split-state.ts'

export function SplitRouterBox(props: DrawingProps<SplitData> & { router: SplitRouter; box: Box }) {
  const { data, frame, router, box } = props
  const lines = router.detail === undefined ? [] : wrapText(router.detail, box.width - 20, 3)
  const top = 34 + 18 * lines.length
  const entries = listRoutes(data, frame, router.name)
    .filter(({ label }) => label !== undefined)
    .slice(0, Math.max(0, Math.floor((box.height - top - 4) / 30)))
  const targets = findLatest(data.targets, frame, ({ name }) => name)
  return (
    <InstanceBox {...box} frame={frame} name={router.name}>
      {lines.map((line, i) => (
        <Label key={line} x={box.x + 12} y={box.y + 44 + 18 * i} maxWidth={box.width - 16}>
          {line}
        </Label>
      ))}
      {entries.map((route, i) => {
        const {
          key,
          label = '',
          targets: [first = ''],
        } = route
        const cell = { x: box.x + 10, y: box.y + top + 30 * i, width: box.width - 20, height: 26 }
        const left = getLifeLeft(route, frame)
        const tone = getTone(data, targets.get(first)?.group)
        return (
          <g key={key}>
            <Cell
              event={route.event}
              {...cell}
              tone={tone}
              state={left === 0 ? 'stale' : 'normal'}
            />
            <rect
              {...cell}
              y={cell.y + 23}
              width={cell.width * (left ?? 0)}
              height={3}
              fill={tones.cost.line}
            />
            <Label x={cell.x + 8} y={cell.y + 17} isMono ink="strong" maxWidth={cell.width - 12}>
              {label}
            </Label>
          </g>
        )
      })}
    </InstanceBox>
  )
}
