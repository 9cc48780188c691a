/** Turns the recorded values of a step into the short text that appears beside its line. */
import { resultOperand, StepPhase, thrownOperand } from '../../model/protocol/step-recording.ts'
import type { RecordedSteps } from './recorded-steps.ts'

export interface StepWords {
  readonly condition: string
  readonly is: string
  readonly returns: string
  readonly throws: string
  readonly disposes: string
  readonly noItems: string
  readonly buffered: string
}

const englishStepWords: StepWords = {
  condition: 'the condition',
  is: 'is',
  returns: 'returns',
  throws: 'throws',
  disposes: 'disposes of',
  noItems: 'no items',
  buffered: 'buffered, not yet sent',
}

export interface StepValue {
  /** The source text of an operand. It is empty for the outcome of the whole statement. */
  readonly label: string
  readonly role: 'parameter' | 'input' | 'operand' | 'output' | 'result' | 'thrown'
  readonly line: number
  readonly text: string
}

/** A longer formula would hide the result. */
const maxFormulaLength = 40
const isUninformative = (text: string): boolean =>
  /^(undefined|\[(undefined(, )?)+\]|Promise|function\b.*|\w+ \{ … \})$/.test(text)
const hasOnlyFunctions = (text: string): boolean =>
  /^(function\b|\{( \w+: function( \w+)?,?)+( …)? \}$)/.test(text)

/** Lists what a step recorded, in the order of the source. */
export function listStepValues(steps: RecordedSteps, step: number): StepValue[] {
  const { operands, line, kind, formula } = steps.site(step)
  const texts = steps.values(step)
  const values = operands.flatMap(({ label, role, line }, index): StepValue[] =>
    texts.has(index) && (kind === 'iteration' || !hasOnlyFunctions(texts.get(index)!))
      ? [{ label, role, line, text: texts.get(index)! }]
      : [],
  )
  const [result, thrown] = [texts.get(resultOperand), texts.get(thrownOperand)]
  // An ignored flag, such as the one from `channel.publish`, would read as the outcome of the call.
  const isIgnoredFlag =
    /^(true|false)$/.test(result ?? '') &&
    /^(publish|sendToQueue|write|emit|resumeTrace)\($/.test(`${formula[0]}`)
  const isUnused =
    kind === 'statement' &&
    (isIgnoredFlag || isUninformative(result ?? '') || values.some(({ role }) => role === 'output'))
  if (result !== undefined && !isUnused)
    values.push({ label: '', role: 'result', line, text: result })
  if (thrown !== undefined) values.push({ label: '', role: 'thrown', line, text: thrown })
  return values
}

/** Returns, for example, `0 === 0 is true` or `tokens = min(50, 9.9) = 9.9`. */
export function describeStep(steps: RecordedSteps, step: number, words = englishStepWords): string {
  const site = steps.site(step)
  const values = listStepValues(steps, step)
  const select = (...roles: StepValue['role'][]): StepValue[] =>
    values.filter(({ role }) => roles.includes(role))
  const formatAll = (list: StepValue[]): string =>
    [
      ...new Set(
        list.map(({ label, text }) => (/^[[{`]/.test(label) ? text : `${label} = ${text}`)),
      ),
    ].join(', ')
  const [[thrown], [result], outputs] = [select('thrown'), select('result'), select('output')]
  if (thrown) return `${words.throws} ${thrown.text}`
  if (site.kind === 'enter' || site.kind === 'catch') return formatAll(values)
  if (site.kind === 'disposal') return `${words.disposes} ${site.operands[0]!.label}`
  if (site.kind === 'iteration') {
    const isEmpty = outputs.length === 0 && steps.phase(step) !== StepPhase.start
    return isEmpty && site.operands.some(({ role }) => role === 'output')
      ? words.noItems
      : formatAll(outputs)
  }
  const texts = steps.values(step)
  const formatOperand = (index: number, at: number): string => {
    const text = texts.get(index) ?? '…'
    const [before, after] = [`${site.formula[at - 1]}`, `${site.formula[at + 1]}`]
    if (text[0] === '-' && (before.endsWith('-') || /^ ?\*\*/.test(after))) return `(${text})`
    return hasOnlyFunctions(text) ? site.operands[index]!.label : text
  }
  const whole = site.formula
    .map((part, at) => (typeof part === 'string' ? part : formatOperand(part, at)))
    .join('')
  // `amqplib` returns a flag for flow control, before the broker has the message.
  const isBuffered =
    /^(publish|sendToQueue)\($/.test(`${site.formula[0]}`) &&
    steps.phase(step) === StepPhase.whole &&
    /^(true|false)$/.test(texts.get(resultOperand) ?? '') &&
    (site.kind === 'statement' ? outputs.length === 0 : site.kind === 'return')
  if (isBuffered) return `${words.buffered} ← ${whole}`
  // The result comes first if the formula is long, because the end of the text can be cut off.
  const join = (link: string, text: string): string => {
    if (whole === '' || text === 'Promise') return whole || text
    const isShort = whole.length <= maxFormulaLength
    // Long arguments are among the variables, and only the presence of a negated object matters.
    if (site.formula.length === 3 && site.formula[0] === '!' && !isShort) return text
    if (/^!(true|false)$/.test(whole)) return text
    // A choice between objects would repeat its long result.
    if (!isShort && text.length > maxFormulaLength && whole.includes(text)) return text
    const isCall = /^(?!min|max)\w+\($/.test(String(site.formula[0]))
    if (isCall && site.kind !== 'condition' && (!isShort || text.startsWith('{'))) return text
    // After a comparison or a choice, another equals sign would read as part of the formula.
    const isLogical = site.formula.some((part) => typeof part === 'string' && /[<>?=]/.test(part))
    if (isShort && isLogical) return `${whole} ${words.is} ${text}`
    return isShort ? `${whole} ${link} ${text}` : `${text} ← ${whole}`
  }
  if (outputs.length === 1 && (result === undefined || result.text === outputs[0]!.text)) {
    const { label, text } = outputs[0]!
    const isMutation =
      site.hasResult && (texts.get(resultOperand) !== text || /^(set|add|fill)\(/.test(whole))
    if (isMutation && /^(pop|shift)\(/.test(whole))
      return `${whole} = ${texts.get(resultOperand)}; ${label} = ${text}`
    if (isMutation)
      return whole.length > maxFormulaLength ? whole : `${whole && `${whole}; `}${label} = ${text}`
    return `${label} = ${join('=', text)}`
  }
  if (outputs.length > 1 && result === undefined) return formatAll(outputs)
  // A call whose arguments are all functions would only repeat its source.
  if (result === undefined)
    return whole && values.length > 0 ? whole : formatAll(select('operand', 'input'))
  // A short callback shares its line with other code, whose result it must not seem to be.
  const parameters = select('parameter').map(({ label }) => label)
  if (
    site.kind === 'return' &&
    parameters.length > 0 &&
    site.owner.site >= 0 &&
    steps.ofFrame(step, 'caller') >= 0
  )
    return `(${parameters.join(', ')}) => ${join('=', result.text)}`
  if (site.kind === 'return') return `${words.returns} ${join('=', result.text)}`
  if (site.kind === 'condition') {
    const text = join(words.is, result.text)
    return text === result.text ? `${words.condition} ${words.is} ${text}` : text
  }
  // The result of `counts[key]++` is the old value.
  const [, target, sign] = /^(.+)([-+])\2$/.exec(whole) ?? []
  if (target === undefined) return join('=', result.text)
  const next = result.text.endsWith('n')
    ? `${BigInt(result.text.slice(0, -1)) + BigInt(`${sign}1`)}n`
    : Number(result.text) + Number(`${sign}1`)
  return `${target}: ${result.text} → ${next}`
}

/** Returns the line at whose end the values of a line fit, which is after a multiline string. */
export function findValueLine(steps: RecordedSteps, file: string, line: number): number {
  const lines = steps.lines(file)
  let backticks = 0
  for (let at = line; at <= lines.length; at++) {
    backticks += lines[at - 1]!.replace(/\\.|'[^'`]*'|\s\/\/ .*/g, '').split('`').length - 1
    if (backticks % 2 === 0) return at
  }
  return line
}

/** Describes the operands on one of the later lines of a statement. */
export function describeContinuation(steps: RecordedSteps, step: number, line: number): string {
  const values = listStepValues(steps, step).filter(
    (value) => value.line === line && value.role === 'operand',
  )
  const first = values[0]
  if (first === undefined || isUninformative(first.text)) return ''
  // The value of a multiline string, such as SQL, would repeat its source.
  if (first.label[0] === '`' && findValueLine(steps, steps.site(step).file, line) > line) return ''
  const named = values.filter(({ label }) => /^[\w.#?]+$/.test(label))
  const parts = named.map(({ label, text }) => `${label} = ${text}`)
  if (!named.includes(first))
    return /^[[{`]/.test(first.label) ? first.text : `${first.label} = ${first.text}`
  return [...new Set(parts)].join(', ')
}
