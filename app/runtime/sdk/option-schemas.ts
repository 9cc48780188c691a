/** The options of the SDK's functions. A test compares these tables with `orrery.d.ts`. */
import { exchangeTypes } from '../../engine/broker/exchanges.ts'
import { copy } from '../../engine/network/clone-payload.ts'
import { toText } from '../../trace/text/safe-to-string.ts'
import {
  choiceRule,
  isRecord,
  numberRule,
  type OptionRules,
  type Rule,
  rules,
} from './validate-arguments.ts'

function defineOptions(
  ruleByName: Record<string, Rule>,
  adviceByName: Record<string, string> = {},
): OptionRules {
  return {
    rules: new Map(Object.entries(ruleByName)),
    advice: new Map(Object.entries(adviceByName)),
  }
}

const didYouMean = (name: string) => `Did you mean '${name}'?`
const signalAdvice = "An AbortSignal does not cancel this operation. Use 'timeoutMs' instead."

const isHeaderValue = (value: unknown) =>
  value === null ||
  ['undefined', 'string', 'number', 'boolean'].includes(typeof value) ||
  (Array.isArray(value) && value.every((item) => typeof item === 'string'))

const headers: Rule = {
  expected: 'an object whose values are strings, numbers, booleans, null, or arrays of strings',
  accepts: (value) => isRecord(value) && Object.values(value as object).every(isHeaderValue),
  recover: (value) => value,
}

/** The broker identifies a binding by its JSON text, which cannot contain a bigint. */
function toSerializable(value: unknown): unknown {
  try {
    JSON.stringify(copy(value))
    return value
  } catch {
    return toText(value)
  }
}

function recoverBindingHeaders(value: unknown): unknown {
  if (value === null) return undefined
  if (typeof value !== 'object' || toSerializable(value) === value) return value
  return Object.fromEntries(
    Object.entries(value).map(([key, header]) => [key, toSerializable(header)]),
  )
}

export const callOptions = defineOptions({ timeoutMs: rules.duration }, { signal: signalAdvice })

export const handleOptions = defineOptions({ concurrency: rules.limit })

export const publishOptions = defineOptions(
  {
    key: rules.label,
    headers,
    mandatory: rules.boolean,
    persistent: rules.boolean,
    id: rules.label,
    timeoutMs: rules.duration,
  },
  {
    signal: signalAdvice,
    routingKey: didYouMean('key'),
    partitionKey: didYouMean('key'),
    messageId: didYouMean('id'),
    durable: didYouMean('persistent'),
  },
)

export const exchangeOptions = defineOptions(
  {
    type: choiceRule(exchangeTypes),
    alternate: rules.label,
    internal: rules.boolean,
    durable: rules.boolean,
  },
  { alternateExchange: didYouMean('alternate') },
)

export const queueOptions = defineOptions({
  durable: rules.boolean,
  exclusive: rules.boolean,
  autoDelete: rules.boolean,
})

export const bindingOptions = defineOptions(
  {
    key: { ...rules.label, recover: toSerializable },
    headers: { ...headers, recover: recoverBindingHeaders },
  },
  { routingKey: didYouMean('key'), pattern: didYouMean('key') },
)

const consumerRules = {
  concurrency: rules.limit,
  prefetch: rules.limit,
  ackTimeoutMs: numberRule(
    'a positive number of milliseconds',
    (ms) => ms > 0,
    (ms) =>
      Number(ms) > 0 ? '' : 'Every delivery times out at once, so the message is redelivered.',
  ),
  maxAttempts: rules.limit,
  retryDelayMs: rules.duration,
}
const consumerAdvice = {
  prefetchCount: didYouMean('prefetch'),
  retries: didYouMean('maxAttempts'),
  maxRetries: didYouMean('maxAttempts'),
}

export const consumeOptions = defineOptions(consumerRules, consumerAdvice)

const kafkaOffsetResets = new Map([
  ['earliest', 'start'],
  ['beginning', 'start'],
  ['oldest', 'start'],
  ['latest', 'end'],
  ['newest', 'end'],
])
const from = choiceRule(['start', 'end'], kafkaOffsetResets)

export const subscribeOptions = defineOptions(
  {
    ...consumerRules,
    group: {
      ...rules.label,
      // A null group selects the default group, like an absent one.
      recover: (value) => (value === null ? value : rules.name.recover(value)),
    },
    from: { ...from, advise: (value) => `It is treated as 'end'. ${from.advise!(value)}` },
  },
  { ...consumerAdvice, groupId: didYouMean('group'), fromBeginning: "Use from: 'start' instead." },
)

export const startOptions = defineOptions({ version: rules.string, place: rules.string })

export const stopOptions = defineOptions({ drainMs: rules.duration })

export const countOptions = defineOptions({
  atMs: { expected: 'a number of milliseconds since the run began', accepts: Number.isFinite },
})
