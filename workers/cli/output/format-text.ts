/** Wraps the prose of a report to the width of the terminal. */
import { wrapText } from './table.ts'
import type { Terminal } from './terminal.ts'

/** Wraps each line of a text separately, and indents its continuation to the end of `prefix`. */
export function formatText(terminal: Terminal, prefix: string, text: string): string[] {
  const indent = ' '.repeat(prefix.length)
  const lines = text.split('\n').flatMap((line) => {
    const bullet = line.startsWith('- ') ? '  ' : ''
    const [first = '', ...rest] = wrapText(line, terminal.width - prefix.length - bullet.length)
    return [first, ...rest.map((next) => bullet + next)]
  })
  return lines.map((line, index) => ((index === 0 ? prefix : indent) + line).trimEnd())
}

export const formatSection = (
  terminal: Terminal,
  heading: string,
  lines: readonly string[],
): string[] => (lines.length === 0 ? [] : ['', `  ${terminal.style('bold', heading)}`, ...lines])
