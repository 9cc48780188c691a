import { constant, lab, scenario } from 'orrery'
import { allowNull, readSettings, requireId, rules } from './_support/settings.ts'
import settings from './settings.json'
import settingsText from './settings.json?raw'

const ofEvent = ['id', 'account', 'version', 'timestamp']
const env = readSettings(settingsText, {
  route: { ...rules.route, placeholders: [...ofEvent, 'signature'] },
  id: rules.id,
  payload: { ...rules.json, placeholders: ofEvent },
  headers: { ...rules.headers, placeholders: [...ofEvent, 'signature'] },
  secret: rules.text,
  signedText: { ...rules.text, placeholders: [...ofEvent, 'body'] },
  effectsQuery: rules.query,
  versionsQuery: allowNull(rules.query),
})
requireId(env, ['route', 'payload', 'headers'])

export default lab({
  services: {
    provider: { env },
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
