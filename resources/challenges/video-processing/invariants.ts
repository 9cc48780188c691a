import type { History, Invariant, JudgingContext, Violation } from '../judge/history.ts'
import { describeWhen, formatTime, formatValue } from '../judge/history.ts'
import { transferInvariants } from './transfer-invariants.ts'
import {
  getResult,
  hasManifest,
  hasStatus,
  isPublished,
  type Read,
  readTokens,
  readVideos,
  selectReads,
  selectUploads,
  type Video,
} from './videos.ts'

type Manifest = { thumbnail?: unknown; subtitles?: unknown; renditions?: Record<string, unknown> }

const statuses: readonly unknown[] = ['processing', 'ready', 'rejected']
const resolutions = ['360p', '720p', '1080p']

const isLong = ({ chunks }: Video): boolean => chunks.length > 4

/** Reports the first read of each video for which `explain` returns the rest of a sentence. */
function checkReads(
  history: History,
  context: JudgingContext,
  explain: (read: Read, video: Video) => string | undefined,
): Violation[] {
  return readVideos(history, context).flatMap((video) => {
    for (const at of video.reads) {
      const problem = explain(at, video)
      if (problem !== undefined) return { at, reason: `Video ${formatValue(video.id)} ${problem}` }
    }
    return []
  })
}

function findManifestProblem(
  manifest: Manifest | undefined,
  { chunks }: Video,
  tokens: ReadonlyMap<string, string>,
): string | undefined {
  const isToken = (value: unknown, position: number, kind: string) =>
    value !== undefined && value === tokens.get(`${chunks[position]}/${kind}`)
  if (!isToken(manifest?.thumbnail, 0, 'thumbnail'))
    return `has the thumbnail ${formatValue(manifest?.thumbnail)}, which is not the token for its first chunk`
  for (const kind of ['subtitles', ...resolutions]) {
    const list = kind === 'subtitles' ? manifest?.subtitles : manifest?.renditions?.[kind]
    if (!Array.isArray(list) || list.length !== chunks.length)
      return `needs ${chunks.length} tokens for ${kind}, but its manifest has ${formatValue(list)}`
    const index = list.findIndex((value, position) => !isToken(value, position, kind))
    if (index >= 0)
      return `has ${formatValue(list[index])} at index ${index} of ${kind}, which is not the token for that chunk`
  }
  return undefined
}

/** `setting` names the deadline in the trial's workload. A trial without it has no deadline. */
function createDeadline(
  identity: Pick<Invariant, 'id' | 'name'>,
  setting: string,
  appliesTo: (video: Video) => boolean,
): Invariant {
  const getAgeMs = (read: Read, video: Video) => Math.round(read.startMs - video.confirmedMs)
  const isLate = (read: Read, video: Video, limitMs: number) =>
    read.phase !== 'audit' && hasStatus(read, 'processing') && getAgeMs(read, video) >= limitMs

  /** The result exceeds the limit only if a response proves that the video was late. */
  function measureDuration(video: Video, limitMs: number): number {
    const polls = video.reads.filter(
      ({ method, phase }) => method === 'status' && phase !== 'audit',
    )
    const pending = polls.filter((read) => hasStatus(read, 'processing'))
    const finished = polls[pending.length === 0 ? 0 : polls.indexOf(pending.at(-1)!) + 1]
    const last = finished ?? pending.at(-1)
    const ageMs = last === undefined ? 0 : getAgeMs(last, video)
    if (!pending.some((read) => isLate(read, video, limitMs))) return Math.min(ageMs, limitMs)
    return finished === undefined ? Number.POSITIVE_INFINITY : Math.max(ageMs, limitMs + 1)
  }

  return {
    ...identity,
    findViolations(history, context) {
      const limitMs = context.trial.workload?.[setting]
      if (limitMs === undefined) return []
      return checkReads(history, context, (read, video) => {
        if (!appliesTo(video) || !isLate(read, video, limitMs)) return undefined
        const upload = `${formatTime(getAgeMs(read, video))} after its upload at ${formatTime(video.confirmedMs)}`
        const long = readVideos(history, context).find(isLong)
        const isBehind = long && !isLong(video) && long.confirmedMs < read.startMs
        const cause = isBehind ? `. The long video arrived at ${formatTime(long.confirmedMs)}` : ''
        return `was still processing ${upload}, but it must be finished within ${limitMs / 1000} s${cause}`
      })
    },
    measure(history, context) {
      const limit = context.trial.workload?.[setting]
      if (limit === undefined) return { value: 0, limit: 0, unit: 'violations' }
      const videos = readVideos(history, context).filter(appliesTo)
      const durations = videos.map((video) => measureDuration(video, limit))
      return { value: Math.max(0, ...durations), limit, unit: 'ms' }
    },
  }
}

export const invariants: Invariant[] = [
  {
    id: 'one-video-per-key',
    name: 'Each key has its own video ID',
    findViolations(history) {
      const ids = new Map<string, string>()
      const keys = new Map<string, string>()
      return selectUploads(history).flatMap((at): Violation | [] => {
        const { key } = at.args
        const id = at.answer?.video
        const got = `Upload ${key} got the video ID ${formatValue(id)}`
        if (typeof id !== 'string' || id === '')
          return { at, reason: `${got}, but an ID must be a non-empty string` }
        const [firstId, firstKey] = [ids.get(key) ?? id, keys.get(id) ?? key]
        ids.set(key, firstId)
        keys.set(id, firstKey)
        if (firstId !== id) return { at, reason: `${got} after it got ${formatValue(firstId)}` }
        return firstKey === key ? [] : { at, reason: `${got}, which belongs to upload ${firstKey}` }
      })
    },
  },
  {
    id: 'confirmed-uploads',
    name: 'Confirmed uploads are found, and unknown IDs are not',
    findViolations(history, context) {
      const known = new Set(readVideos(history, context).map(({ id }) => id))
      const invented = selectReads(history)
        .filter((at) => !known.has(at.args.video) && getResult(at) !== null)
        .map((at) => ({
          at,
          reason: `The ID ${at.args.video} is unknown, but its ${at.method} was ${formatValue(getResult(at))} instead of null`,
        }))
      const lost = checkReads(history, context, (read, { confirmedMs }) => {
        if (read.method !== 'status' || statuses.includes(getResult(read))) return undefined
        const status = `${formatValue(getResult(read))} ${describeWhen(read, context)}`
        return `was confirmed at ${formatTime(confirmedMs)}, but its status was ${status}`
      })
      return [...invented, ...lost]
    },
  },
  {
    id: 'final-status',
    name: '"Ready" and "rejected" are final',
    findViolations: (history, context) =>
      checkReads(history, context, (read, { reads }) => {
        const contradicts = (earlier: Read): boolean => {
          if (earlier.endMs > read.startMs) return false
          if (isPublished(earlier)) return !isPublished(read)
          if (!hasStatus(earlier, 'rejected')) return false
          return read.method === 'status' ? !hasStatus(read, 'rejected') : isPublished(read)
        }
        const earlier = reads.find(contradicts)
        if (earlier === undefined) return undefined
        const before = `${isPublished(earlier) ? 'published' : 'rejected'} at ${formatTime(earlier.endMs)}`
        const after = `${formatValue(getResult(read))} ${describeWhen(read, context)}`
        return `was ${before}, but its ${read.method} was ${after}`
      }),
  },
  {
    id: 'complete-manifest',
    name: 'A manifest has every token, in order',
    findViolations(history, context) {
      const tokens = readTokens(context)
      return checkReads(history, context, (read, video) =>
        hasManifest(read)
          ? findManifestProblem(getResult(read) as Manifest | undefined, video, tokens)
          : undefined,
      )
    },
  },
  {
    id: 'moderation',
    name: 'Only checked and acceptable videos are published',
    findViolations(history, context) {
      const checks = context.externalRecords<{ chunk: string }>('media', 'moderated')
      // The map keeps the first check of each chunk.
      const checkedMs = new Map(checks.reverse().map(({ value, at }) => [value.chunk, at.endMs]))
      return checkReads(history, context, (read, { chunks, defect }) => {
        if (!isPublished(read)) return undefined
        const published = `was published ${describeWhen(read, context)}`
        if (defect !== undefined) return `${published}, but it has a ${defect} chunk`
        const index = chunks.findIndex((chunk) => !(checkedMs.get(chunk)! <= read.endMs))
        return index < 0
          ? undefined
          : `${published}, but its chunk at index ${index} was not moderated`
      })
    },
  },
  {
    id: 'justified-rejection',
    name: 'Only prohibited and corrupt videos are rejected',
    findViolations: (history, context) =>
      checkReads(history, context, (read, { defect }) =>
        hasStatus(read, 'rejected') && defect === undefined
          ? `was rejected ${describeWhen(read, context)}, but none of its chunks is prohibited or corrupt`
          : undefined,
      ),
  },
  createDeadline(
    { id: 'deadline', name: 'Videos are finished on time' },
    'deadlineMs',
    (video) => !isLong(video),
  ),
  {
    ...createDeadline(
      { id: 'long-deadline', name: 'The long video is finished on time' },
      'longDeadlineMs',
      isLong,
    ),
    appliesTo: ({ workload }) => Boolean(workload?.longDeadlineMs),
  },
  {
    id: 'finished',
    name: 'Every video is finished before the audit',
    findViolations: (history, context) =>
      checkReads(history, context, (read, { confirmedMs }) =>
        read.phase === 'audit' && hasStatus(read, 'processing')
          ? `was confirmed at ${formatTime(confirmedMs)}, but the audit found it still processing ${describeWhen(read, context)}`
          : undefined,
      ),
  },
  ...transferInvariants,
]
