/** Highlights a few lines of code without the editor, which loads after the lesson. */

export interface CodeToken {
  readonly kind: 'comment' | 'string' | 'number' | 'keyword' | 'type' | 'plain'
  readonly text: string
}

const keywords = [
  /as|async|await|break|case|catch|class|const|continue|default|do|else|export|extends|false/,
  /finally|for|from|function|if|import|in|instanceof|interface|let|new|null|of|return|switch/,
  /this|throw|true|try|type|typeof|undefined|using|void|while|yield/,
].map(({ source }) => source)

type Grammar = readonly (readonly [kind: CodeToken['kind'], pattern: string])[]

const typeScript: Grammar = [
  ['comment', String.raw`\/\/.*|\/\*[^]*?(?:\*\/|$)`],
  ['string', String.raw`'(?:\\.|[^'\\\n])*'|"(?:\\.|[^"\\\n])*"|\x60(?:\\.|[^\x60\\])*(?:\x60|$)`],
  ['number', String.raw`\b\d[\w.]*`],
  // A property can have the name of a keyword.
  ['keyword', String.raw`(?<![\w$]|[^.]\.)(?:${keywords.join('|')})(?![\w$:])`],
  ['type', String.raw`\b(?:[A-Z]\w*|(?:number|string|boolean|unknown)\b(?!:))`],
  ['plain', String.raw`[\w$]+|[^]`],
]

const sqlKeywords = [
  /add|alter|and|as|asc|begin|between|by|case|commit|conflict|create|delete|desc|distinct|do|drop/,
  /else|end|exists|for|from|group|having|in|index|insert|into|is|join|left|limit|materialized|not/,
  /nothing|null|offset|on|or|order|primary|returning|rollback|select|set|table|then|union|unique/,
  /update|using|values|view|when|where|with/,
]
  .map(({ source }) => source)
  .join('|')

const pythonKeywords =
  'and|as|class|def|elif|else|except|finally|for|from|if|import|in|is|not|or|raise|return|try|while|with'
const goKeywords =
  'case|const|defer|else|for|func|go|if|import|package|range|return|select|struct|switch|type|var'

/** Other languages have the same strings and numbers as TypeScript. */
const createGrammar = (comment: string, keyword: string): Grammar => [
  ['comment', comment],
  ['keyword', keyword],
  ...typeScript.filter(([kind]) => ['string', 'number', 'plain'].includes(kind)),
]
const protoKeywords =
  'syntax|package|service|rpc|returns|stream|message|enum|reserved|optional|repeated'
const hashComment = String.raw`(?<!\S)#.*`

const grammars: ReadonlyMap<string, Grammar> = new Map([
  ...['ts', 'tsx', 'typescript', 'js', 'javascript', 'json'].map(
    (name) => [name, typeScript] as const,
  ),
  ['sql', createGrammar('--.*', String.raw`\b(?:${sqlKeywords}|${sqlKeywords.toUpperCase()})\b`)],
  ['graphql', createGrammar(hashComment, String.raw`\b\w+(?=\(| \{)`)],
  ['python', createGrammar(`${hashComment}|"""[^]*?"""`, String.raw`\b(?:${pythonKeywords})\b`)],
  ['go', createGrammar(String.raw`\/\/.*`, String.raw`\b(?:${goKeywords})\b`)],
  ['java', typeScript],
  ['proto', createGrammar(String.raw`\/\/.*`, String.raw`\b(?:${protoKeywords})\b`)],
  ['yaml', createGrammar(hashComment, String.raw`\b\w+(?=:\s)`)],
  ['sh', createGrammar(hashComment, String.raw`(?<!\S)--?[a-z][\w-]*`)],
])

export const canHighlight = (language: string): boolean => grammars.has(language)

/** Returns the tokens of each line. */
export function highlightCode(code: string, language = 'ts'): readonly (readonly CodeToken[])[] {
  const patterns = grammars.get(language) ?? typeScript
  const tokenPattern = new RegExp(patterns.map(([, pattern]) => `(${pattern})`).join('|'), 'g')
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
