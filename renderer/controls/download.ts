/** Files for the reader to keep: made in the window, handed to the browser. */

import { t } from '../i18n/translate.ts'
import { tell } from '../store/client.ts'

/** Kinds of content, by what a file's name ends in. */
const types = {
  svg: 'image/svg+xml',
  png: 'image/png',
  csv: 'text/csv;charset=utf-8',
  json: 'application/json',
  zip: 'application/zip',
  txt: 'text/plain;charset=utf-8',
} as const

/** What a saved file's name may end in. */
export type Ending = keyof typeof types

/** Time a file may be written at a stretch before the window is drawn again, ms. */
const stretchMs = 12
/** Text gathered before it becomes bytes, characters: a million small pieces cost too much. */
const batch = 1 << 20

/** A text in pieces as a file; the window goes on meanwhile. */
export async function gathered(pieces: Iterable<string>, ending: Ending): Promise<Blob> {
  const parts: Blob[] = []
  let text = ''
  let since = performance.now()
  for (const piece of pieces) {
    text += piece
    if (text.length >= batch) {
      parts.push(new Blob([text]))
      text = ''
    }
    if (performance.now() - since < stretchMs) continue
    await new Promise((resolve) => setTimeout(resolve))
    since = performance.now()
  }
  return new Blob([...parts, text], { type: types[ending] })
}

/** Lets the browser save a file, and says which; the desktop window asks where to by itself. */
export function download(name: string, content: Blob | readonly BlobPart[]): void {
  const ending = name.slice(name.lastIndexOf('.') + 1) as Ending
  const blob = content instanceof Blob ? content : new Blob([...content], { type: types[ending] })
  const url = URL.createObjectURL(blob)
  const link = document.createElement('a')
  link.href = url
  link.download = name
  document.body.append(link)
  link.click()
  link.remove()
  // The browser takes what it needs when the link is followed, a moment after.
  setTimeout(() => URL.revokeObjectURL(url), 60_000)
  if (window.orrery) return
  tell(t('save.savedAs', { name, size: sizeText(blob.size) }), {
    detail: t('save.itIsWhereYour'),
  })
}

function sizeText(bytes: number): string {
  if (bytes < 1_000) return t('save.bytes', { bytes })
  if (bytes < 1_000_000) return `${Math.round(bytes / 1_000)} kB`
  return `${(bytes / 1_000_000).toFixed(1)} MB`
}
