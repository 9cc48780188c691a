/** Encodes and parses `multipart/form-data` (RFC 7578) as the `fetch` of Node.js does. */
import { concatenateParts, File } from './blob.ts'
import { FormData } from './form-data.ts'
import { installedGlobals } from './installed-globals.ts'

const normalizeLineBreaks = (text: string): string => text.replace(/\r?\n|\r/g, '\r\n')
const escapeName = (name: string): string => name.replace(/["\r\n]/g, encodeURIComponent)
const decodeUtf8 = (bytes: Uint8Array): string => new installedGlobals.TextDecoder().decode(bytes)

export function encodeMultipart(form: FormData): { type: string; bytes: Uint8Array } {
  const boundary = `----formdata-undici-${String(Math.floor(Math.random() * 1e11)).padStart(12, '0')}`
  const parts = [...form].flatMap(([name, value]) => {
    const head = `--${boundary}\r\nContent-Disposition: form-data; name="${escapeName(normalizeLineBreaks(name))}"`
    if (typeof value === 'string') return [`${head}\r\n\r\n${normalizeLineBreaks(value)}\r\n`]
    const fileName = value.name === '' ? '' : `; filename="${escapeName(value.name)}"`
    const type = value.type || 'application/octet-stream'
    return [`${head}${fileName}\r\nContent-Type: ${type}\r\n\r\n`, value, '\r\n']
  })
  const bytes = concatenateParts([...parts, `--${boundary}--\r\n`])
  return { type: `multipart/form-data; boundary=${boundary}`, bytes }
}

const createParseError = (): TypeError => new TypeError('Failed to parse body as FormData.')

function readParameter(header: string, name: string): string | undefined {
  const [, quoted, plain] =
    new RegExp(`;\\s*${name}=(?:"([^"]*)"|([^;\\s]+))`, 'i').exec(header) ?? []
  return (quoted ?? plain)?.replace(/%(22|0D|0A)/gi, decodeURIComponent)
}

function appendPart(form: FormData, head: string, content: Uint8Array): void {
  const disposition = /^content-disposition:(.*)/im.exec(head)?.[1] ?? ''
  const name = readParameter(disposition, 'name')
  if (name === undefined) throw createParseError()
  const fileName = readParameter(disposition, 'filename')
  const type = /^content-type:(.*)/im.exec(head)?.[1]?.trim() ?? 'text/plain'
  const isFile = fileName !== undefined
  form.append(name, isFile ? new File([content], fileName, { type }) : decodeUtf8(content))
}

export function parseMultipart(bytes: Uint8Array, contentType: string): FormData {
  const boundary = readParameter(contentType, 'boundary')
  // One character represents each byte, so that positions in the text are also byte offsets.
  const text = Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')
  const delimiter = `\r\n--${boundary}`
  const first = `\r\n${text}`.indexOf(delimiter)
  if (boundary === undefined || first < 0) throw createParseError()
  const form = new FormData()
  let at = first + delimiter.length - 2
  while (!text.startsWith('--', at)) {
    const headEnd = text.indexOf('\r\n\r\n', at)
    const end = text.indexOf(delimiter, headEnd + 2)
    if (headEnd < 0 || end < 0) throw createParseError()
    appendPart(form, decodeUtf8(bytes.subarray(at, headEnd)), bytes.subarray(headEnd + 4, end))
    at = end + delimiter.length
  }
  return form
}
