/** Highlights a few lines of TypeScript without the editor, which loads after the lesson. */

export interface CodeToken {
  readonly kind: 'comment' | 'string' | 'number' | 'keyword' | 'type' | 'plain'
  readonly text: string
}

const keywords = [
  /as|async|await|break|case|catch|class|const|continue|default|do|else|export|extends|false/,
  /finally|for|from|function|if|import|in|instanceof|interface|let|new|null|of|return|switch/,
  /this|throw|true|try|type|typeof|undefined|void|while|yield/,
].map(({ source }) => source)

const patterns: readonly (readonly [CodeToken['kind'], string])[] = [
  ['comment', String.raw`\/\/.*|\/\*[^]*?(?:\*\/|$)`],
  ['string', String.raw`'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|\x60(?:\\.|[^\x60\\])*(?:\x60|$)`],
  ['number', String.raw`\b\d[\w.]*`],
  // A property can have the name of a keyword.
  ['keyword', String.raw`(?<![\w$]|[^.]\.)(?:${keywords.join('|')})(?![\w$:])`],
  ['type', String.raw`\b(?:[A-Z]\w*|(?:number|string|boolean|unknown)\b(?!:))`],
  ['plain', String.raw`[\w$]+|[^]`],
]
const tokenPattern = new RegExp(patterns.map(([, pattern]) => `(${pattern})`).join('|'), 'g')

/** Returns the tokens of each line. */
export function highlightCode(code: string): readonly (readonly CodeToken[])[] {
  const lines: CodeToken[][] = [[]]
  for (const [token, ...groups] of code.matchAll(tokenPattern)) {
    const [kind] = patterns[groups.findIndex((group) => group !== undefined)]!
    for (const [index, text] of token.split('\n').entries()) {
      if (index > 0) lines.push([])
      const line = lines.at(-1)!
      const before = line.at(-1)?.kind === kind ? line.pop()!.text : ''
      if (before + text !== '') line.push({ kind, text: before + text })
    }
  }
  return lines
}
