/** Views as picture files, or on the clipboard. */

import { download } from '../controls/download.ts'
import { createStore } from '../create-store.ts'
import type { RunStore } from '../current-run/run-store.ts'
import { t } from '../i18n/translate.ts'
import { tell } from '../store/client.ts'
import { fileNameOf } from './file-name.ts'
import { withWhole } from './render-offscreen.tsx'
import { captionOf } from './svg/caption.ts'
import { type Picture, pictureOf } from './svg/picture.ts'
import { pngOf } from './svg/raster.ts'
import { type PicturedView, picturedElement, titleOf } from './views.ts'

/** How pictures are made: `light` also where the window is dark, for paper. */
export const pictureStore = createStore<{ light: boolean }>({ light: false })

/** What becomes of a picture. */
export type PictureAs = 'svg' | 'png' | 'copy'

/** Makes a picture of a view, or of one part of it, and saves or copies it. */
export async function savePicture(
  view: PicturedView,
  store: RunStore,
  as: PictureAs,
  part?: HTMLElement,
): Promise<void> {
  const pictured = part ?? picturedElement(view)
  if (pictured === null || store.state.rows === 0) {
    tell(t('save.thereIsNothingTo'))
    return
  }
  const made = withWhole(view, pictured, store, async (whole) => {
    const title = titleOf(view, whole, store.state)
    return pictureOf(whole, captionOf(title, store.state), pictureStore.get().light)
  })
  if (as === 'copy') return copy(made)
  const picture = await made
  const name = (ending: PictureAs) => fileNameOf(store.state, nameOf(view, part), ending)
  if (as === 'svg') download(name('svg'), new Blob([picture.svg], { type: 'image/svg+xml' }))
  else download(name('png'), await pngOf(picture))
}

function nameOf(view: PicturedView, part: HTMLElement | undefined): string {
  return part?.querySelector('figcaption b')?.textContent ?? view
}

/** Puts a picture on the clipboard; the browser may refuse. */
async function copy(made: Promise<Picture>): Promise<void> {
  const png = made.then(pngOf)
  try {
    // Given as a promise: it must be asked for within the press that wanted it.
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': png })])
    tell(t('save.thePictureIsOn'))
  } catch (error) {
    await png
    tell(t('save.theBrowserDidNot'), {
      detail: String(error),
    })
  }
}
