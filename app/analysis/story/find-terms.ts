/**
 * Finds the recorded keys, values, and instances that a witness cites. A witness declares them as
 * data, or else they are taken from its message.
 */
import type { WitnessTerms } from '../../model/protocol/run-types.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import type { Step, StepIndex } from './collect-steps.ts'
import type { StoryWitness } from './story-input.ts'

/** A value, and the steps that contain it. */
export interface Term {
  readonly label: string
  readonly pattern: RegExp
  readonly steps: ReadonlySet<Step>
}

export interface MessageTerms {
  /** The values that can be a subject, the most likely one first. */
  readonly keys: readonly Term[]
  /** Other values and names of fields, which a history should show if it can. */
  readonly values: readonly Term[]
  /** The values that are strings in double quotes, which a history must show. */
  readonly literals: readonly Term[]
  /** The numbers that the witness cites, including the small ones. */
  readonly numbers: ReadonlySet<string>
  /** The lanes of the cited instances, and of the service that lacks a row. */
  readonly lanes: readonly number[]
  /** Returns the number of words in a name that the check's ID or its missing row contains. */
  countWords(name: string): number
}

const quote = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')

/** A name such as `customer 3` matches `customerId: 3`, `id = 3`, and `/customers/3`. */
export function createNamePattern(label: string): RegExp {
  const [, noun, number] = /^([a-z]+) (\d+)$/i.exec(label) ?? []
  // `inv-7` is not `inv-7-2`, and the column `name` is not `full_name`.
  const end =
    /\d/.test(label) && /[a-z]/i.test(label) ? "[a-z\\d]|\\.\\d|-\\d{1,2}'" : '[a-z\\d]|\\.\\d'
  const start = /^[a-z]+$/.test(label) ? '\\w' : '[a-z\\d]'
  if (noun === undefined) return new RegExp(`(?<!${start})${quote(label)}(?!${end})`, 'i')
  // The items of a log are identified by their position.
  const name = /^(line|entry|record)$/i.test(noun) ? `(?:${noun}|position|index|offset)` : noun
  const field = number!.length > 3 ? '\\b' : `(?:${name}\\w*|\\bid|\\bkey)[\\s:='"/.#[-]{1,4}`
  return new RegExp(`${field}${number}(?![\\w-]|\\.\\d)`, 'i')
}

export function createTerm(
  steps: readonly Step[],
  label: string,
  pattern = createNamePattern(label),
): Term {
  const matches = (text: string) => pattern.test(text)
  const contains = ({ kind, name, input, output, commits }: Step) =>
    matches(input) ||
    matches(output) ||
    commits.some(matches) ||
    (kind !== 'statement' && matches(name))
  return { label, pattern, steps: new Set(steps.filter(contains)) }
}

const functionWords = new Set(
  `a about after all although an and are as at be because been before between but by did each every
  expected for from got had has have in into is it its least most ms no not of on once one only or
  over received request requests returned s sent shows so than that the their to took until was
  were when which while with within`.split(/\s+/),
)
/** These nouns count or order something instead of identifying it. */
const ordinals =
  /^(attempt|retry|version|status|term|offset|position|response|page|counter|token) /i
const categoryField = /\b(type|kind|status|state|op|action|method): '[^']*'/g
const outcomes = /^(ok|failed|error|pending|accepted|rejected|refused|lost|timeout|\w+ed)$/

/** A duration, a percentage, or a single digit would occur in a payload only by chance. */
const dataNumber = /(?<![\w.,#-])\d[\d.]*\d(?![\w%-]|[.,]\d| m?s\b)/g

const listMatches = (text: string, pattern: RegExp): string[] => [
  ...new Set([...text.matchAll(pattern)].map((match) => match[1] ?? match[0])),
]

function listStems(text: string): string[] {
  const words = listMatches(text.replace(/([a-z])([A-Z])/g, '$1 $2').toLowerCase(), /[a-z]{3,}/g)
  return words
    .filter((word) => !functionWords.has(word))
    .map((word) => word.replace(/(ed|es|s|e|ing)$/, '').slice(0, 5))
}

/** Prefers the keys of the witness's own request, then those of stored rows, and then rare ones. */
function sortKeys(keys: Term[], index: StepIndex, witnessed: Step | undefined): Term[] {
  const own = witnessed ? index.byActivity.get(witnessed.activity)! : []
  const rate = ({ label, pattern, steps }: Term) =>
    // A word can be a value by coincidence.
    (/^[a-z]+$/i.test(label) ? -3 : 0) +
    (own[0] && pattern.test(own[0].input) ? 4 : 0) +
    ([...steps].some(({ rowKeys }) => rowKeys.some((key) => pattern.test(key))) ? 2 : 0) +
    (own.some((step) => steps.has(step)) ? 1 : 0)
  return keys.sort((a, b) => rate(b) - rate(a) || a.steps.size - b.steps.size)
}

type CitedTerms = Omit<MessageTerms, 'countWords'>

/** An ordinary word, such as a user's name, is a key only where it is a whole value. */
const createWordTerm = (steps: readonly Step[], word: string): Term =>
  createTerm(steps, word, new RegExp(`['"/:.]${word}(?![\\w-])`))

function findLanes(trace: TraceReader, names: readonly string[], service?: string): number[] {
  return trace.lanes.flatMap(({ name, kind }, lane) =>
    kind !== 'load' && (name === service || (name.includes('#') && names.includes(name)))
      ? lane
      : [],
  )
}

function findDeclaredTerms(
  trace: TraceReader,
  { steps }: StepIndex,
  { keys, values }: WitnessTerms,
  missing: StoryWitness['missing'],
): CitedTerms {
  const isRecorded = (term: Term) => term.steps.size > 0
  const createKey = (key: string): Term => {
    const word = /^[a-z-]+$/i.test(key) ? createWordTerm(steps, key) : undefined
    return word && isRecorded(word) ? word : createTerm(steps, key)
  }
  const labels = keys.length === 0 && missing ? [String(missing.value)] : keys
  // A single digit would occur in a payload by chance.
  const shown = values
    .filter((value) => value.length > 1)
    .map((value) => createTerm(steps, value))
    .filter(isRecorded)
  return {
    keys: labels
      .filter((key) => trace.lanes.every(({ name }) => name !== key))
      .map(createKey)
      .filter(isRecorded),
    values: shown,
    literals: shown.filter(({ label }) => !/^(?:\w+ )?[\d.]+$/.test(label)),
    numbers: new Set(values),
    lanes: findLanes(trace, keys, missing?.service),
  }
}

/** A challenge's judge and the engine's errors cite their keys and values only in a message. */
function findTermsInMessage(
  trace: TraceReader,
  index: StepIndex,
  { event, missing }: StoryWitness,
  message: string,
): CitedTerms {
  const { steps } = index
  const tokens = listMatches(message, /\/?\w(?:[\w#/:.@-]*\w)?/g)
    .slice(0, 200)
    .sort()
  const isLane = (token: string) =>
    trace.lanes.some(({ service }) => token.split('#')[0] === service)
  const words = tokens.filter((token) => !isLane(token) && !functionWords.has(token.toLowerCase()))
  const isMethod = (token: string) =>
    isLane(token.split('.')[0]!) && trace.names.includes(token.split('.')[1]!)
  const isIdentifier = (token: string) =>
    !isMethod(token) &&
    /\d.*[a-z-]|[a-z].*\d|[a-z][/:.][a-z]/i.test(token) &&
    !/^([pv][\d.]+|\dxx)$/i.test(token)
  const numbered = listMatches(message, /\b[a-z]{3,} \d+(?![\w%-]|[.,]\d| m?s\b)/gi).filter(
    (label) => !functionWords.has(label.split(' ')[0]!.toLowerCase()) && !/(ed|[^s]s) /.test(label),
  )
  const find = (labels: readonly string[]) =>
    [...new Set(labels)]
      .sort()
      .map((label) => createTerm(steps, label))
      .filter((term) => term.steps.size > 0)
  const identifiers = [...words.filter(isIdentifier), ...numbered.filter((n) => !ordinals.test(n))]
  // An ordinary word is a key only if a payload has it as a whole value.
  const strings = new Set(
    steps
      .filter(({ kind }) => kind !== 'state')
      .flatMap(({ input, output }) => [
        ...(input.replace(categoryField, '').match(/'[a-z-]{2,24}'/gi) ?? []),
        // A result can be a list of pairs, each with its key.
        ...(output.match(/(?<=\[)'[a-z-]{2,24}'(?=, \d)/gi) ?? []),
      ]),
  )
  const plain = words
    .filter(
      (word) => strings.has(`'${word}'`) && !outcomes.test(word) && !trace.names.includes(word),
    )
    .map((word) => createWordTerm(steps, word))
  const witnessed = event < trace.count ? index.findStep(event) : undefined
  const literals = find(listMatches(message, /"(\w[\w -]{2,40})"/g))
  return {
    keys: sortKeys([...find(identifiers), ...plain], index, witnessed),
    literals,
    numbers: new Set(tokens.filter((token) => /^[\d.]+$/.test(token))),
    values: find([
      ...listMatches(message, /["`](?:[\w.]+\.)?(\w[\w -]{2,40})["`]/g),
      ...words.filter((word) => /^[a-z]+[A-Z]\w+$/.test(word)),
      ...numbered.filter((label) => ordinals.test(label)),
      ...listMatches(message, dataNumber),
    ]),
    lanes: findLanes(trace, tokens, missing?.service),
  }
}

/** Reads `message` only if the witness does not declare its terms. */
export function findTerms(
  trace: TraceReader,
  index: StepIndex,
  witness: StoryWitness,
  message: string,
): MessageTerms {
  const { terms, checkId = '', missing } = witness
  const stems = new Set(listStems(`${checkId} ${missing?.table ?? ''}`))
  const counts = new Map<string, number>()
  return {
    ...(terms
      ? findDeclaredTerms(trace, index, terms, missing)
      : findTermsInMessage(trace, index, witness, message)),
    countWords(name) {
      if (!counts.has(name)) counts.set(name, listStems(name).filter((s) => stems.has(s)).length)
      return counts.get(name)!
    },
  }
}

/** Lists the values that the witness cites, which a drawing highlights. */
export function listObservedValues(terms: MessageTerms, anchor: Step): string[] {
  const returned = listMatches(anchor.output, /\b[a-z]\w*: \d+(?![\w.])/gi).filter((field) => {
    const [name = '', number = ''] = field.split(': ')
    return terms.countWords(name) > 0 && terms.numbers.has(number)
  })
  const keys = terms.keys.map(({ label }) => label)
  const values = terms.values.map(({ label }) => label)
  const all = [...new Set([...keys, ...returned, ...values])]
  return all.filter(
    (label) =>
      !keys.includes(label) &&
      !all.some((other) => other !== label && createNamePattern(label).test(other)),
  )
}

/** Returns the keys in a step's own payload, for a witness whose message names none. */
export function findOwnKeys(steps: readonly Step[], { input }: Step): Term[] {
  const text = input.slice(0, 300)
  const labels = [
    ...listMatches(text, /'((?=[^']*\d)[a-z/][\w/:.-]{1,60})'/gi),
    ...listMatches(text, /\b(?:\w*Id|id|key|user|customer|account|name|code): '([^']{2,60})'/g),
    ...listMatches(text, /\b(?:[a-z]+Id|id|key|user|customer|account|product): \d+\b/g).map(
      (pair) => pair.replace(/(Id)?:/, ''),
    ),
    ...listMatches(text, /^\/[^\s?]*\d[^\s?]*/g),
  ]
  return [...new Set(labels)].slice(0, 3).map((label) => createTerm(steps, label))
}
