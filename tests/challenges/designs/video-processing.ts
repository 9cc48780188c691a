import type { ChallengeCases } from '../design-cases.ts'
import type { ArrowVerdicts } from '../one-arrow.ts'

const videos = 'api.ts'
const insert = "await db.query('insert into videos (id) values ($1) on conflict do nothing', [key])"
const enqueue = "await enqueue('videos', { video: key, chunks }, { timeoutMs: 900 })"
const basic = { base: 1, stage: 1, trial: 'basic' }
const playback = { base: 4, stage: 4, trial: 'playback' }
const longVideo = { base: 4, stage: 4, trial: 'long-video' }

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
    insert,
    `key = await db.transaction(async (tx) => {
      const { n } = (await tx.query('select n + 1 as n from counter')).rows[0]
      await tx.query('update counter set n = $1', [n])
      const { rows } = await tx.query(
        'insert into ids values ($1, $2) on conflict (key) do update set key = $1 returning video',
        [key, String(n)])
      return rows[0].video
    })
    ${insert}`,
  ],
] as const

export const cases: ChallengeCases = {
  nextStageFailures: ['deadline', 'deadline', 'deadline'],
  designs: [
    { name: 'one-database-batched', base: 3, stage: 3, variable: 'hasBacklog' },
    { name: 'one-database-batched', ...playback, fails: 'direct-transfer' },
    {
      name: 'uncacheable-segments',
      ...playback,
      fails: 'download-time',
      edits: [['lib/run-job.ts', 'max-age=86400', 'no-store']],
    },
    {
      name: 'wrong-segments',
      ...playback,
      fails: 'direct-transfer',
      edits: [['lib/run-job.ts', "'720p'", "'360p'"]],
    },
    {
      name: 'accepts-missing-files',
      ...playback,
      fails: 'direct-transfer',
      edits: [['api.ts', 'file === null', 'false']],
    },
    {
      name: 'reads-files-in-requests',
      ...playback,
      fails: 'availability',
      edits: [['api.ts', 'objects.head(', 'objects.get(']],
    },
    {
      name: 'memory-only',
      ...basic,
      fails: 'confirmed-uploads',
      files: {
        'api.ts': `import { enqueue, handle } from 'orrery'
          import { buildManifest } from './lib/manifest.ts'
          const videos = new Map()
          handle('upload', async ({ key, chunks }) => {
            if (!videos.has(key)) videos.set(key, { id: key, chunks, status: 'processing' })
            ${enqueue}
            return { video: key }
          })
          handle('status', ({ video }) => ({ status: videos.get(video)?.status ?? null }))
          handle('manifest', ({ video }) => ({ manifest: videos.get(video)?.manifest ?? null }))
          handle('complete', ({ video, outputs }) => Object.assign(videos.get(video), {
            status: outputs ? 'ready' : 'rejected', manifest: outputs && buildManifest(outputs) }))`,
      },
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
      edits: [[videos, enqueue, '']],
    },
    {
      name: 'acknowledges-before-processing',
      base: 2,
      stage: 2,
      fails: 'finished',
      edits: [
        [
          'worker.ts',
          "consume('videos', async",
          "consume('videos', (job) => void run(job).catch(() => {}))\nconst run = (async",
        ],
      ],
    },
    {
      name: 'too-few-bulk-workers',
      ...longVideo,
      fails: 'long-deadline',
      edits: [['system.ts', 'bulk: { replicas: 2', 'bulk: { replicas: 1']],
    },
  ],
}

export const arrows: ArrowVerdicts = {
  'cached-findVideo': ['basic', 'deadline'],
  'cached-signUpload': 'A signed URL is valid for 15 minutes, which is longer than the TTL.',
  'cached-findFile': 'A file is never deleted, and the cache stores no empty result.',
  'background-saveVideos': ['interruptions', 'confirmed-uploads'],
  'background-processChunks': ['interruptions', 'finished'],
  'background-saveOutputs': ['interruptions', 'finished'],
  'background-readFiles': ['interrupted-files', 'finished'],
  'background-saveSegments': ['interrupted-files', 'direct-transfer'],
}
