/** Exports views as image files or to the clipboard. */

import { download } from '../controls/download.ts'
import { createStore } from '../create-store.ts'
import type { RunStore } from '../current-run/run-store.ts'
import { t } from '../i18n/translate.ts'
import { showNotice } from '../store/client.ts'
import { fileNameOf } from './file-name.ts'
import { withWhole } from './render-offscreen.tsx'
import { captionOf } from './svg/caption.ts'
import { type Picture, pictureOf } from './svg/picture.ts'
import { pngOf } from './svg/raster.ts'
import { type PicturedView, picturedElement, titleOf } from './views.ts'

/** Image export options. `light` forces the light theme, for printing. */
export const pictureStore = createStore<{ light: boolean }>({ light: false })

export type PictureAs = 'svg' | 'png' | 'copy'

/** Renders a view, or one part of it, as an image and then saves or copies it. */
export async function savePicture(
  view: PicturedView,
  store: RunStore,
  format: PictureAs,
  part?: HTMLElement,
): Promise<void> {
  const element = part ?? picturedElement(view)
  if (element === null || store.state.rows === 0) {
    showNotice(t('save.thereIsNothingTo'))
    return
  }
  const pendingImage = withWhole(view, element, store, async (fullElement) => {
    const title = titleOf(view, fullElement, store.state)
    return pictureOf(fullElement, captionOf(title, store.state), pictureStore.get().light)
  })
  if (format === 'copy') return copyToClipboard(pendingImage)
  const image = await pendingImage
  const name = (extension: PictureAs) =>
    fileNameOf(store.state, getFileSuffix(view, part), extension)
  if (format === 'svg') download(name('svg'), new Blob([image.svg], { type: 'image/svg+xml' }))
  else download(name('png'), await pngOf(image))
}

function getFileSuffix(view: PicturedView, part: HTMLElement | undefined): string {
  return part?.querySelector('figcaption b')?.textContent ?? view
}

/** Copies an image to the clipboard, or shows a notice if the browser rejects the request. */
async function copyToClipboard(pendingImage: Promise<Picture>): Promise<void> {
  const png = pendingImage.then(pngOf)
  try {
    // The image is passed as a promise because the write must start during the user's gesture.
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': png })])
    showNotice(t('save.thePictureIsOn'))
  } catch (error) {
    await png
    showNotice(t('save.theBrowserDidNot'), {
      detail: String(error),
    })
  }
}
