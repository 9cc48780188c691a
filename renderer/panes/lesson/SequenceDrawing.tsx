import type { CSSProperties } from 'react'
import { t } from '../../base/i18n/translate.ts'
import type { MessageSequence } from './diagram/parse-sequence.ts'
import './sequence-drawing.css'

/** Draws a sequence on a grid with two columns for each participant, so that labels can wrap. */
export function SequenceDrawing({
  participants,
  messages,
  source,
}: MessageSequence & { source: string }) {
  const descriptions = messages.map(
    ({ from, to, label }) =>
      `${t('note.diagramEdge', { from: participants[from]!, to: participants[to]! })}: ${label}`,
  )
  return (
    <div
      className="sequence-drawing"
      role="img"
      data-code={source}
      data-language="mermaid"
      aria-label={descriptions.join('. ')}
      style={{ '--count': participants.length } as CSSProperties}
    >
      {participants.map((name) => (
        <b key={name}>{name}</b>
      ))}
      {messages.map(({ from, to, label, dashed }, index) => {
        const margin = from === to ? 1 : 0
        const [start, end] = [2 * Math.min(from, to) + 2, 2 * Math.max(from, to) + 2]
        return (
          <div
            key={index}
            data-direction={Math.sign(to - from)}
            data-dashed={dashed}
            style={{ gridRow: index + 2, gridColumn: `${start - margin} / ${end + margin}` }}
          >
            <span>{label}</span>
          </div>
        )
      })}
    </div>
  )
}
