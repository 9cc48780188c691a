/**
 * A service with media operations. It never crashes, and the judge reads the changes to its
 * `state`. The caller pays the CPU time of each operation, as set by `callCpuMs`.
 */
import { handle, random, state } from 'orrery'

export type Defect = 'corrupt' | 'prohibited'

export interface StoredChunk {
  chunk: string
  defect: Defect | null
}

/** `kind` is a resolution, `thumbnail`, or `subtitles`. */
export interface IssuedToken {
  chunk: string
  kind: string
  token: string
}

const resolutions = ['360p', '720p', '1080p']
const defects = new Map<string, Defect | null>()
const tokens = new Map<string, string>()
/** Depends on the design's code, so that recorded tokens are useless. */
let tokenSalt = 0

/** Returns six letters and digits. */
function createToken(): string {
  const [min, count] = [36 ** 5, 36 ** 6 - 36 ** 5]
  return (min + ((random.integer(0, count - 1) + tokenSalt) % count)).toString(36)
}

function getDefect(chunk: string): Defect | null {
  const defect = defects.get(chunk)
  if (defect === undefined) throw new Error('chunk must be one of the chunk IDs of an upload.')
  return defect
}

function issueToken(chunk: string, kind: string): { token: string } {
  getDefect(chunk)
  const key = `${chunk}/${kind}`
  const token = tokens.get(key) ?? createToken()
  if (!tokens.has(key)) state.issued = { chunk, kind, token } satisfies IssuedToken
  tokens.set(key, token)
  return { token }
}

// The users store their chunks here first, so a chunk ID reveals nothing about its content.
handle('store', ({ chunks, salt }: { chunks: StoredChunk[]; salt: number }, { from }) => {
  if (from !== 'users') throw new Error('Only the users can store chunks.')
  tokenSalt = salt
  for (const { chunk, defect } of chunks) {
    defects.set(chunk, defect)
    if (defect !== null) state.defective = { chunk, defect } satisfies StoredChunk
  }
})

handle('transcode', ({ chunk, resolution }: { chunk: string; resolution: string }) => {
  if (!resolutions.includes(resolution))
    throw new Error(`resolution must be one of ${resolutions.join(', ')}.`)
  if (getDefect(chunk) === 'corrupt')
    throw Object.assign(new Error(`The chunk ${chunk} is corrupt.`), { code: 'corrupt' })
  return issueToken(chunk, resolution)
})

handle('thumbnail', ({ chunk }: { chunk: string }) => issueToken(chunk, 'thumbnail'))

handle('transcribe', ({ chunk }: { chunk: string }) => issueToken(chunk, 'subtitles'))

handle('moderate', ({ chunk }: { chunk: string }) => {
  const allowed = getDefect(chunk) !== 'prohibited'
  state.moderated = { chunk }
  return { allowed }
})
