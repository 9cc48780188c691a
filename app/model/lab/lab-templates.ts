/** The initial text of a blank lab and of the files that a user adds to a custom lab. */
import type { LabFileMap } from './lab-files.ts'

const definition = `import { lab, poisson, scenario } from 'orrery'

export default lab({
  // Each service runs the file of the same name. These are the most common options:
  //   replicas: 3                     Runs three instances.
  //   database: true                  Adds one PostgreSQL database, which all replicas share.
  //   database: { each: 'instance' }  Gives each replica its own database, as shards need.
  //   crashOnUnhandledError: true     An unhandled error ends the instance, as in Node.js.
  services: {
    api: { crashOnUnhandledError: true },
  },
  // Every service finds these variables in process.env. The host of REDIS_URL names a cache.
  env: {
    PORT: '3000',
    DATABASE_URL: 'postgres://localhost',
    REDIS_URL: 'redis://cache',
    AMQP_URL: 'amqp://broker',
  },
  scenarios: {
    steady: scenario({
      title: 'Steady load',
      about: 'Clients send 20 requests per second.',
      endMs: 3_000,
      load: [poisson({ to: 'api', method: 'greet', rate: 20, untilMs: 2_000, timeoutMs: 500 })],
      // To inject a fault, import crash and add it here, as in crash('api').at(1_000).
      faults: [],
    }),
  },
})
`

export const createServiceTemplate = (service: string): string =>
  `import { handle, work } from 'orrery'

// Another service calls this handler with: await call('${service}', 'greet', { n: 1 })
handle('greet', async ({ n }: { n: number }) => {
  // The request uses 5 ms of CPU time.
  await work(5)
  return \`Hello, client \${n}\`
})
`

export const createHttpServiceTemplate = (service: string): string =>
  `import { serve } from '@hono/node-server'
import { Hono } from 'hono'

const app = new Hono()

// Another service calls this route with:
// await fetch('http://${service}/hello')
app.get('/hello', (c) => c.json({ message: 'Hello from ${service}' }))

serve({ fetch: app.fetch, port: 3000 })
`

const checks = `import { sometimes } from 'orrery'

// Checks inspect a finished run. Use always(…) for an invariant and eventually(…) for the end state.
// A check returns the events that it finds, or undefined if it finds none.
export default [
  sometimes('a request succeeds', (run) => {
    const request = run.requests().find(({ outcome }) => outcome === 'ok')
    return request && { event: request.endEvent, because: \`\${request.method} succeeded\` }
  }),
]
`

/** Returns a lesson that consists of its front matter, which stores the title of the lab. */
export const createEmptyLesson = (title: string): string => `---
title: "${title.replace(/\s+/g, ' ')}"
summary: A custom lab.
chapter: Your labs
---
`

const lesson = `${createEmptyLesson('Untitled lab')}
This lab starts with one service, \`api\`, and clients that call it.

{run scenario="steady"}

## Build your system

1. Edit the service in \`api.ts\`, and then choose **Run**.
2. Choose **Manage lab** to add, rename, or delete services, modules, and scenarios.
3. Set the load, the faults, and each service's replicas and database in \`lab.ts\`.
4. State what must be true of every run in \`checks.ts\`.

The **SDK reference** in the code toolbar describes every function and option. To replace this text,
edit \`note.md\`.
`

/** The templates of the files that a custom lab can omit. */
export const optionalFileTemplates: LabFileMap = {
  'checks.ts': checks,
  'exercises.ts': `import type { Exercise } from 'orrery'

// Add exercise({ … }) entries here. The SDK reference describes the options under Exercise.
export default [] as Exercise[]
`,
  'cards.md': `## What does this lab demonstrate?

Each level-2 heading is the question of a card, and the text below it is the answer.
`,
}

/** A minimal lab that runs. */
export const blankLabFiles: LabFileMap = {
  'lab.ts': definition,
  'checks.ts': checks,
  'note.md': lesson,
  'services/api.ts': createServiceTemplate('api'),
}
