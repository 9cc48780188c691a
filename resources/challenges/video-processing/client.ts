/** The workload: uploaders who poll until their video is finished, and viewers. */
import { call, random, sleep } from 'orrery'
import type { Defect, StoredChunk } from '../judge/media.ts'
import type { SubjectFactory } from '../judge/probe.ts'
import type { Session } from '../judge/session.ts'
import { randomToken, runWorkload, saltedInteger } from '../judge/workload.ts'
import type { FileUpload } from './transfer-records.ts'
import { getSegment, putFile } from './transfers.ts'

const pollIntervalMs = 500
const regularChunks = 4
const longChunks = 60
/** The long video arrives just before this regular upload, which is soon after the warm-up. */
const longVideoArrival = 5

const confirmed = new Map<string, FileUpload>()
let videoCount = 0

const createId = (): string => randomToken() + randomToken()

/** The pattern is fixed, so that even a trial with few uploads has each kind of video. */
function chooseDefect(session: Session, n: number): Defect | null {
  if (n % 10 === 3) return 'prohibited'
  return n % 10 === 2 && session.setting('hasCorruptVideos') ? 'corrupt' : null
}

async function storeChunks(size: number, defect: Defect | null): Promise<string[]> {
  const position = random.integer(0, size - 1)
  const stored = Array.from(
    { length: size },
    (_, i): StoredChunk => ({ chunk: createId(), defect: i === position ? defect : null }),
  )
  await call('media', 'store', { chunks: stored, salt: saltedInteger(100_000_000, 999_999_999) })
  return stored.map(({ chunk }) => chunk)
}

/** Every deadline is a multiple of the interval, so one request is sent exactly at it. */
async function pollStatus(session: Session, video: string): Promise<void> {
  for (let dueMs = performance.now(); dueMs < session.timeline.quietMs; dueMs += pollIntervalMs) {
    if (dueMs < performance.now()) continue
    await sleep(dueMs - performance.now())
    const { ok, answer } = await session.send<{ status?: unknown } | null>('status', { video })
    if (!ok || answer?.status === 'processing') continue
    await session.send('manifest', { video })
    return
  }
}

function submit(session: Session, upload: FileUpload) {
  type Answer = { video?: unknown } | null
  if (!session.setting('hasFiles')) return session.send<Answer>('upload', upload)
  return session.send<Answer>('completeUpload', { key: upload.key })
}

async function storeFile(session: Session, upload: FileUpload): Promise<boolean> {
  const { key } = upload
  const { ok, answer } = await session.send<{ url?: unknown } | null>('createUpload', { key })
  return ok && putFile(session, answer?.url, upload)
}

async function watch(session: Session, video: string): Promise<void> {
  const { answer } = await session.send<{ urls?: unknown } | null>('playback', { video })
  if (!Array.isArray(answer?.urls)) return
  const position = random.integer(0, regularChunks - 1)
  await getSegment(session, answer.urls[position], { video, position })
}

async function auditFiles(session: Session): Promise<void> {
  for (const video of [...confirmed.keys()].slice(-3)) await watch(session, video)
  // An upload whose file was never sent must not become a video.
  const key = createId()
  await session.send('createUpload', { key })
  await session.send('completeUpload', { key })
}

async function sendUpload(session: Session, upload: FileUpload): Promise<void> {
  const { answer } = await submit(session, upload)
  const video = answer?.video
  if (typeof video !== 'string' || confirmed.has(video)) return
  confirmed.set(video, upload)
  await pollStatus(session, video)
}

async function uploadVideo(session: Session, size: number): Promise<unknown> {
  const isLong = size === longChunks
  const n = isLong ? 0 : ++videoCount
  const upload = { key: createId(), chunks: await storeChunks(size, chooseDefect(session, n)) }
  if (session.setting('hasFiles') && !(await storeFile(session, upload))) return
  const isRepeated = n % 5 === 4 || session.setting('simultaneousClips') > 0
  return Promise.all([sendUpload(session, upload), isRepeated && sendUpload(session, upload)])
}

const createClip: SubjectFactory = async (session) => {
  const upload = { key: createId(), chunks: await storeChunks(1, null) }
  if (session.setting('hasFiles') && !(await storeFile(session, upload))) return undefined
  let video: string | undefined
  async function write() {
    const { answer } = await submit(session, upload)
    if (typeof answer?.video === 'string') video = answer.video
    return video !== undefined
  }
  const hasField = (method: string) => async () =>
    video === undefined
      ? undefined
      : session.read<Record<string, unknown>>(method, { video }, (answer) =>
          Boolean(answer[method]),
        )
  async function playback() {
    if (video === undefined) return undefined
    const { ok, answer } = await session.send<{ urls?: unknown } | null>('playback', { video })
    if (!ok) return undefined
    return (
      Array.isArray(answer?.urls) && getSegment(session, answer.urls[0], { video, position: 0 })
    )
  }
  const reads = { status: hasField('status'), manifest: hasField('manifest'), playback }
  return { key: upload.key, write, reads }
}

runWorkload({
  subjects: { upload: createClip, completeUpload: createClip },
  setup: (session) => uploadVideo(session, session.setting('hasFiles') ? regularChunks : 1),
  traffic(session) {
    const recent = [...confirmed.keys()].slice(Math.random() < 0.8 ? -3 : 0)
    const video = recent.length === 0 || Math.random() < 0.05 ? createId() : random.pick(recent)
    if (!session.setting('hasFiles'))
      return session.send(random.pick(['status', 'manifest']), { video })
    // The first video is the popular one.
    const [popular = video] = confirmed.keys()
    return watch(session, Math.random() < 0.8 ? popular : video)
  },
  streams: {
    async uploads(session, n) {
      const clips = session.setting('simultaneousClips')
      if (clips > 0)
        return Promise.all(Array.from({ length: clips }, () => uploadVideo(session, 1)))
      const hasLong = n === longVideoArrival && session.setting('longDeadlineMs') > 0
      return Promise.all([
        hasLong && uploadVideo(session, longChunks),
        uploadVideo(session, regularChunks),
      ])
    },
  },
  fault: (session) => uploadVideo(session, 1),
  async audit(session) {
    // The newest videos come first, because they are the most likely to be unfinished.
    const videos = [...confirmed.keys(), createId()].reverse().map((video) => ({ video }))
    await session.sendAll('status', videos, 4)
    await session.sendAll('manifest', videos, 4)
    // A repeated upload must keep its ID, and it must not start the processing again.
    for (const [video, upload] of [...confirmed].slice(0, 1)) {
      await submit(session, upload)
      await session.send('status', { video })
    }
    if (session.setting('hasFiles')) await auditFiles(session)
  },
})
