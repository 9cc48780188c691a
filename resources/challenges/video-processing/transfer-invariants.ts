/** The invariants of the files that users upload and of the segments that they download. */
import type { History, Invariant, JudgingContext, Violation } from '../judge/history.ts'
import { describeWhen, formatValue, selectAnswered, selectSent } from '../judge/history.ts'
import { type Download, downloadMethod, uploadMethod } from './transfer-records.ts'
import { getResult, readFiles, readTokens, readVideos } from './videos.ts'

const segmentBytes = 6_000_000
/** An edge has this long to fetch a segment after its first download has started. */
const fillMs = 1000

const selectDownloads = (history: History): Download[] => selectAnswered(history, downloadMethod)
const getDurationMs = ({ startMs, endMs }: Download): number => Math.ceil(endMs - startMs)

function findFailedTransfers(history: History, context: JudgingContext): Violation[] {
  const transfers = [...selectSent(history, uploadMethod), ...selectSent(history, downloadMethod)]
  return transfers.flatMap((at) => {
    const subject = at.method === uploadMethod ? 'An upload' : 'A download'
    return at.ok
      ? []
      : { at, reason: `${subject} failed ${describeWhen(at, context)}. ${at.error}` }
  })
}

function findMissingFiles(history: History): Violation[] {
  const files = readFiles(history)
  return selectAnswered<{ key: string }, { video?: unknown } | null>(history, 'completeUpload')
    .filter(({ args, answer }) => !files.has(args.key) && answer?.video !== null)
    .map((at) => ({ at, reason: `Upload ${at.args.key} was accepted, but it has no file` }))
}

function findWrongSegments(history: History, context: JudgingContext): Violation[] {
  const tokens = readTokens(context)
  const downloads = selectDownloads(history)
  return readVideos(history, context).flatMap(({ id, chunks, reads }) => {
    const lists = reads.flatMap((at) => {
      const urls = at.method === 'playback' ? getResult(at) : null
      if (urls === null || (Array.isArray(urls) && urls.length === chunks.length)) return []
      const needed = `Video ${formatValue(id)} needs ${chunks.length} URLs`
      return { at, reason: `${needed}, but its playback has ${formatValue(urls)}` }
    })
    const contents = downloads.flatMap((at) => {
      const { video, position } = at.args
      const { body, sizeBytes } = at.answer!
      const isIntact = body === tokens.get(`${chunks[position]}/720p`) && sizeBytes === segmentBytes
      if (video !== id || isIntact) return []
      const segment = `The segment at index ${position} of video ${formatValue(id)}`
      const actual = `has the body ${formatValue(body)} and ${sizeBytes} bytes`
      const expected = `it must have its chunk's 720p token and ${segmentBytes} bytes`
      return { at, reason: `${segment} ${actual}, but ${expected}` }
    })
    return [...lists, ...contents]
  })
}

/** Returns the download at the 95th percentile of those that an edge could have cached. */
function findP95Download(history: History): Download | undefined {
  const firstMs = new Map<string, number>()
  const repeated = selectDownloads(history).filter(({ args, startMs, phase }) => {
    const segment = `${args.video}/${args.position}`
    if (!firstMs.has(segment)) firstMs.set(segment, startMs)
    return phase !== 'audit' && startMs >= firstMs.get(segment)! + fillMs
  })
  repeated.sort((a, b) => getDurationMs(a) - getDurationMs(b))
  return repeated[Math.ceil(repeated.length * 0.95) - 1]
}

export const transferInvariants: Invariant[] = [
  {
    id: 'direct-transfer',
    appliesTo: ({ workload }) => Boolean(workload?.hasFiles),
    name: 'Files and segments are transferred directly and intact',
    findViolations: (history, context) => [
      ...findFailedTransfers(history, context),
      ...findMissingFiles(history),
      ...findWrongSegments(history, context),
    ],
  },
  {
    id: 'download-time',
    appliesTo: ({ workload }) => Boolean(workload?.hasFiles),
    name: 'Popular segments are downloaded on time',
    findViolations(history, { trial }) {
      const limitMs = trial.workload?.downloadMs
      const at = findP95Download(history)
      if (limitMs === undefined || at === undefined || getDurationMs(at) <= limitMs) return []
      const time = `The P95 time of repeated downloads is ${getDurationMs(at)} ms`
      return [{ at, reason: `${time}, but the limit is ${limitMs} ms` }]
    },
    measure(history, { trial }) {
      const limit = trial.workload?.downloadMs
      if (limit === undefined) return { value: 0, limit: 0, unit: 'violations' }
      const download = findP95Download(history)
      return { value: download ? getDurationMs(download) : 0, limit, unit: 'ms' }
    },
  },
]
