/**
 * Parses the `send` block of a course note. The CQRS chapter of Cloud patterns has an example.
 *
 * `ask` is the question. An `input` is an entry of `--send`, whose `body` can also be an object.
 * Its `response` has the status of each copy, joined by commas, and optionally a space and a part
 * of the body. `note --courses` verifies them, and `answer` appears only if they match. `variant`
 * selects another variant.
 */
import type { InputResponse, InputResult } from '../../model/protocol/user-inputs.ts'
import type { UserInput } from '../../model/sdk/orrery.d.ts'
import type { MarkdownBlock } from '../lesson/parse-markdown-blocks.ts'

interface PreparedStep {
  readonly input: UserInput
  /** The expected status of each copy, in any order. */
  readonly statuses: readonly string[]
  /** A text that the body of one of the responses must contain. */
  readonly bodyPart: string
}

export interface PreparedInputs {
  /** Markdown that describes the inputs and asks about their responses. */
  readonly prompt: string
  /** Markdown that explains the responses. */
  readonly result: string
  /** The variant that receives the inputs, if it is not that of the note's run. */
  readonly variant: string | undefined
  readonly steps: readonly PreparedStep[]
}

export function findSendBlock(
  blocks: readonly MarkdownBlock[],
): Extract<MarkdownBlock, { kind: 'code' }> | undefined {
  return blocks.filter((block) => block.kind === 'code').find(({ language }) => language === 'send')
}

/** Throws if `json` is invalid. */
function parseStep(json: string, response: string): PreparedStep {
  const input = { kind: 'send', ...JSON.parse(json) }
  if (typeof input.body === 'object') input.body = JSON.stringify(input.body)
  const [statuses = '', ...words] = response.split(' ')
  return { input, statuses: statuses.split(','), bodyPart: words.join(' ') }
}

/** Returns an error message if the block is invalid. */
export function parsePreparedInputs(text: string): PreparedInputs | string {
  // An indented line continues the previous one.
  const lines = text
    .trim()
    .replace(/\r?\n +/g, ' ')
    .split(/\r?\n/)
  const unknown = lines.find((line) => !/^(ask|variant|input|response|answer): /.test(line))
  if (unknown !== undefined)
    return `Start "${unknown}" with ask, variant, input, response, or answer, or indent it.`
  const list = (key: string): string[] =>
    lines.flatMap((line) => (line.startsWith(`${key}: `) ? line.slice(key.length + 2) : []))
  const missing = ['ask', 'input', 'answer'].find((key) => list(key).length === 0)
  if (missing !== undefined) return `The send block needs a line that starts with "${missing}".`
  const [inputs, responses] = [list('input'), list('response')]
  if (inputs.length !== responses.length) return 'Write one "response" below each "input".'
  let steps: PreparedStep[]
  try {
    steps = inputs.map((json, index) => parseStep(json, responses[index]!))
  } catch (error) {
    return `An input is not valid JSON: ${(error as Error).message}`
  }
  if (steps.slice(1).some(({ input }, index) => input.atMs < steps[index]!.input.atMs))
    return 'List the inputs in the order of their "atMs".'
  return { prompt: list('ask')[0]!, result: list('answer')[0]!, variant: list('variant')[0], steps }
}

export function listResponses(result: InputResult | undefined): readonly InputResponse[] {
  return result ? (result.responses ?? [result.response]) : []
}

export function hasStatedResponse(step: PreparedStep, result: InputResult | undefined): boolean {
  const responses = listResponses(result)
  const statuses = responses.map(({ status }) => String(status))
  return (
    statuses.toSorted().join() === step.statuses.toSorted().join() &&
    responses.some(({ body }) => body.includes(step.bodyPart))
  )
}
