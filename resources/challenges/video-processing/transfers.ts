/** The transfers between the users and the object store or the CDN, which bypass the API. */
import type { SentRequest } from '../judge/history.ts'
import { formatValue } from '../judge/history.ts'
import type { Session } from '../judge/session.ts'
import {
  type Content,
  downloadMethod,
  type FileUpload,
  type Segment,
  uploadMethod,
} from './transfer-records.ts'

const fileBytesPerChunk = 10_000_000
const sizeHeader = 'x-simulated-size'

/** A service would pay only for the short body of a file, so the users refuse its address. */
async function transfer(url: unknown, hosts: string[], init?: RequestInit): Promise<Content> {
  if (typeof url !== 'string' || !hosts.some((host) => url.startsWith(`http://${host}/`)))
    throw new Error(`The URL is ${formatValue(url)}, but its host must be ${hosts.join(' or ')}`)
  const response = await fetch(url, init)
  const body = await response.text()
  if (!response.ok) throw new Error(`The status is ${response.status} (${body})`)
  return { body, sizeBytes: Number(response.headers.get(sizeHeader)) }
}

/** Adds a transfer to the history, and returns whether it succeeded. */
async function record(session: Session, method: string, args: unknown, result: Promise<Content>) {
  const startMs = performance.now()
  const outcome: Pick<SentRequest, 'ok' | 'answer' | 'error'> = await result.then(
    (answer) => ({ ok: true, answer }),
    (error: Error) => ({ ok: false, error: error.message }),
  )
  const endMs = performance.now()
  session.requests.push({ method, args, startMs, endMs, ...outcome, isExemptFromLatency: true })
  return outcome.ok
}

export function putFile(session: Session, url: unknown, upload: FileUpload): Promise<boolean> {
  const headers = { [sizeHeader]: String(upload.chunks.length * fileBytesPerChunk) }
  const init = { method: 'PUT', headers, body: JSON.stringify(upload.chunks) }
  return record(session, uploadMethod, upload, transfer(url, ['objects'], init))
}

export const getSegment = (session: Session, url: unknown, segment: Segment): Promise<boolean> =>
  record(session, downloadMethod, segment, transfer(url, ['cdn', 'objects']))
