import type { ChallengeCases } from '../design-cases.ts'

const videos = 'lib/videos.ts'
const insert = 'await db.query(sql, [key, chunks])'
const basic = { base: 1, stage: 1, trial: 'basic' }

/** Allocates video IDs from a counter that a transaction reads and then writes. */
const readThenWrite = [
  [
    videos,
    'create table videos (',
    `create table counter (n int); insert into counter values (0);
    create table ids (key text primary key, video text);
    create table videos (`,
  ],
  [
    videos,
    `${insert}\n  return { video: key }`,
    `return db.transaction(async (tx) => {
      const { n } = (await tx.query('select n + 1 as n from counter')).rows[0]
      await tx.query('update counter set n = $1', [n])
      const { rows } = await tx.query(
        'insert into ids values ($1, $2) on conflict (key) do update set key = $1 returning video',
        [key, String(n)])
      await tx.query(sql, [rows[0].video, chunks])
      return rows[0]
    })`,
  ],
] as const

export const cases: ChallengeCases = {
  nextStageFailures: ['deadline', 'deadline', 'deadline'],
  designs: [
    { name: 'separate-queues', base: 4, stage: 4 },
    {
      name: 'memory-only',
      ...basic,
      fails: 'confirmed-uploads',
      files: {
        'api.ts': `import { handle } from 'orrery'
          import { buildManifest } from './lib/manifest.ts'
          const videos = new Map()
          handle('upload', ({ key, chunks }) => {
            if (!videos.has(key)) videos.set(key, { id: key, chunks, status: 'processing' })
            return { video: key }
          })
          handle('status', ({ video }) => ({ status: videos.get(video)?.status ?? null }))
          handle('manifest', ({ video }) => ({ manifest: videos.get(video)?.manifest ?? null }))
          handle('claim', () => [...videos.values()].find((v) => v.status === 'processing') ?? null)
          handle('complete', ({ id, outputs }) => Object.assign(videos.get(id), {
            status: outputs ? 'ready' : 'rejected', manifest: outputs && buildManifest(outputs) }))`,
      },
    },
    {
      name: 'confirms-before-commit',
      base: 2,
      stage: 2,
      fails: 'confirmed-uploads',
      edits: [[videos, insert, 'db.query(sql, [key, chunks]).catch(() => {})']],
    },
    {
      name: 'drops-requests',
      ...basic,
      fails: 'availability',
      edits: [[videos, insert, `if (chunks.length > 1) throw new Error('Overloaded.')\n${insert}`]],
    },
    {
      name: 'not-found-until-finished',
      ...basic,
      fails: 'confirmed-uploads',
      edits: [
        [
          videos,
          "where id = $1', [video]",
          "where id = $1 and status <> $2', [video, 'processing']",
        ],
      ],
    },
    {
      name: 'invents-unknown-videos',
      ...basic,
      fails: 'confirmed-uploads',
      edits: [[videos, 'rows[0]?.status ?? null', "rows[0]?.status ?? 'processing'"]],
    },
    {
      name: 'lost-update',
      ...basic,
      fails: 'one-video-per-key',
      trial: 'isolation',
      edits: readThenWrite,
    },
    {
      name: 'ignores-key',
      ...basic,
      fails: 'one-video-per-key',
      edits: [[videos, insert, `key = crypto.randomUUID()\n${insert}`]],
    },
    {
      name: 'repeated-upload-starts-over',
      ...basic,
      fails: 'final-status',
      edits: [[videos, "do nothing'", "(id) do update set status = default'"]],
    },
    {
      name: 'withholds-manifest',
      ...basic,
      fails: 'final-status',
      edits: [[videos, 'rows.length > 0', 'false']],
    },
    {
      name: 'chunks-out-of-order',
      ...basic,
      fails: 'complete-manifest',
      edits: [['lib/manifest.ts', 'listTokens(name)]', 'listTokens(name).reverse()]']],
    },
    {
      name: 'transcodes-one-resolution',
      ...basic,
      fails: 'complete-manifest',
      edits: [['lib/pipeline.ts', '{ chunk, resolution }', "{ chunk, resolution: '360p' }"]],
    },
    {
      name: 'publishes-prohibited-videos',
      ...basic,
      fails: 'moderation',
      edits: [['lib/pipeline.ts', 'if (!allowed) return null', '']],
    },
    {
      name: 'moderates-first-chunk-only',
      ...basic,
      fails: 'moderation',
      edits: [
        ['lib/pipeline.ts', '{ allowed } = ', '{ allowed } = position > 0 ? { allowed: true } : '],
      ],
    },
    {
      name: 'rejects-everything',
      ...basic,
      fails: 'justified-rejection',
      edits: [['lib/pipeline.ts', 'if (!allowed) return null', 'return null']],
    },
    {
      name: 'never-processes',
      ...basic,
      fails: 'deadline',
      edits: [['api.ts', 'rows[0] ?? null', 'null']],
    },
    {
      name: 'leases-never-expire',
      base: 2,
      stage: 2,
      fails: 'finished',
      edits: [['api.ts', 'leased_until < now()', "leased_until = '-infinity'"]],
    },
    {
      name: 'retries-corrupt-videos',
      base: 2,
      stage: 2,
      fails: 'finished',
      edits: [['lib/process-chunk.ts', "=== 'corrupt'", "=== 'never'"]],
    },
    {
      name: 'one-worker-per-video',
      base: 2,
      stage: 3,
      fails: 'deadline',
      edits: [['system.ts', 'replicas: 3', 'replicas: 14']],
    },
    {
      name: 'postpones-long-video',
      base: 4,
      stage: 4,
      fails: 'long-deadline',
      edits: [
        ['lib/claim-chunks.ts', 'leased_until < now()', 'leased_until < now() and position < 10'],
      ],
    },
  ],
}
