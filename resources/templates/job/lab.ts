import { constant, lab, scenario } from 'orrery'
import settings from './settings.json'
import settingsText from './settings.json?raw'

const isHeader = ([name, value]: [string, unknown]): boolean =>
  /^[\w!#$%&'*+.^`|~-]+$/.test(name) && typeof value !== 'object' && /^[ -~]*$/.test(String(value))

const requirements: Record<string, [description: string, isValid: (value: unknown) => boolean]> = {
  route: [
    'a method and a path, such as "POST /run"',
    (it) => /^(POST|PUT) \/\S*$/.test(String(it)),
  ],
  id: [
    'text with {uuid} or {number}',
    (it) => typeof it === 'string' && /\{(uuid|number)\}/.test(it),
  ],
  payload: ['JSON', (it) => it !== undefined],
  headers: [
    'an object whose values are numbers or ASCII text',
    (it) => it?.constructor === Object && Object.entries(it).every(isHeader),
  ],
  effectsQuery: ['a SQL query', (it) => typeof it === 'string'],
  effectsPerRun: ['a positive whole number', (it) => Number.isInteger(it) && Number(it) > 0],
}
for (const name of Object.keys({ ...settings, ...requirements })) {
  const [description, isValid] = requirements[name] ?? []
  if (isValid === undefined) throw new Error(`settings.json has the unknown setting "${name}".`)
  if (!isValid(Reflect.get(settings, name)))
    throw new Error(`"${name}" in settings.json must be ${description}.`)
}

const placeholders: Record<string, string[]> = {
  id: ['uuid', 'number'],
  route: ['id'],
  payload: ['id'],
  headers: ['id'],
}

/** Returns the JSON of a setting without spaces. `JSON.parse` would round numbers and sort keys. */
function readAsWritten(name: string): string {
  const tokens = settingsText.match(/"(?:[^"\\]|\\.)*"|[{}[\]:,]|[^\s"{}[\]:,]+/g)!
  const members: string[][] = [[]]
  let depth = 0
  for (const token of tokens.slice(1, -1)) {
    if (token === '{' || token === '[') depth++
    if (token === '}' || token === ']') depth--
    if (token === ',' && depth === 0) members.push([])
    else members.at(-1)!.push(token)
  }
  const [, , ...value] = members.findLast(([key]) => JSON.parse(key!) === name)!
  return value.join('')
}

for (const [name, allowed] of Object.entries(placeholders)) {
  for (const [text] of readAsWritten(name).matchAll(/\{?\{ *\w[\w.-]* *\}\}?/g)) {
    if (allowed.some((it) => text.startsWith(`{${it}}`))) continue
    const choices = allowed.map((it) => `{${it}}`).join(', ')
    const escaped = text.replaceAll('{', '\\u007b')
    throw new Error(
      `"${name}" in settings.json has the unknown placeholder ${text}. It can contain ${choices}. To send the braces as text, write ${escaped} instead.`,
    )
  }
}
if (!['route', 'payload', 'headers'].some((name) => readAsWritten(name).includes('{id}')))
  throw new Error('The route, the payload, or a header in settings.json must contain {id}.')

/** Each variable is JSON, in which the scheduler fills the placeholders. */
const env = Object.fromEntries(Object.keys(placeholders).map((name) => [name, readAsWritten(name)]))

export default lab({
  services: {
    scheduler: { env },
    // The job has no file, because --service runs your program in its place.
    job: { database: true, replicas: 2, restartAfterMs: 300 },
  },
  scenarios: {
    'two-instances': scenario({
      title: 'Two instances start every run',
      about:
        'The scheduler triggers five runs of the job, on both instances at about the same time.',
      endMs: 2_000,
      load: [
        constant({
          from: 'clock',
          to: 'scheduler',
          method: 'tick',
          rate: 3,
          count: 5,
          payload: (number) => ({ number }),
        }),
      ],
    }),
  },
})
