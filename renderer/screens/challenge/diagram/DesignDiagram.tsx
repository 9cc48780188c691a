import { type KeyboardEvent, useMemo } from 'react'
import type { SystemPart } from '../../../../app/challenge/edit-system.ts'
import { t } from '../../../base/i18n/translate.ts'
import { getServiceColorByName } from '../../../base/theme/colours.ts'
import { tones } from '../../../panes/figure/parts/colors.ts'
import { ArrowHead, StripePatterns } from '../../../panes/figure/parts/shapes.tsx'
import type { DesignGraph, DesignNode } from './design-graph.ts'
import { layOutDiagram, type PlacedLink } from './lay-out-diagram.ts'
import { formatMachineState } from './MachineRow.tsx'
import { type DiagramLoad, NodeBox, roundRate } from './NodeBox.tsx'
import './diagram.css'

/** A diagram that would have to be smaller than this scrolls instead. */
const minScale = 0.75

/** Draws a design and what a run measured. With `onSelect`, its parts are buttons. */
export function DesignDiagram(props: {
  graph: DesignGraph
  load: DiagramLoad | undefined
  /** The services in the order that determines their colors. */
  services: readonly string[]
  widthPx: number
  /** Without a height, the diagram leads downward and is as high as it needs to be. */
  heightPx?: number
  selected?: SystemPart | null
  onSelect?: ((part: SystemPart | null) => void) | undefined
}) {
  const { graph, load, services, widthPx, heightPx, selected, onSelect } = props
  const layout = useMemo(() => layOutDiagram(graph, widthPx, heightPx), [graph, widthPx, heightPx])
  const { width, height } = layout
  const scale = Math.max(minScale, Math.min(1, widthPx / width, (heightPx ?? height) / height))
  const getButtonProps = ({ part }: DesignNode) => {
    if (part === undefined || onSelect === undefined) return { role: 'img' }
    const isSelected = selected?.kind === part.kind && selected.name === part.name
    const toggle = () => onSelect(isSelected ? null : part)
    const onKeyDown = (event: KeyboardEvent) => {
      if (event.key !== 'Enter' && event.key !== ' ') return
      event.preventDefault()
      event.stopPropagation()
      toggle()
    }
    return { role: 'button', tabIndex: 0, 'aria-expanded': isSelected, onClick: toggle, onKeyDown }
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no element for a group of controls
    <svg
      className="design-diagram"
      role="group"
      aria-label={t('challenge.diagram')}
      viewBox={`0 0 ${width} ${height}`}
      width={Math.floor(width * scale)}
      height={Math.floor(height * scale)}
    >
      {/* Patterns are found by ID, and those of a diagram in a hidden tab would not be painted. */}
      {heightPx !== undefined && <StripePatterns />}
      {layout.links.map((placed) => (
        <Band key={`${placed.link.from} ${placed.link.to}`} {...placed} />
      ))}
      {layout.nodes.map((placed) => {
        const { node, ...box } = placed
        const rates = graph.links.flatMap(({ to, perSecond }) =>
          to === node.id ? (perSecond ?? []) : [],
        )
        const perSecond = rates.length === 0 ? null : rates.reduce((sum, rate) => sum + rate)
        return (
          <g key={node.id} className="diagram-node">
            {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: the drawing has no controls */}
            <g aria-hidden="true">
              <NodeBox
                {...{ placed, layout, load, perSecond }}
                color={getServiceColorByName(services, node.id)}
              />
            </g>
            <rect
              {...box}
              pointerEvents="all"
              aria-label={describeNode(node, graph, load)}
              {...getButtonProps(node)}
            />
          </g>
        )
      })}
    </svg>
  )
}

/** A band whose width is its share of the calls, or an arrow if no call was measured. */
function Band({ link, path, width, tip, isForward }: PlacedLink) {
  const { perSecond } = link
  const isMeasured = perSecond !== null
  return (
    <g>
      {isMeasured && <title>{t('challenge.perSecond', { rate: roundRate(perSecond) })}</title>}
      <path
        d={path}
        stroke={isMeasured ? 'var(--subject-mid)' : tones.context.line}
        strokeWidth={width}
        strokeOpacity={0.9}
        strokeLinecap="butt"
      />
      {!(isMeasured && isForward) && (
        <ArrowHead {...tip} tone={isMeasured ? 'subject' : 'context'} />
      )}
    </g>
  )
}

/** Says in words what the drawing shows about a node. */
function describeNode(node: DesignNode, graph: DesignGraph, load: DiagramLoad | undefined): string {
  const { id, kind, title, detail, price, rows } = node
  const kindName = kind === 'users' || kind === 'balancer' ? '' : t('challenge.kind', { kind })
  const machines = rows.map(({ machine, labels, zones }) => {
    const state = (machine !== null && load?.getState(machine)) || {}
    return [
      labels[0],
      zones.length > 0 && t('challenge.inZones', { count: zones.length, zones: zones.join(', ') }),
      formatMachineState(state),
      state.queue && t('challenge.waiting', { count: state.queue }),
      machine === load?.bottleneck && t('challenge.isBottleneck'),
    ]
  })
  const links = graph.links
    .filter(({ from }) => from === id)
    .map(({ to, perSecond }) => [
      t('challenge.connectsTo', { name: graph.nodes.find((other) => other.id === to)!.title }),
      perSecond !== null && t('challenge.perSecond', { rate: roundRate(perSecond) }),
    ])
  const summary = [
    `${kindName} ${title}`.trim(),
    detail !== kindName && detail,
    price > 0 && t('challenge.dollars', { amount: price }),
  ]
  return [summary, ...machines, ...links]
    .map((words) => words.filter(Boolean).join(', '))
    .join('; ')
}
