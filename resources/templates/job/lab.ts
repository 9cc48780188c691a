import { constant, lab, scenario } from 'orrery'
import settings from './settings.json'

const requirements: Record<string, [description: string, isValid: (value: unknown) => boolean]> = {
  route: [
    'a method and a path, such as "POST /run"',
    (it) => /^(POST|PUT) \/\S*$/.test(String(it)),
  ],
  id: ['text with {uuid} or {number}', (it) => /\{(uuid|number)\}/.test(String(it))],
  payload: ['JSON', (it) => it !== undefined],
  headers: ['an object', (it) => it?.constructor === Object],
  effectsQuery: ['a SQL query', (it) => typeof it === 'string'],
  effectsPerRun: ['a positive whole number', (it) => Number.isInteger(it) && Number(it) > 0],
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
    scheduler: { env: { SETTINGS: JSON.stringify(settings) } },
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
