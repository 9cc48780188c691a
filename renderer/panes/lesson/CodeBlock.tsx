import { useMemo } from 'react'
import type { CodeToken } from '../../base/controls/highlight-code.ts'
import { useElementSize } from '../../base/controls/use-element-size.ts'
import type { CodeRow } from './break-code-line.ts'
import { fitCode } from './fit-code.ts'
import './code-block.css'

/** These match the font size and the padding in the style sheet. */
const [characterPx, paddingPx, numberedPaddingPx] = [7.2, 18, 40]

interface CodeBlockProps {
  readonly text: string
  readonly language?: string
  readonly lineNumbers?: readonly number[] | undefined
  readonly markedLines?: readonly number[] | undefined
}

/** Highlights code and fits it to the available width. Copying it yields the original code. */
export function CodeBlock({ text, language, lineNumbers, markedLines }: CodeBlockProps) {
  const { ref, widthPx } = useElementSize<HTMLPreElement>()
  const roomPx = widthPx - (lineNumbers === undefined ? paddingPx : numberedPaddingPx)
  const columns = roomPx > 0 ? Math.floor(roomPx / characterPx) : Number.POSITIVE_INFINITY
  const lines = useMemo(() => fitCode(text, columns, language), [text, columns, language])
  return (
    <pre
      ref={ref}
      className="code-block"
      data-numbered={lineNumbers !== undefined}
      data-code={text}
      data-language={language}
    >
      {lines.map(({ index, tokens, rows }, position) => {
        const line = index === null ? undefined : lineNumbers?.[index]
        const isMarked = line !== undefined && markedLines?.includes(line)
        return (
          <code key={position} data-line={line} className={isMarked ? 'marked' : undefined}>
            {rows.map((row) => (
              <Row key={row.start} tokens={tokens} row={row} />
            ))}
          </code>
        )
      })}
    </pre>
  )
}

function Row({ tokens, row }: { tokens: readonly CodeToken[]; row: CodeRow }) {
  let offset = 0
  return (
    <span className="code-row" style={{ paddingLeft: `${row.indent}ch` }}>
      {tokens.map(({ kind, text }, index) => {
        const part = text.substring(row.start - offset, row.end - offset)
        offset += text.length
        return (
          part && (
            <span key={index} data-token={kind}>
              {part}
            </span>
          )
        )
      })}
    </span>
  )
}
