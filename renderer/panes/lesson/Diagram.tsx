import { useId, useMemo } from 'react'
import { t } from '../../base/i18n/translate.ts'
import {
  diagramEdgeLineHeightPx,
  diagramNodeLineHeightPx,
  layOutDiagram,
  narrowLessonColumnWidthPx,
  type PositionedDiagramNode,
} from './diagram/layout.ts'
import { parseMermaidDiagram } from './diagram/parse.ts'
import { parseMessageSequence } from './diagram/parse-sequence.ts'
import { SequenceDrawing } from './SequenceDrawing.tsx'

/** At a smaller scale, the 11.5 px labels would be hard to read. */
const minScale = 0.96

/** Renders a Mermaid flowchart, state diagram, or sequence. Unsupported source is shown as code. */
export function MermaidDiagram(props: { source: string; widthPx?: number }) {
  const { source, widthPx = narrowLessonColumnWidthPx } = props
  const graph = useMemo(() => {
    const parsed = parseMermaidDiagram(source)
    return parsed && parsed.nodes.length > 0 ? layOutDiagram(parsed, widthPx) : null
  }, [source, widthPx])
  const id = useId()
  // A wide diagram scrolls, so it must be focusable.
  const isWide = graph !== null && graph.width > widthPx
  if (!graph) {
    const sequence = parseMessageSequence(source)
    if (sequence) return <SequenceDrawing {...sequence} source={source} />
    return (
      <pre>
        <code>{source}</code>
      </pre>
    )
  }
  const descriptions = graph.edges.map(({ from, to, label }) => {
    const name = (node: string) =>
      graph.nodes.find((candidate) => candidate.id === node)?.label ||
      t(node === from ? 'note.diagramStart' : 'note.diagramEnd')
    const edge = t('note.diagramEdge', { from: name(from), to: name(to) })
    return label ? `${edge}: ${label}` : edge
  })
  return (
    <figure
      className={`figure drawing${isWide ? ' wide' : ''}`}
      tabIndex={isWide ? 0 : undefined}
      data-code={source}
      data-language="mermaid"
    >
      <svg
        viewBox={`0 0 ${graph.width} ${graph.height}`}
        style={{
          maxWidth: `calc(${graph.width}px * var(--diagram-scale, 1))`,
          minWidth: graph.width * minScale,
        }}
        role="img"
        aria-label={descriptions.join('. ')}
      >
        <defs>
          <marker
            id={id}
            viewBox="0 0 8 8"
            refX="7"
            refY="4"
            markerWidth="8"
            markerHeight="8"
            orient="auto"
          >
            <path d="M0 .8 7.2 4 0 7.2z" fill="var(--ink2)" />
          </marker>
        </defs>
        {graph.groups.map(({ x, y, width, height }, index) => (
          <rect key={index} className="group" x={x} y={y} width={width} height={height} rx="5" />
        ))}
        {graph.edges.map(({ path, dashed, plain }, index) => (
          <path
            key={index}
            className="edge"
            d={path}
            {...(dashed ? { strokeDasharray: '4 3' } : {})}
            {...(plain ? {} : { markerEnd: `url(#${id})` })}
          />
        ))}
        {/* Labels are drawn after all edges so that no edge covers them. */}
        {graph.groups.map(({ label, x, y }, index) => (
          <text key={index} className="group-label" x={x + 8} y={y + 14}>
            {label}
          </text>
        ))}
        {graph.edges.map(({ lines, labelX, labelY }, index) => (
          <Label key={index} kind="edge" lines={lines} x={labelX} y={labelY} />
        ))}
        {graph.nodes.map((node) => (
          <Node key={node.id} node={node} />
        ))}
      </svg>
    </figure>
  )
}

interface LabelProps {
  readonly kind: 'node' | 'edge'
  readonly lines: readonly string[]
  readonly x: number
  readonly y: number
}

/** Renders lines of text that are centered on a point. */
function Label({ kind, lines, x, y }: LabelProps) {
  const linePx = kind === 'node' ? diagramNodeLineHeightPx : diagramEdgeLineHeightPx
  const firstBaseline = y + 4.5 - ((lines.length - 1) * linePx) / 2
  return lines.map((line, index) => (
    <text
      key={index}
      className={`${kind}-label`}
      x={x}
      y={firstBaseline + index * linePx}
      textAnchor="middle"
    >
      {line}
    </text>
  ))
}

function Node({ node }: { node: PositionedDiagramNode }) {
  const { x, y, width, height, lines } = node
  return (
    <g>
      <NodeShape node={node} />
      <Label kind="node" lines={lines} x={x} y={y} />
      {node.shape === 'store' && (
        <path
          className="node-line"
          d={`M${x - width / 2} ${y - height / 2 + 5}a${width / 2} 5 0 0 0 ${width} 0`}
        />
      )}
    </g>
  )
}

function NodeShape({ node: { x, y, width, height, shape } }: { node: PositionedDiagramNode }) {
  const [left, top, right, bottom] = [x - width / 2, y - height / 2, x + width / 2, y + height / 2]
  if (shape === 'point') return <circle cx={x} cy={y} r="5" fill="var(--ink2)" />
  if (shape === 'choice') {
    return <path className="node" d={`M${x} ${top}L${right} ${y} ${x} ${bottom} ${left} ${y}Z`} />
  }
  if (shape === 'store') {
    const arc = `a${width / 2} 5 0 0 1 ${width} 0`
    return (
      <path
        className="node"
        d={`M${left} ${top + 5}${arc}V${bottom - 5}a${width / 2} 5 0 0 1 ${-width} 0Z`}
      />
    )
  }
  const radius = shape === 'round' ? height / 2 : 3
  return <rect className="node" x={left} y={top} width={width} height={height} rx={radius} />
}
