/** Saves the page's downloads and PDFs through the system's save dialog. */
import { chmod, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { app, type BrowserWindow, dialog, type SaveDialogOptions } from 'electron'
import type { DesktopLabels } from '../../app/contract/desktop.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import { describeFsError } from '../storage/fs-errors.ts'
import { createEventSender } from './api-bridge.ts'
import { createFileFilters } from './file-filters.ts'

const letterPaperCountries = ['CA', 'MX', 'US']
const advice = 'Choose another folder, or free some disk space.'

export class SaveDialogs {
  readonly #window: BrowserWindow
  readonly #getLabels: () => DesktopLabels | null
  /** Each dialog starts in the folder of the last saved file. */
  #folder: string | null = null

  constructor(window: BrowserWindow, getLabels: () => DesktopLabels | null) {
    this.#window = window
    this.#getLabels = getLabels
    const emit = createEventSender(window.webContents)
    window.webContents.session.on('will-download', (_, item) => {
      const name = item.getFilename()
      item.setSaveDialogOptions(this.#createOptions(name, 'saveFile'))
      const reportFailure = (state: string) => {
        if (state !== 'interrupted') return
        emit('notice', { message: `${name} could not be saved. ${advice}`, detail: '' })
      }
      item.on('updated', (_, state) => reportFailure(state))
      item.once('done', (_, state) => {
        if (state === 'completed') this.#folder = path.dirname(item.getSavePath())
        // Replays and exports can contain inputs. Some file systems have no permissions.
        if (state === 'completed' && /\.(orrery|json)$/.test(name))
          chmod(item.getSavePath(), 0o600).catch(() => {})
        reportFailure(state)
      })
    })
  }

  /** Returns the path of the PDF, or null if the user cancels. */
  async savePdf(name: string): Promise<string | null> {
    const options = this.#createOptions(name, 'savePdf')
    const { canceled, filePath } = await dialog.showSaveDialog(this.#window, options)
    if (canceled) return null
    const pdf = await this.#window.webContents.printToPDF({
      pageSize: letterPaperCountries.includes(app.getLocaleCountryCode()) ? 'Letter' : 'A4',
      generateTaggedPDF: true,
      generateDocumentOutline: true,
    })
    await writeFile(filePath, pdf).catch((error: unknown) => {
      const message = `${path.basename(filePath)} could not be saved: ${describeFsError(error)}.`
      throw createOrreryError('storage', `${message} ${advice}`, filePath)
    })
    this.#folder = path.dirname(filePath)
    return filePath
  }

  #createOptions(name: string, title: 'saveFile' | 'savePdf'): SaveDialogOptions {
    const labels = this.#getLabels()
    const extension = path.extname(name).slice(1)
    return {
      title: labels?.[title] ?? name,
      defaultPath: path.join(this.#folder ?? app.getPath('downloads'), name),
      filters: createFileFilters(extension, labels),
      properties: ['createDirectory', 'showOverwriteConfirmation'],
    }
  }
}
