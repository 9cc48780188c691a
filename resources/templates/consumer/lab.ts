import { constant, lab, scenario } from 'orrery'
import {
  allowNull,
  isObject,
  listValueNames,
  readSettings,
  requireId,
  rules,
} from './_support/settings.ts'
import settings from './settings.json'
import settingsText from './settings.json?raw'

const destinationForms = ['queue', 'exchange routingKey', 'topic', 'partitionKey topic']
const isDestination = (value: unknown): boolean =>
  isObject(value) &&
  destinationForms.includes(Object.keys(value).sort().join(' ')) &&
  Object.values(value).every(rules.text.isValid)

const placeholders = ['id', ...listValueNames(settings.values)]
const env = readSettings(settingsText, {
  values: rules.values,
  destination: {
    description:
      'an object with "queue", with "exchange" and "routingKey", or with "topic" and optionally "partitionKey"',
    isValid: isDestination,
    placeholders,
  },
  id: rules.id,
  payload: { ...rules.json, placeholders },
  headers: { ...rules.headers, placeholders },
  failingPayload: { ...rules.json, placeholders },
  deadLetters: allowNull({ ...rules.text, description: 'the name of a queue or a topic,' }),
  effectsQuery: rules.query,
  invariants: rules.invariants,
})

const { topic } = settings.destination as { topic?: string }
// A message of RabbitMQ also has its ID in a property.
if (topic !== undefined) requireId(env, ['destination', 'payload', 'headers'])
const topics = topic === undefined ? [] : [topic, settings.deadLetters ?? topic]

export default lab({
  services: {
    producer: { env },
    // The consumer has no file, because --service runs your program in its place.
    consumer: { database: true, replicas: 2, restartAfterMs: 300 },
  },
  topics: Object.fromEntries(topics.map((name) => [name, { partitions: 2 }])),
  scenarios: {
    messages: scenario({
      title: 'Duplicates and a message that always fails',
      about: 'The producer publishes 13 messages in bursts for two instances of the consumer.',
      endMs: 2_000,
      load: [
        constant({
          from: 'users',
          to: 'producer',
          method: 'produce',
          rate: 14,
          count: 13,
          payload: (position) => ({
            position,
            isFailing: position === 5 && settings.failingPayload !== null,
          }),
        }),
      ],
    }),
  },
})
