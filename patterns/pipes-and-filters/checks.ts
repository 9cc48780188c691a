import {
  always,
  type CallView,
  compare,
  eventually,
  type MessageView,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { copyrightedAudio } from './lab.ts'

export const requestRules: RequestRules = {
  'POST /videos': {
    isValid: ({ body }) =>
      typeof body.videoId === 'string' &&
      body.videoId.length <= 64 &&
      typeof body.audio === 'string',
    identify: ({ body }) => body.videoId,
  },
}

/** Replaces some fields of a call. A copy would lose the others, because they are getters. */
const withFields = (call: CallView, fields: Partial<CallView>): CallView =>
  new Proxy(call, { get: (_, key) => Reflect.get(key in fields ? fields : call, key) })

/** Replaces the payload and the result of a call with the JSON bodies. */
const decode = (call: CallView): CallView =>
  withFields(call, { payload: call.http?.request.json ?? {}, result: call.http?.response?.json })

/** Lists the uploads, except for repetitions of an accepted one. */
export function listUploads(run: Run): CallView[] {
  const uploads = new Map<string, CallView>()
  for (const request of run.requests('POST /videos')) {
    const upload = decode(request)
    const { videoId } = upload.payload
    if (uploads.get(videoId)?.outcome !== 'ok') uploads.set(videoId, upload)
  }
  return [...uploads.values()]
}

export const listOutcomes = (run: Run): MessageView[] =>
  [...run.published('video.published'), ...run.published('video.flagged')].sort(
    (a, b) => a.event - b.event,
  )

/** Returns the first outcome of each video. */
function indexOutcomes(run: Run): Map<string, MessageView> {
  return new Map(
    listOutcomes(run)
      .reverse()
      .map((outcome) => [outcome.payload?.videoId, outcome]),
  )
}

/** Returns the time from each upload to its outcome, or to the end of the run if it has none. */
function listLatencies(run: Run): number[] {
  const outcomes = indexOutcomes(run)
  return listUploads(run).map(
    ({ payload, sentMs }) => (outcomes.get(payload.videoId)?.atMs ?? run.endMs) - sentMs,
  )
}

export const maxLatencyMs = (run: Run): number => Math.ceil(Math.max(0, ...listLatencies(run)))
const burstThroughput = (run: Run): number => (1_000 * listUploads(run).length) / maxLatencyMs(run)

export const listTranslations = (run: Run, videoId: string): CallView[] =>
  run
    .calls('translator')
    .filter(({ http }) => http?.request.json?.videoId === videoId)
    .map(decode)

export function findLateVideos(run: Run, limitMs: number): Witness[] {
  const outcomes = indexOutcomes(run)
  // The deadline applies to the creators' burst.
  return listUploads(run)
    .filter(({ from }) => from === 'creators')
    .flatMap(({ payload: { videoId }, sentMs, event }) => {
      const outcome = outcomes.get(videoId)
      if (!outcome)
        return {
          event,
          because: `${videoId} was not completed; expected an outcome`,
          subject: videoId,
        }
      const latencyMs = Math.ceil(outcome.atMs - sentMs)
      const because = `${videoId} took ${latencyMs} ms; expected at most ${limitMs} ms`
      return latencyMs > limitMs
        ? { event: outcome.event, because, requirement: 'fast-burst', subject: videoId }
        : []
    })
}

/** A video may be dead-lettered only after its translation has kept failing for 3 s. */
export function findLostVideos(run: Run): Witness[] {
  const outcomes = indexOutcomes(run)
  return listUploads(run).flatMap(({ payload: { videoId }, outcome, event, request, http }) => {
    if (outcome !== 'ok' || outcomes.has(videoId)) return []
    if (http!.status! >= 400) {
      const because = `${videoId} was rejected with the status ${http!.status}; expected it to be accepted`
      return { event, because, subject: videoId }
    }
    const deadLetter = run.events('deadLetter').find((entry) => entry.request === request)
    if (!deadLetter) {
      const because = `${videoId} was accepted but has no outcome; expected it to be published, flagged, or dead-lettered`
      return { event, because, subject: videoId }
    }
    if (
      deadLetter.payload.exchange === null ||
      !run
        .events('route')
        .some((route) => route.request === request && route.event > deadLetter.event)
    ) {
      const because = `${videoId} was discarded at the delivery limit; expected it in a dead-letter queue`
      return { event: deadLetter.event, because, subject: videoId }
    }
    const calls = listTranslations(run, videoId)
    const retriedMs = (calls.at(-1)?.sentMs ?? 0) - (calls[0]?.sentMs ?? 0)
    if (retriedMs >= 3_000 && calls.at(-1)?.outcome !== 'ok') return []
    const because = `${videoId} was dead-lettered too early; expected that only after 3 s of failed translations`
    return { event: deadLetter.event, because, subject: videoId }
  })
}

/** Serializes an outcome so that the order of its properties does not matter. */
const serialize = (payload: object): string => JSON.stringify(Object.entries(payload).sort())

const listFiles = (videoId: string): string[] =>
  ['1080p', '720p', '480p'].flatMap((resolution) =>
    ['mp4', 'webm'].map((container) => `${videoId}/${resolution}.${container}`),
  )

/** Compares each outcome with the results that existed when the outcome was published. */
function findWrongOutcomes(run: Run): Witness[] {
  const firstOutcomes = indexOutcomes(run)
  const uploads = listUploads(run)
  return listOutcomes(run).flatMap(({ payload, event, name, id }) => {
    const videoId: string = payload?.videoId
    const violation = (problem: string): Witness => ({
      event,
      because: `${videoId} ${problem}`,
      subject: videoId,
    })
    if (!uploads.some((upload) => upload.payload.videoId === videoId))
      return violation('has an outcome; expected outcomes only for uploaded videos')
    const results = run
      .published('parts')
      .filter((part) => !part.from.startsWith('publisher'))
      .filter((part) => part.event < event && part.payload?.videoId === videoId)
      .map((part) => part.payload.result ?? {})
    const missing = ['files', 'subtitlesUrl', 'isInfringing'].find((key) =>
      results.every((result) => result[key] === undefined),
    )
    if (missing) return violation(`has an outcome before its \`${missing}\`; expected all results`)
    const first = firstOutcomes.get(videoId)
    if (first?.id !== id || serialize(first.payload) !== serialize(payload))
      return violation('has two different outcomes; expected the same message ID and content')
    if (listOutcomes(run).some((other) => other.id === id && other.payload?.videoId !== videoId))
      return violation('shares its message ID with another video; expected a unique ID')
    const urls = listTranslations(run, videoId).map(({ result }) => result?.url)
    const isFlagged = name === 'video.flagged'
    const subtitles = isFlagged ? results : [payload]
    if (!subtitles.some(({ subtitlesUrl }) => subtitlesUrl && urls.includes(subtitlesUrl)))
      return violation("was completed with the wrong subtitles; expected the translator's URL")
    if (!isFlagged && JSON.stringify(payload.files) !== JSON.stringify(listFiles(videoId)))
      return violation("was published with the wrong files; expected the encoder's list of files")
    return []
  })
}

function findWrongVerdicts(run: Run): Witness[] {
  const audio = new Map(listUploads(run).map(({ payload }) => [payload.videoId, payload.audio]))
  return listOutcomes(run).flatMap(({ payload, name, event }) => {
    const isInfringing = copyrightedAudio.includes(audio.get(payload?.videoId))
    const expected = isInfringing ? 'video.flagged' : 'video.published'
    const because = `${payload?.videoId} was sent to \`${name}\`; expected \`${expected}\``
    return name === expected ? [] : { event, because, subject: payload?.videoId }
  })
}

export default [
  eventually('every video is completed within 1.2 s', (run) => findLateVideos(run, 1_200), {
    id: 'burst-deadline',
    role: 'performance',
    scenarios: ['premiere'],
    // Above 20 ms, the subtitles filter is slower than the transcoder and sets the pace.
    when: (run) => run.knobs.translationMs <= 20,
  }),
  eventually('every accepted video is published, flagged, or dead-lettered', findLostVideos, {
    id: 'every-film-published-flagged',
    role: 'invariant',
  }),
  always('only infringing videos are flagged, and none is published', findWrongVerdicts, {
    id: 'no-film-somebody-else',
    role: 'invariant',
    cannotJudge: ['repeats', 'messages'],
  }),
  always('each outcome is complete, and its duplicates are identical', findWrongOutcomes, {
    id: 'complete-outcomes',
    role: 'invariant',
    cannotJudge: ['messages'],
  }),
  sometimes(
    'one transcoder limits throughput to 25 videos per second',
    (run) => {
      const rate = burstThroughput(run)
      const because = `the pipeline completed ${rate.toFixed(1)} videos per second`
      return rate > 23 && rate <= 25 ? { event: listOutcomes(run).at(-1)?.event, because } : []
    },
    {
      id: 'busiest-machine-sets-pace',
      scenarios: ['premiere'],
      when: (run) => run.knobs.transcoders === 1 && run.knobs.translationMs === 10,
      never: 'The throughput was not limited to 25 videos per second',
    },
  ),
  sometimes(
    'the broker redelivers a video to the transcoder',
    (run) =>
      run
        .deliveries('to-transcode')
        .filter(({ attempt, to }) => attempt > 1 && to.startsWith('transcode'))
        .map(({ event, payload }) => ({ event, because: `${payload.videoId} was redelivered` })),
    {
      id: 'film-transcoded-again',
      scenarios: ['failures'],
      never: 'The broker never redelivered a video to the transcoder',
    },
  ),
  compare('on the same machines, the pipeline has 30% more throughput than the monolith', {
    id: 'pipeline-uses-gpu',
    runs: { naive: { variant: 'naive' }, pattern: { variant: 'pattern' } },
    measure: burstThroughput,
    unit: 'videos/s',
    holds: ({ naive, pattern }) => pattern > 1.3 * naive,
  }),
  compare('if all machines are equally fast, the monolith has more throughput', {
    id: 'monolith-on-equal-machines',
    runs: {
      naive: { variant: 'naive', knobs: { gpuSpeedup: 1 } },
      pattern: { variant: 'pattern', knobs: { gpuSpeedup: 1 } },
    },
    measure: burstThroughput,
    unit: 'videos/s',
    holds: ({ naive, pattern }) => naive > 1.5 * pattern,
  }),
  compare('only scaling the bottleneck raises throughput', {
    id: 'scale-the-bottleneck',
    runs: {
      base: {},
      twoEncoders: { knobs: { encoders: 2 } },
      twoTranscoders: { knobs: { transcoders: 2 } },
      threeTranscoders: { knobs: { transcoders: 3 } },
    },
    measure: burstThroughput,
    unit: 'videos/s',
    holds: ({ base, twoEncoders, twoTranscoders, threeTranscoders }) =>
      twoEncoders < 1.02 * base &&
      twoTranscoders > 1.25 * base &&
      threeTranscoders < 1.02 * twoTranscoders,
  }),
  compare('four transcoding filters have lower latency than one or eight', {
    id: 'granularity',
    runs: {
      one: { variant: 'split-transcode', scenario: 'steady-uploads', knobs: { transcoders: 1 } },
      four: { variant: 'split-transcode', scenario: 'steady-uploads', knobs: { transcoders: 4 } },
      eight: { variant: 'split-transcode', scenario: 'steady-uploads', knobs: { transcoders: 8 } },
    },
    measure: (run) => run.mean(listLatencies(run)),
    unit: 'ms',
    holds: ({ one, four, eight }) => four < 0.9 * one && four < 0.9 * eight,
  }),
]
