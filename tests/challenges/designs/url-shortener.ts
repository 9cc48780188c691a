import type { ChallengeCases } from '../design-cases.ts'
import type { ArrowVerdicts } from '../one-arrow.ts'

const resolve = "handle('resolve', async ({ code }) => ({ url: await findUrl(code) }))"
const redirects = 'lib/redirects.ts'

export const cases: ChallengeCases = {
  nextStageFailures: ['availability', 'latency', 'availability'],
  designs: [
    { name: 'quorum', base: 2, stage: 2 },
    {
      name: 'one-replica-and-primary',
      base: 3,
      stage: 3,
      variable: 'cached',
      edits: [
        ['system.ts', "readReplicas: ['a', 'b']", "readReplicas: ['b']"],
        [
          redirects,
          '  const result =',
          'if (Math.random() < 0.35) return findUrl(code)\nconst result =',
        ],
      ],
    },
    { name: 'one-database-batched', base: 1, stage: 4, fails: 'latency' },
    {
      name: 'ttl-too-long',
      base: 3,
      stage: 3,
      fails: 'disabled-links',
      trial: 'basic',
      edits: [[redirects, 'ttlMs = 2400', 'ttlMs = 3300']],
    },
    {
      name: 'one-record-per-click',
      base: 4,
      stage: 4,
      fails: 'click-counts',
      edits: [['lib/click-log.ts', 'lingerMs = 100', 'lingerMs = 0']],
    },
    {
      name: 'counts-twice',
      base: 4,
      stage: 4,
      fails: 'click-counts',
      trial: 'interrupted-clicks',
      edits: [['counter.ts', 'count(*)', '2 * count(*)']],
    },
    {
      name: 'memory-only',
      base: 1,
      stage: 1,
      fails: 'confirmed-links',
      files: {
        'lib/links.ts': `import { hash } from '../blocks/hash.ts'
          const links = new Map()
          export const createLink = (key, url) => (links.set(hash(key), url), hash(key))
          export const findUrl = (code) => links.get(code) ?? null
          export const disableLink = (code) => links.delete(code)`,
      },
    },
    {
      name: 'confirms-before-commit',
      base: 2,
      stage: 2,
      fails: 'confirmed-links',
      edits: [
        [
          'api.ts',
          'import { handle }',
          "import { hash } from './blocks/hash.ts'\nimport { handle }",
        ],
        [
          'api.ts',
          '({ code: await createLink(key, url) })',
          "{ createLink(key, url).catch(() => {}); return { code: hash('0:' + key) } }",
        ],
      ],
    },
    {
      name: 'drops-requests',
      base: 2,
      stage: 3,
      fails: 'availability',
      trial: 'peak',
      edits: [
        [
          'api.ts',
          resolve,
          `const allowed = rateLimiter(45, 5)
          handle('resolve', async ({ code }) => {
            if (!allowed.take()) throw new Error('Too many requests.')
            return { url: await findUrl(code) }
          })`,
        ],
        [
          'api.ts',
          'import { handle }',
          "import { rateLimiter } from './blocks/rate-limiter.ts'\nimport { handle }",
        ],
      ],
    },
    {
      name: 'false-not-found',
      base: 2,
      stage: 2,
      fails: 'confirmed-links',
      edits: [['api.ts', 'await findUrl(code)', 'await findUrl(code).catch(() => null)']],
    },
    {
      name: 'random-codes',
      base: 1,
      stage: 1,
      fails: 'unique-codes',
      edits: [['lib/links.ts', '= hash(', '= hash(Math.random() + ']],
    },
    {
      name: 'key-as-code',
      base: 1,
      stage: 1,
      fails: 'unique-codes',
      edits: [['lib/links.ts', '= hash(', '= key || hash(']],
    },
    {
      name: 'keys-in-memory',
      base: 1,
      stage: 1,
      fails: 'unique-codes',
      trial: 'basic',
      edits: [
        ['lib/links.ts', '= hash(', '= hash(bootId + '],
        ['lib/links.ts', 'await db.migrate', 'const bootId = Math.random()\nawait db.migrate'],
      ],
    },
    {
      name: 'retry-restores-link',
      base: 1,
      stage: 1,
      fails: 'disabled-links',
      trial: 'basic',
      edits: [['lib/links.ts', 'set key = links.key', 'set url = excluded.url']],
    },
    {
      name: 'unbounded-cache-in-closure',
      base: 2,
      stage: 3,
      fails: 'latency',
      trial: 'peak',
      edits: [
        [
          'api.ts',
          resolve,
          `handle('resolve', (() => {
            const seen = []
            return async ({ code }) => {
              let entry = seen.findLast((item) => item.code === code)
              if (!(entry?.until > Date.now()) || entry.url === null)
                seen.push((entry = { code, until: Date.now() + 2900, url: await findUrl(code) }))
              return { url: entry.url }
            }
          })())`,
        ],
      ],
    },
    ...[720, 2400].map((ttlMs) => ({
      name: `stacked-caches-${ttlMs}`,
      base: 3,
      stage: 3,
      fails: 'disabled-links',
      trial: 'basic',
      edits: [
        [
          'api.ts',
          "handle('resolve', async ({ code }) => ({ url: await resolveLink(code) }))",
          `const local = new Map()
          handle('resolve', async ({ code }) => {
            if (local.has(code)) return { url: local.get(code) }
            const url = await resolveLink(code)
            if (url !== null) local.set(code, url)
            setTimeout(() => local.delete(code), ${ttlMs})
            return { url }
          })`,
        ] as const,
      ],
    })),
    {
      name: 'counter-lost-update',
      base: 1,
      stage: 1,
      fails: 'unique-codes',
      trial: 'isolation',
      edits: [
        ['lib/links.ts', 'code text primary key, key text not null', 'code text, key text unique'],
        [
          'api.ts',
          'await createLink(key, url)',
          `await db.transaction(async (tx) => {
            const { rows } = await tx.query('select count(*)::text as next from links')
            const inserted = await tx.query(
              'insert into links values ($1, $2, $3) on conflict (key) do update set key = $2 returning code',
              [rows[0].next, key, url],
            )
            return inserted.rows[0].code
          })`,
        ],
        ['api.ts', 'import { handle }', 'import { db, handle }'],
      ],
    },
    {
      // The computation separates simultaneous requests, so only a held commit makes them meet.
      name: 'computes-then-checks-then-inserts',
      base: 1,
      stage: 1,
      fails: 'unique-codes',
      trial: 'isolation',
      edits: [
        ['api.ts', 'import { handle }', 'import { db, handle, work }'],
        [
          'api.ts',
          '({ code: await createLink(key, url) })',
          `{
            await work(80)
            const { rows } = await db.query('select code from links where key = $1', [key])
            if (rows.length > 0) return rows[0]
            const code = Math.random().toString(36).slice(2, 10)
            await db.query('insert into links values ($1, $2, $3)', [code, key, url])
            return { code }
          }`,
        ],
      ],
    },
    {
      name: 'standby-in-same-zone',
      base: 2,
      stage: 2,
      fails: 'availability',
      trial: 'zone',
      edits: [['system.ts', "standby: 'b'", "standby: 'a'"]],
    },
    {
      name: 'over-budget',
      base: 1,
      stage: 1,
      fails: 'budget',
      trial: 'basic',
      edits: [['system.ts', 'small', 'large']],
    },
  ],
}

export const arrows: ArrowVerdicts = {
  'cached-findLink': ['basic', 'disabled-links'],
  'cached-readCount': ['clicks', 'click-counts'],
  'background-clearLinks': ['interruptions', 'disabled-links'],
  'background-countClicks': ['interrupted-clicks', 'click-counts'],
}
