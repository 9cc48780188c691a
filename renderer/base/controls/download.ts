/** Builds files in the renderer and passes them to the browser to download. */

import { isDesktopApp } from '../../platform.ts'
import { t } from '../i18n/translate.ts'
import { showNotice } from '../store/rpc-client-and-notices.ts'

/** MIME types by file extension. */
const mimeTypes = {
  svg: 'image/svg+xml',
  png: 'image/png',
  csv: 'text/csv;charset=utf-8',
  json: 'application/json',
  zip: 'application/zip',
  txt: 'text/plain;charset=utf-8',
} as const

export type DownloadFileExtension = keyof typeof mimeTypes

/** The maximum time to spend building a file before yielding to the UI. */
const timeSliceMs = 12
/** The number of characters to buffer per blob part, because a million small parts are too slow. */
const batchChars = 1 << 20

/** Joins text chunks into a blob, yielding periodically so that the UI stays responsive. */
export async function chunksToBlob(
  chunks: Iterable<string>,
  extension: DownloadFileExtension,
): Promise<Blob> {
  const parts: Blob[] = []
  let text = ''
  let sliceStartMs = performance.now()
  for (const chunk of chunks) {
    text += chunk
    if (text.length >= batchChars) {
      parts.push(new Blob([text]))
      text = ''
    }
    if (performance.now() - sliceStartMs < timeSliceMs) continue
    await new Promise((resolve) => setTimeout(resolve))
    sliceStartMs = performance.now()
  }
  return new Blob([...parts, text], { type: mimeTypes[extension] })
}

/**
 * Starts a download. In a browser, it also shows a notice; the desktop app shows a save dialog
 * instead.
 */
export function downloadFile(name: string, content: Blob | readonly BlobPart[]): void {
  const extension = name.slice(name.lastIndexOf('.') + 1) as DownloadFileExtension
  const blob =
    content instanceof Blob ? content : new Blob([...content], { type: mimeTypes[extension] })
  const url = URL.createObjectURL(blob)
  const link = document.createElement('a')
  link.href = url
  link.download = name
  document.body.append(link)
  link.click()
  link.remove()
  // The browser reads the URL shortly after the click, so it cannot be revoked immediately.
  setTimeout(() => URL.revokeObjectURL(url), 60_000)
  if (isDesktopApp) return
  showNotice(t('save.savedAs', { name, size: formatFileSize(blob.size) }), {
    detail: t('save.inDownloadFolder'),
  })
}

function formatFileSize(bytes: number): string {
  if (bytes < 1_000) return t('save.bytes', { bytes })
  if (bytes < 1_000_000) return `${Math.round(bytes / 1_000)} kB`
  return `${(bytes / 1_000_000).toFixed(1)} MB`
}
