import { constant, lab, scenario } from 'orrery'
import settings from './settings.json'

const requirements: Record<string, [description: string, isValid: (value: unknown) => boolean]> = {
  route: [
    'a method and a path, such as "POST /webhook"',
    (it) => /^(POST|PUT) \/\S*$/.test(String(it)),
  ],
  id: ['text with {uuid} or {number}', (it) => /\{(uuid|number)\}/.test(String(it))],
  payload: ['JSON', (it) => it !== undefined],
  headers: ['an object', (it) => it?.constructor === Object],
  secret: ['text', (it) => typeof it === 'string'],
  signedText: ['text', (it) => typeof it === 'string'],
  effectsQuery: ['a SQL query', (it) => typeof it === 'string'],
  versionsQuery: ['a SQL query or null', (it) => it === null || typeof it === 'string'],
}
for (const name of Object.keys({ ...settings, ...requirements })) {
  const [description, isValid] = requirements[name] ?? []
  if (isValid === undefined) throw new Error(`settings.json has the unknown setting "${name}".`)
  if (!isValid(Reflect.get(settings, name)))
    throw new Error(`"${name}" in settings.json must be ${description}.`)
}
if (!JSON.stringify([settings.route, settings.payload, settings.headers]).includes('{id}'))
  throw new Error('The route, the payload, or a header in settings.json must contain {id}.')

export default lab({
  services: {
    provider: { env: { SETTINGS: JSON.stringify(settings) } },
    // The receiver has no file, because --service runs your program in its place.
    receiver: {
      database: true,
      replicas: 2,
      restartAfterMs: 300,
      env: { WEBHOOK_SECRET: settings.secret },
    },
  },
  scenarios: {
    deliveries: scenario({
      title: 'Retried, repeated, and reordered deliveries',
      about: 'The provider delivers 12 events of three accounts to two instances of the receiver.',
      endMs: 2_000,
      load: [
        constant({
          from: 'customers',
          to: 'provider',
          method: 'announce',
          rate: 12,
          count: 12,
          payload: (version, random) => ({ version, account: random.integer(1, 3) }),
        }),
      ],
    }),
  },
})
