/** A small lab that is attacked, and what an attack is: code in, sentence out. */
import type { LabFiles, RunSpec } from '../../app/protocol/run.ts'

const good = `import { db, handle, log } from 'orrery'

await db.migrate('create table hits (id int primary key, note text)')

handle('hit', async ({ n }: { n: number }) => {
  await db.query('insert into hits values ($1, $2)', [n, 'hit'])
  log('hit', n)
  return n
})
`
/** The lab: one service that writes what it is sent, beside one that shares its database. */
export const lab: LabFiles = {
  id: 'target',
  files: {
    'lab.ts': `import { constant, lab, scenario } from 'orrery'

export default lab({
  services: { target: { database: 'one' }, other: { database: 'one' } },
  scenarios: {
    three: scenario({
      title: 'Three hits',
      about: 'Three calls, a second apart.',
      endMs: 10_000,
      load: [constant({ to: 'target', method: 'hit', rate: 1, count: 3, startMs: 1_000 })],
    }),
  },
})
`,
    'checks.ts': `import { eventually } from 'orrery'

export default [
  eventually('three hits are kept', (run) => {
    const kept = run.table('target', 'hits').length
    return kept === 3 ? undefined : { because: \`\${kept} were kept\` }
  }),
]
`,
    'exercises.ts': 'export default []\n',
    'services/target.ts': good,
    'services/other.ts': `import { db } from 'orrery'

await db.migrate('create table secrets (id int primary key)')
`,
  },
}
/** A run of it, with other code in the service's place, which may work so long without a sign. */
export const spec = (code?: string, stillMs = 3_000): RunSpec => ({
  lab,
  variant: 'pattern',
  scenario: 'three',
  seed: 1,
  knobs: {},
  ...(code === undefined ? {} : { code: { 'target.ts': code }, limits: { stillMs } }),
})

/** A service whose top level is sound and whose handler runs `body`, from line 5 on. */
export const handler = (body: string) => `import { call, db, handle, publish, sleep } from 'orrery'

await db.migrate('create table hits (id int primary key, note text)')
handle('hit', async (payload: { n: number }) => {
${body}
})
void [call, publish, sleep]
`

/** Code, and how its run ends. */
export interface Attack {
  readonly name: string
  readonly code: string
  /** Codes of the problem; most attacks can end in one way only. */
  readonly problem: string
  /** What the sentence must say. */
  readonly says: RegExp
  /** Line in target.ts, where there is one. */
  readonly line?: number
}

/** Code of a problem that left the run going. */
export const inCode = 'uncaught'
