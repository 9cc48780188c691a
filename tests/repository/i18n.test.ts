/**
 * The window's texts lie in one catalogue, `renderer/i18n`: none is left in the programs, each is
 * given the values it asks for, and every language has it.
 */
import { IntlMessageFormat } from 'intl-messageformat'
import { expect, test } from 'vitest'
import {
  filesEnding,
  lineAt,
  type Node,
  parsed,
  sourceFiles,
  textOf,
} from '../support/source-files.ts'

const programs = sourceFiles.filter((file) => /^renderer\/.*(?<!\.test)\.tsx?$/.test(file))

/** What reads like a text and is none, or is the same in every language. */
const onPurpose: readonly (readonly [why: string, text: RegExp])[] = [
  ['names', /^Orrery$|^'JetBrains Mono'$/],
  ['units', /^(X )?([kM]B|[mµ]?s)$/],
  ['what a lesson says, and lessons are English', /^as many$|^the start$|^X to XX$/],
  ['code, for lab.ts or a database', /^(import|select) |^null$|^\w+(\(|: )X/],
  ['classes', /^(btn|[a-z]+-[a-z]+) /],
  ['selectors', /^[.[#(]|^input|^(button|a), |^figcaption b$/],
  ['drawings', /^translate\(|^<\?xml|italic$|^title description$/],
  ['keys, two of them', /^Escape Tab$/],
  ['what is compared, never shown', /^(variant|kept|drag|keys|fields|other) X$|^X [a-z]+s?$/],
  ['the same', /^(nothing read yet|the whole run|not judged|never executed)$/],
  ['the same', /^without the scenario’s faults$|^X, line X: $/],
  [
    'what the engine writes under a crash',
    /^(, with its disk|at X ms|right after event X|X its SDK call X)$/,
  ],
  ['a pattern', /^\^before /],
]
// ---- the catalogue -------------------------------------------------------------------------

/** `part.key` → text. */
function textsOf(file: string): ReadonlyMap<string, string> {
  const parts: Record<string, Record<string, string>> = JSON.parse(textOf(file))
  const texts = Object.entries(parts).map(([part, own]) =>
    Object.entries(own).map(([key, text]) => [`${part}.${key}`, text] as const),
  )
  return new Map(texts.flat())
}

const english = textsOf('renderer/i18n/en.json')
const others = filesEnding('.json').filter((file) => /^renderer\/words\/(?!en\.)/.test(file))

type Piece = ReturnType<IntlMessageFormat['getAst']>[number]

/** Names of the values and elements a text asks for, sorted. Throws on one that is malformed. */
function valuesOf(text: string): readonly string[] {
  const names = new Set<string>()
  const look = (pieces: readonly Piece[]) => {
    for (const piece of pieces) {
      if ('options' in piece) for (const { value } of Object.values(piece.options)) look(value)
      if ('children' in piece) look(piece.children)
      // Type 0 is the text between them.
      if ('value' in piece && piece.type !== 0) names.add(String(piece.value))
    }
  }
  look(new IntlMessageFormat(text, 'en').getAst())
  return [...names].sort()
}

test('words: what a text asks for is found, also within plurals and elements', () => {
  const text = '{n, plural, one {# event of <b>{name}</b>} other {# events}} at {at}'
  expect(valuesOf(text)).toEqual(['at', 'b', 'n', 'name'])
  expect(valuesOf('nothing')).toEqual([])
  expect(() => valuesOf('{open')).toThrow()
})

test.each(others)('words: %s says what English says, with the same values', (file) => {
  const own = textsOf(file)
  expect([...own.keys()].filter((key) => !english.has(key))).toEqual([])
  const asked = (texts: ReadonlyMap<string, string>) =>
    [...own.keys()].map((key) => `${key}: ${valuesOf(texts.get(key)!).join(' ')}`)
  expect(asked(own)).toEqual(asked(english))
})

test('words: what German lacks, and says in English', () => {
  const german = textsOf('renderer/i18n/de.json')
  expect([...english.keys()].filter((key) => !german.has(key))).toEqual([])
})

// ---- the programs --------------------------------------------------------------------------

/** Attributes, and properties of tables, that a reader sees or hears. */
const heard =
  /^(aria-(label|description|roledescription|valuetext)|title|label|placeholder|tip|alt|about|text)$/
const word = /\p{L}{2,}/u
const sentence = /\p{L}[,.:;]? \p{L}/u
/** Attributes that no reader sees. */
const unseen = /^(className|style|d|selector)$/

const nameOf = (node: unknown) => String((node as { name?: unknown } | null | undefined)?.name)

/** A text that is compared with, or that names a property. */
function isInner(node: Node, parent: Node): boolean {
  if (parent.type === 'BinaryExpression') return /^[!=]==$/.test(String(parent.operator))
  if (parent.type === 'NewExpression') return nameOf(parent.callee) === 'Error'
  return parent.type === 'SwitchCase' || (parent.type === 'Property' && parent.key === node)
}

/** Texts in a program that a reader would see, as `line: text`. */
function textsIn(file: string, text = textOf(file)): string[] {
  const found: string[] = []
  /** Expressions that are drawn as they come out: `{isOpen ? 'open' : t('…')}`. */
  const drawn = new Set<unknown>()
  const isDrawn = (node: Node) => node.type === 'JSXText' || drawn.has(node)
  const look = (node: Node, parent: Node) => {
    if (/^JSX(Element|Fragment)$/.test(parent.type)) drawn.add(node.expression)
    if (drawn.has(node))
      for (const one of [node.consequent, node.alternate, node.right]) drawn.add(one)
    if (/^(ImportDeclaration|ThrowStatement|TSLiteralType)$/.test(node.type)) return
    if (node.type === 'JSXAttribute' && unseen.test(nameOf(node.name))) return
    const words = wordsOf(node)
    if (words !== null && !isInner(node, parent)) {
      const isHeard = isDrawn(node) || heard.test(nameOf(parent.name ?? parent.key))
      const reads = (isHeard ? word : sentence).test(words)
      const isKept = onPurpose.some(([, kept]) => kept.test(words))
      if (reads && !isKept) found.push(`${lineAt(text, node.start)}: ${words.slice(0, 60)}`)
    }
    for (const child of childrenOf(node)) look(child, node)
  }
  const { program } = parsed(file, text)
  look(program, program)
  return found
}

/** What a node says by itself; values in it are an X. */
function wordsOf(node: Node): string | null {
  if (node.type === 'JSXText') return String(node.value).trim()
  if (node.type === 'Literal') return typeof node.value === 'string' ? node.value.trim() : null
  if (node.type !== 'TemplateLiteral') return null
  const pieces = (node.quasis as { value: { cooked: string } }[]).map(({ value }) => value.cooked)
  return word.test(pieces.join(' ')) ? pieces.join('X') : null
}

function childrenOf(node: Node): Node[] {
  const isNode = (value: unknown): value is Node => typeof (value as Node | null)?.type === 'string'
  return Object.values(node).flat().filter(isNode)
}

test('words: a text that is left in a program is found', () => {
  const program = [
    'const a = <p title="Why" className="dim cut">Because {b} says so</p>',
    "const c = { label: 'Run', id: 'run' }",
    "tell('It is over.', when === 'the end' ? `for $" + "{n} ms` : t('run.over'))",
    "throw new Error('nobody reads this')",
  ]
  expect(textsIn('a.tsx', program.join('\n'))).toEqual([
    '1: Why',
    '1: Because',
    '1: says so',
    '2: Run',
    '3: It is over.',
    '3: for X ms',
  ])
})

test('words: no text is left in the programs of the window', () => {
  const left = programs.flatMap((file) => textsIn(file).map((text) => `${file}:${text}`))
  expect(left).toEqual([])
})

/** `t('part.key', { … })` with a text that asks for other values, as `line: key`. */
function wrongValuesIn(file: string): string[] {
  const { program, text } = parsed(file)
  const wrong: string[] = []
  const look = (node: Node) => {
    for (const child of childrenOf(node)) look(child)
    if (node.type !== 'CallExpression') return
    const callee = node.callee as Node
    if (!/^t(\.rich)?$/.test(text.slice(callee.start, callee.end))) return
    const [key, values] = node.arguments as Node[]
    const asks = english.get(String(key?.value))
    // What is spread is the type check's matter.
    const own = ((values?.properties ?? []) as Node[]).map((one) => nameOf(one.key)).sort()
    if (asks === undefined || own.includes('undefined')) return
    if (String(own) === String(valuesOf(asks))) return
    wrong.push(`${file}:${lineAt(text, node.start)}: ${key?.value} asks for ${valuesOf(asks)}`)
  }
  look(program)
  return wrong
}

test('words: every text is given the values it asks for', () => {
  expect(programs.flatMap(wrongValuesIn)).toEqual([])
})
