import { constant, lab, scenario } from 'orrery'
import { allowNull, listValueNames, readSettings, requireId, rules } from './_support/settings.ts'
import settings from './settings.json'
import settingsText from './settings.json?raw'

const placeholders = ['id', ...listValueNames(settings.values)]
const env = readSettings(settingsText, {
  values: rules.values,
  route: { ...rules.route, placeholders },
  id: rules.id,
  payload: { ...rules.json, placeholders },
  headers: { ...rules.headers, placeholders },
  refusalStatuses: {
    description: 'a list of statuses from 400 to 499',
    isValid: (it) =>
      Array.isArray(it) && it.every((code) => Number.isInteger(code) && code >= 400 && code < 500),
  },
  effectsQuery: allowNull(rules.query),
  invariants: rules.invariants,
})
if (settings.effectsQuery !== null) requireId(env, ['route', 'payload', 'headers'])
else if (Object.keys(settings.invariants).length === 0)
  throw new Error('settings.json must have an effectsQuery or an invariant, or nothing is tested.')

export default lab({
  services: {
    client: { env },
    // The API has no file, because --service runs your program in its place.
    api: { database: true, replicas: 2, restartAfterMs: 300 },
  },
  scenarios: {
    requests: scenario({
      title: 'Concurrent and retried requests',
      about: 'The client sends 16 requests in bursts to two instances of the API.',
      endMs: 2_000,
      load: [
        constant({
          from: 'users',
          to: 'client',
          method: 'submit',
          rate: 14,
          count: 16,
          payload: (position) => ({ position }),
        }),
      ],
    }),
  },
})
