/** The objects, URLs, and transfers that the object store, the CDN, and their clients share. */
import { hashText } from '../../../analysis/formats/text-hash.ts'
import {
  type HttpMessage,
  type HttpResponseMessage,
  httpProtocol,
} from '../../../model/trace/http-message-payloads.ts'
import type { TransferConfig } from './component-config.ts'
import type { ComponentHost, ComponentSteps } from './component-host.ts'

export interface ObjectMetadata {
  readonly key: string
  /** The simulated size, which can be much larger than the body. */
  readonly sizeBytes: number
  readonly etag: string
  readonly lastModifiedMs: number
  readonly contentType: string
  readonly cacheControl?: string
}
export type StoredObject = ObjectMetadata & Pick<HttpMessage, 'body' | 'bodyBase64'>
export type ObjectUpload = Omit<StoredObject, 'etag' | 'lastModifiedMs'>

/** Bodies are recorded in the trace, so a larger object must declare its size instead. */
export const maxBodyBytes = 65_536
export const maxKeyLength = 1_024
export const defaultContentType = 'application/octet-stream'
export const simulatedSizeHeader = 'x-simulated-size'
/** The time after which a request to a paused store or edge fails. */
export const defaultTimeoutMs = 30_000

export const formatObjectPath = (key: string): string =>
  `/${key.split('/').map(encodeURIComponent).join('/')}`

/** Returns the key in the path of a request, or null if it has no valid key. */
export function parseObjectPath(path: string): string | null {
  try {
    const key = decodeURIComponent(path.slice(1).split('?')[0]!)
    return key === '' || key.length > maxKeyLength ? null : key
  } catch {
    return null
  }
}

/** The signature detects a changed URL. It is not cryptographic, because a lab has no secrets. */
export const signRequest = (store: string, method: string, key: string, expiresMs: number) =>
  hashText(`${store} ${method} ${expiresMs} ${formatObjectPath(key)}`)

export function createTextResponse(status: number, body: string): HttpResponseMessage {
  return { protocol: httpProtocol, status, headers: { 'content-type': 'text/plain' }, body }
}

export function createObjectResponse(
  method: string,
  { sizeBytes, etag, lastModifiedMs, contentType, cacheControl, body, bodyBase64 }: StoredObject,
): HttpResponseMessage {
  const headers = {
    'content-type': contentType,
    etag,
    'last-modified': new Date(lastModifiedMs).toUTCString(),
    [simulatedSizeHeader]: String(sizeBytes),
    ...(cacheControl !== undefined && { 'cache-control': cacheControl }),
  }
  const content = body === undefined ? { bodyBase64: bodyBase64! } : { body }
  return { protocol: httpProtocol, status: 200, headers, ...(method === 'GET' && content) }
}

/** Waits for the bytes of an object, which share the CPU but have their own connection. */
export function* transferBytes(
  host: ComponentHost,
  { kilobyteMs, latencyMs, kilobytesPerSecond }: TransferConfig,
  sizeBytes: number,
): ComponentSteps<void> {
  const kilobytes = sizeBytes / 1000
  if (kilobytes * kilobyteMs > 0) yield host.work(kilobytes * kilobyteMs)
  const waitMs = latencyMs + (kilobytes / kilobytesPerSecond) * 1000
  if (waitMs > 0) yield host.sleep(waitMs)
  host.sim.metrics.count(`${host.instance.service.name}.transferredKb`, kilobytes)
}
