import { constant, lab, scenario } from 'orrery'
import { readSettings, requireId, rules } from './_support/settings.ts'
import settingsText from './settings.json?raw'

const placeholders = ['id']
const env = readSettings(settingsText, {
  route: { ...rules.route, placeholders },
  id: rules.id,
  payload: { ...rules.json, placeholders },
  headers: { ...rules.headers, placeholders },
  effectsQuery: rules.query,
  effectsPerRun: {
    description: 'a positive whole number',
    isValid: (it) => Number.isInteger(it) && Number(it) > 0,
  },
})
requireId(env, ['route', 'payload', 'headers'])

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
