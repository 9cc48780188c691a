/**
 * Checks that all UI strings are in `renderer/base/i18n`, that each call supplies the right
 * placeholders, and that the translations are complete.
 */
import { IntlMessageFormat } from 'intl-messageformat'
import { expect, test } from 'vitest'
import {
  getLineAtPosition,
  listRepositoryFiles,
  parseRepositoryFile,
  readRepositoryFile,
  repositorySourceFiles,
  type SourceSyntaxNode,
} from '../support/source-files.ts'

const programs = repositorySourceFiles.filter((file) =>
  /^renderer\/.*(?<!\.test)\.tsx?$/.test(file),
)

/** Strings that look like UI text but are not, or that are the same in every language. */
const allowedLiterals: readonly (readonly [why: string, text: RegExp])[] = [
  ['names', /^Orrery$|^'JetBrains Mono'$/],
  ['units', /^(X )?([kM]B|[mµ]?s)$/],
  ['what a lesson says, and lessons are English', /^as many$|^the start$|^X to XX$/],
  ['a stored document, and its key', /^\{ id: X, |^id X$/],
  ['code, for lab.ts or a database', /^(import|select) |^null$|^\w+(\(|: )X/],
  ['classes', /^(btn|[a-z]+-[a-z]+) /],
  ['selectors', /^[.[#(]|^input|^(button|a|p), |:is\(|^figcaption b$/],
  ['drawings', /^(translate|rotate)\(|^<\?xml|italic$|^title description$/],
  ['keys, two of them', /^Escape Tab$/],
  ['keys that scroll', /^Space Home End$/],
  ['what is compared, never shown', /^(variant|kept|drag|keys|fields|other) X$|^X [a-z]+s?$/],
  ['the same', /^(nothing read yet|the whole run|not judged|never executed)$/],
  ['the same', /^without the scenario’s faults$|^X, line X: $/],
  [
    'what the engine writes under a crash',
    /^(, with its disk|at X ms|right after event X|X SDK call X)$/,
  ],
  ['a pattern', /^\^before /],
]
// ---- message files -------------------------------------------------------------------------

const messageFiles = listRepositoryFiles('.json').filter((file) =>
  /^(renderer\/(base\/i18n|panes\/figure\/kinds)|app\/judge\/order-messages)\//.test(file),
)

/** Reads the message files with a name into a map from `part.key` to the message. */
function readMessages(name: string): ReadonlyMap<string, string> {
  const files = messageFiles.filter((file) => file.endsWith(`/${name}`))
  const flatten = (node: object, prefix: string): [string, string][] =>
    Object.entries(node).flatMap(([key, value]) =>
      typeof value === 'string' ? [[prefix + key, value]] : flatten(value, `${prefix}${key}.`),
    )
  return new Map(files.flatMap((file) => flatten(JSON.parse(readRepositoryFile(file)), '')))
}

const english = readMessages('en.json')
const translations = messageFiles.flatMap(
  (file) => /^renderer\/base\/i18n\/(?!en\.)([^/]+)$/.exec(file)?.[1] ?? [],
)

type Piece = ReturnType<IntlMessageFormat['getAst']>[number]

/**
 * Returns the sorted names of a message's placeholders and tags. Throws if the message is
 * malformed.
 */
function listPlaceholders(text: string): readonly string[] {
  const names = new Set<string>()
  const visit = (pieces: readonly Piece[]) => {
    for (const piece of pieces) {
      if ('options' in piece) for (const { value } of Object.values(piece.options)) visit(value)
      if ('children' in piece) visit(piece.children)
      // Type 0 is literal text.
      if ('value' in piece && piece.type !== 0) names.add(String(piece.value))
    }
  }
  visit(new IntlMessageFormat(text, 'en').getAst())
  return [...names].sort()
}

test('finds placeholders inside plurals and tags', () => {
  const text = '{n, plural, one {# event of <b>{name}</b>} other {# events}} at {at}'
  expect(listPlaceholders(text)).toEqual(['at', 'b', 'n', 'name'])
  expect(listPlaceholders('nothing')).toEqual([])
  expect(() => listPlaceholders('{open')).toThrow()
})

test.each(translations)('%s has the same keys and placeholders as English', (file) => {
  const own = readMessages(file)
  expect([...own.keys()].filter((key) => !english.has(key))).toEqual([])
  const describePlaceholders = (texts: ReadonlyMap<string, string>) =>
    [...own.keys()].map((key) => `${key}: ${listPlaceholders(texts.get(key)!).join(' ')}`)
  expect(describePlaceholders(own)).toEqual(describePlaceholders(english))
})

test('the German translation is complete', () => {
  const german = readMessages('de.json')
  expect([...english.keys()].filter((key) => !german.has(key))).toEqual([])
})

// ---- source files --------------------------------------------------------------------------

/** Attributes and object properties whose values are displayed or read aloud. */
const visibleAttribute =
  /^(aria-(label|description|roledescription|valuetext)|title|label|placeholder|tip|alt|about|text)$/
const word = /\p{L}{2,}/u
const sentence = /\p{L}[,.:;]? \p{L}/u
/** Attributes whose values are never displayed. */
const hiddenAttribute = /^(className|data-chords|style|d|selector)$/

const nameOf = (node: unknown) => String((node as { name?: unknown } | null | undefined)?.name)

/**
 * Returns whether a string is only compared, names a property, or is the message of an internal
 * error.
 */
function isInternal(node: SourceSyntaxNode, parent: SourceSyntaxNode): boolean {
  if (parent.type === 'BinaryExpression') return /^[!=]==$/.test(String(parent.operator))
  if (parent.type === 'NewExpression') return nameOf(parent.callee) === 'Error'
  return parent.type === 'SwitchCase' || (parent.type === 'Property' && parent.key === node)
}

/** Returns the user-visible string literals in a source file as `line: text`. */
function findHardCodedStrings(file: string, text = readRepositoryFile(file)): string[] {
  const found: string[] = []
  /** Expressions whose results are rendered directly, such as `{isOpen ? 'open' : t('…')}`. */
  const drawn = new Set<unknown>()
  const isDrawn = (node: SourceSyntaxNode) => node.type === 'JSXText' || drawn.has(node)
  const visit = (node: SourceSyntaxNode, parent: SourceSyntaxNode) => {
    if (/^JSX(Element|Fragment)$/.test(parent.type)) drawn.add(node.expression)
    if (drawn.has(node))
      for (const item of [node.consequent, node.alternate, node.right]) drawn.add(item)
    if (/^(ImportDeclaration|ThrowStatement|TSLiteralType)$/.test(node.type)) return
    if (node.type === 'JSXAttribute' && hiddenAttribute.test(nameOf(node.name))) return
    const words = getLiteralText(node)
    if (words !== null && !isInternal(node, parent)) {
      const isVisible = isDrawn(node) || visibleAttribute.test(nameOf(parent.name ?? parent.key))
      const reads = (isVisible ? word : sentence).test(words)
      const isAllowed = allowedLiterals.some(([, pattern]) => pattern.test(words))
      if (reads && !isAllowed)
        found.push(`${getLineAtPosition(text, node.start)}: ${words.slice(0, 60)}`)
    }
    for (const child of childrenOf(node)) visit(child, node)
  }
  const { program } = parseRepositoryFile(file, text)
  visit(program, program)
  return found
}

/** Returns the literal text of a node, with each interpolated value replaced by X. */
function getLiteralText(node: SourceSyntaxNode): string | null {
  if (node.type === 'JSXText') return String(node.value).trim()
  if (node.type === 'Literal') return typeof node.value === 'string' ? node.value.trim() : null
  if (node.type !== 'TemplateLiteral') return null
  const pieces = (node.quasis as { value: { cooked: string } }[]).map(({ value }) => value.cooked)
  return word.test(pieces.join(' ')) ? pieces.join('X') : null
}

function childrenOf(node: SourceSyntaxNode): SourceSyntaxNode[] {
  const isNode = (value: unknown): value is SourceSyntaxNode =>
    typeof (value as SourceSyntaxNode | null)?.type === 'string'
  return Object.values(node).flat().filter(isNode)
}

test('detects hard-coded UI strings', () => {
  const program = [
    'const a = <p title="Why" className="dim cut">Because {b} says so</p>',
    "const c = { label: 'Run', id: 'run' }",
    "tell('It is over.', when === 'the end' ? `for $" + "{n} ms` : t('run.over'))",
    "throw new Error('nobody reads this')",
  ]
  expect(findHardCodedStrings('a.tsx', program.join('\n'))).toEqual([
    '1: Why',
    '1: Because',
    '1: says so',
    '2: Run',
    '3: It is over.',
    '3: for X ms',
  ])
})

test('the renderer contains no hard-coded UI strings', () => {
  const left = programs.flatMap((file) =>
    findHardCodedStrings(file).map((text) => `${file}:${text}`),
  )
  expect(left).toEqual([])
})

/** Lists the `t('part.key', { … })` calls whose values do not match the message's placeholders. */
function findPlaceholderMismatches(file: string): string[] {
  const { program, text } = parseRepositoryFile(file)
  const wrong: string[] = []
  const visit = (node: SourceSyntaxNode) => {
    for (const child of childrenOf(node)) visit(child)
    if (node.type !== 'CallExpression') return
    const callee = node.callee as SourceSyntaxNode
    if (!/^t(\.rich)?$/.test(text.slice(callee.start, callee.end))) return
    const [key, values] = node.arguments as SourceSyntaxNode[]
    const message = english.get(String(key?.value))
    // Only an object literal without spread properties can be checked here.
    if (values !== undefined && values.type !== 'ObjectExpression') return
    const own = ((values?.properties ?? []) as SourceSyntaxNode[])
      .map((item) => nameOf(item.key))
      .sort()
    if (message === undefined || own.includes('undefined')) return
    if (String(own) === String(listPlaceholders(message))) return
    wrong.push(
      `${file}:${getLineAtPosition(text, node.start)}: ${key?.value} asks for ${listPlaceholders(message)}`,
    )
  }
  visit(program)
  return wrong
}

test('every message receives the values for its placeholders', () => {
  expect(programs.flatMap(findPlaceholderMismatches)).toEqual([])
})

/** A computed key counts as used if each of its variable parts occurs in the code as a string. */
function findUnusedKeys(keys: readonly string[], code: string): string[] {
  const strings = new Set(code.match(/(?<=['"])[\w.-]+(?=['"])/g))
  const templates = [...new Set(code.match(/(?<=`)\w+\.[\w.-]*\$\{[^`\n}]+\}[\w.${}]*(?=`)/g))].map(
    (text) => new RegExp(`^${text.replaceAll('.', '\\.').replace(/\$\{.*?\}/g, '(.+)')}$`),
  )
  const isComputed = (key: string): boolean =>
    templates.some((template) =>
      template
        .exec(key)
        ?.slice(1)
        .every((part) => strings.has(part)),
    )
  return keys.filter((key) => !strings.has(key) && !isComputed(key))
}

test('detects unused messages', () => {
  const code = `t('run.stop'); const view = 'log'; t(\`views.\${view}\`)`
  const keys = ['run.stop', 'run.start', 'views.log', 'views.map']
  expect(findUnusedKeys(keys, code)).toEqual(['run.start', 'views.map'])
})

test('every message is used', () => {
  const code = repositorySourceFiles
    .filter((file) => /^(app|main|renderer)\//.test(file) && !file.includes('.test.'))
    .map((file) => readRepositoryFile(file).replace(/^ *(\/\/|\/?\*).*/gm, ''))
  expect(findUnusedKeys([...english.keys()], code.join('\n'))).toEqual([])
})
