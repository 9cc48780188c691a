/** Groups the history by video. */
import type { History, JudgingContext, Operation } from '../judge/history.ts'
import { selectAnswered } from '../judge/history.ts'
import type { Defect, IssuedToken, StoredChunk } from '../judge/media.ts'
import { type FileUpload, uploadMethod } from './transfer-records.ts'

type Upload = Operation<FileUpload, { video?: unknown } | null>
export type Read = Operation<{ video: string }, Record<string, unknown> | null>

/** The field of each read's response that holds its result. */
const resultFields: Record<string, string> = {
  status: 'status',
  manifest: 'manifest',
  playback: 'urls',
}

export interface Video {
  readonly id: string
  readonly chunks: readonly string[]
  readonly confirmedMs: number
  readonly defect: Defect | undefined
  /** The answered reads, in the order in which they started. */
  readonly reads: readonly Read[]
}

/** Returns the files that users have stored, by the key of their upload. */
export const readFiles = (history: History): Map<string, FileUpload> =>
  new Map(
    selectAnswered<FileUpload, unknown>(history, uploadMethod).map(({ args }) => [args.key, args]),
  )

/** Returns the confirmed uploads of both kinds in the order of their confirmation. */
export function selectUploads(history: History): Upload[] {
  const files = readFiles(history)
  const completed = (selectAnswered(history, 'completeUpload') as Upload[])
    .filter(({ args }) => files.has(args.key))
    .map((upload) => ({ ...upload, args: files.get(upload.args.key)! }))
  const uploads = [...(selectAnswered(history, 'upload') as Upload[]), ...completed]
  return uploads.sort((a, b) => a.endMs - b.endMs)
}

export const selectReads = (history: History): Read[] =>
  history.filter(({ ok, method }) => ok && method in resultFields) as Read[]

export const getResult = ({ method, answer }: Read): unknown => answer?.[resultFields[method]!]

/** Returns the tokens that `media` has issued, by keys of the form `chunk/kind`. */
export function readTokens({ externalRecords }: JudgingContext): Map<string, string> {
  const issued = externalRecords<IssuedToken>('media', 'issued')
  return new Map(issued.map(({ value }) => [`${value.chunk}/${value.kind}`, value.token]))
}

export const hasStatus = (read: Read, status: string): boolean =>
  read.method === 'status' && getResult(read) === status

export const hasManifest = (read: Read): boolean =>
  read.method === 'manifest' && getResult(read) !== null

export const isPublished = (read: Read): boolean =>
  read.method === 'status' ? hasStatus(read, 'ready') : getResult(read) !== null

export function readVideos(history: History, { externalRecords }: JudgingContext): Video[] {
  const defective = externalRecords<StoredChunk>('media', 'defective').map(({ value }) => value)
  const reads = selectReads(history)
  const videos = new Map<string, Video>()
  for (const { args, answer, endMs } of selectUploads(history)) {
    const id = answer?.video
    if (typeof id !== 'string' || videos.has(id)) continue
    videos.set(id, {
      id,
      chunks: args.chunks,
      confirmedMs: endMs,
      defect: defective.find(({ chunk }) => args.chunks.includes(chunk))?.defect ?? undefined,
      reads: reads.filter((read) => read.args.video === id),
    })
  }
  return [...videos.values()]
}
