import path from 'node:path'
import type { Session } from 'electron'

/** Gives the save dialog of each download a title and a filter for its file type. */
export function describeDownloads(session: Session): void {
  session.on('will-download', (_, item) => {
    const extension = path.extname(item.getFilename()).slice(1)
    item.setSaveDialogOptions({
      title: 'Save file',
      filters: [
        { name: `${extension.toUpperCase()} files`, extensions: [extension] },
        { name: 'All files', extensions: ['*'] },
      ],
    })
  })
}
