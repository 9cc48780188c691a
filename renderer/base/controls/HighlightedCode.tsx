import type { ReactNode } from 'react'
import { highlightCode } from './highlight-code.ts'

/** Highlights code, by default TypeScript, inside an element that has its own layout. */
export function HighlightedCode({
  text,
  language,
}: {
  text: string
  language?: string
}): ReactNode {
  return highlightCode(text, language).map((tokens, line) => (
    <span key={line}>
      {line > 0 && '\n'}
      {tokens.map((token, index) => (
        <span key={index} data-token={token.kind}>
          {token.text}
        </span>
      ))}
    </span>
  ))
}
