/** Validates `settings.json`, and passes it to the simulated client exactly as it was written. */

export interface SettingRule {
  /** Completes the sentence "The setting must be …". */
  readonly description: string
  isValid(value: unknown): boolean
  /** The names that its text can have in braces. Without this list, braces are ordinary text. */
  readonly placeholders?: readonly string[]
}

export const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

const isText = (value: unknown): value is string => typeof value === 'string'

const isHeader = ([name, value]: [string, unknown]): boolean =>
  /^[\w!#$%&'*+.^`|~-]+$/.test(name) && typeof value !== 'object' && /^[ -~]*$/.test(String(value))

/** Lists the placeholders that the setting `values` defines. */
export const listValueNames = (values: unknown): string[] =>
  Array.isArray(values) && isObject(values[0]) ? Object.keys(values[0]) : []

function isValueList(values: unknown): boolean {
  const names = listValueNames(values)
  const isComplete = (item: unknown): boolean =>
    isObject(item) &&
    Object.keys(item).length === names.length &&
    names.every((name) => item[name] === null || !/object|undefined/.test(typeof item[name]))
  const hasValidNames = names.every((name) => /^\w+$/.test(name) && name !== 'id')
  return Array.isArray(values) && hasValidNames && values.every(isComplete)
}

export const rules = {
  route: {
    description: 'a method and a path, such as "POST /orders"',
    isValid: (it) => isText(it) && /^(POST|PUT|PATCH|DELETE) \/\S*$/.test(it),
  },
  id: {
    description: 'text with {uuid} or {number}',
    isValid: (it) => isText(it) && /\{(uuid|number)\}/.test(it),
    placeholders: ['uuid', 'number'],
  },
  json: { description: 'JSON', isValid: (it) => it !== undefined },
  headers: {
    description: 'an object whose values are numbers or ASCII text',
    isValid: (it) => isObject(it) && Object.entries(it).every(isHeader),
  },
  values: {
    description:
      'a list of objects that have the same fields, other than id, and no nested lists or objects',
    isValid: isValueList,
  },
  text: { description: 'text', isValid: isText },
  query: { description: 'a SQL query', isValid: isText },
  invariants: {
    description: 'an object with a SQL query for each statement that must be true',
    isValid: (it) =>
      isObject(it) && Object.entries(it).every(([name, query]) => name !== '' && isText(query)),
  },
} satisfies Record<string, SettingRule>

export const allowNull = (rule: SettingRule): SettingRule => ({
  ...rule,
  description: `${rule.description} or null`,
  isValid: (value) => value === null || rule.isValid(value),
})

/** Returns the JSON of each setting. `JSON.parse` would round numbers and sort keys. */
function readAsWritten(text: string): Record<string, string> {
  const tokens = text.match(/"(?:[^"\\]|\\.)*"|[{}[\]:,]|[^\s"{}[\]:,]+/g)!
  const members: string[][] = [[]]
  let depth = 0
  for (const token of tokens.slice(1, -1)) {
    if (token === '{' || token === '[') depth++
    if (token === '}' || token === ']') depth--
    if (token === ',' && depth === 0) members.push([])
    else members.at(-1)!.push(token)
  }
  return Object.fromEntries(members.map(([key, , ...value]) => [JSON.parse(key!), value.join('')]))
}

function checkPlaceholders(name: string, json: string, allowed: readonly string[]): void {
  for (const [text] of json.matchAll(/\{?\{ *\w[\w.-]* *\}\}?/g)) {
    if (allowed.some((it) => text.startsWith(`{${it}}`))) continue
    const choices = allowed.map((it) => `{${it}}`).join(', ')
    const escaped = text.replaceAll('{', '\\u007b')
    throw new Error(
      `"${name}" in settings.json has the unknown placeholder ${text}. It can contain ${choices}. To send the braces as text, write ${escaped} instead.`,
    )
  }
}

/** Returns an environment variable with the JSON of each setting. Throws if one is invalid. */
export function readSettings(
  text: string,
  rulesByName: Readonly<Record<string, SettingRule>>,
): Record<string, string> {
  const settings = JSON.parse(text.trim())
  for (const name of Object.keys({ ...settings, ...rulesByName })) {
    if (!Object.hasOwn(rulesByName, name))
      throw new Error(`settings.json has the unknown setting "${name}".`)
    const { description, isValid } = rulesByName[name]!
    if (!isValid(settings?.[name]))
      throw new Error(`"${name}" in settings.json must be ${description}.`)
  }
  const written = readAsWritten(text)
  for (const [name, { placeholders }] of Object.entries(rulesByName))
    if (placeholders !== undefined) checkPlaceholders(name, written[name]!, placeholders)
  return written
}

/** A program cannot store an ID that it does not receive. */
export function requireId(written: Readonly<Record<string, string>>, names: string[]): void {
  if (names.some((name) => written[name]!.includes('{id}'))) return
  const list = names.map((name) => `"${name}"`).join(', ')
  throw new Error(`One of ${list} in settings.json must contain {id}.`)
}
