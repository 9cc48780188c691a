/** Connects the window's menus, dialogs, and appearance to the contract's desktop methods. */
import { statSync } from 'node:fs'
import path from 'node:path'
import { type BrowserWindow, shell } from 'electron'
import type { DesktopLabels } from '../../app/contract/desktop.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import type { DesktopHandlers } from '../handlers/desktop.ts'
import { takeGrantedPath } from '../notebooks/granted-paths.ts'
import { setNativeTheme, zoomPage } from './appearance.ts'
import { createMenuBar, showContextMenus } from './menus.ts'
import { OpenDialog } from './open-dialog.ts'
import { readElectronLicenses } from './runtime-licenses.ts'
import { SaveDialogs } from './save-dialogs.ts'
import { saveBeforeClosing } from './shutdown.ts'

interface DesktopPaths {
  readonly dataFolder: string
  readonly log: string
}

async function openInSystem(target: string): Promise<void> {
  const opening = shell.openPath(target)
  // On Linux, Electron never settles this promise if the program starts.
  const problem = process.platform === 'linux' ? '' : await opening
  if (problem === '') return
  const message = `The system could not open ${target}. Open it in another program.`
  throw createOrreryError('not-found', message, problem)
}

export function createDesktopHandlers(window: BrowserWindow, paths: DesktopPaths): DesktopHandlers {
  const { webContents } = window
  let labels: DesktopLabels | null = null
  const setMenus = createMenuBar(window)
  const saveDialogs = new SaveDialogs(window, () => labels)
  const openDialog = new OpenDialog(window, () => labels)
  const confirmSaved = saveBeforeClosing(window, paths.dataFolder, () => labels)
  showContextMenus(window, () => labels)
  // This event reports Ctrl and the mouse wheel, unless a chart has handled them.
  webContents.on('zoom-changed', (_, direction) => zoomPage(webContents, direction))
  return {
    updateWindow: (params) => {
      labels = params.labels
      setNativeTheme(params.theme)
      setMenus(params.menus)
      return {}
    },
    zoomWindow: ({ direction }) => {
      zoomPage(webContents, direction)
      return {}
    },
    savePdf: async ({ name }) => ({ file: await saveDialogs.savePdf(name) }),
    chooseFile: async (params) => ({ file: await openDialog.choose(params) }),
    chooseNotes: async (params) => ({ grant: await openDialog.chooseNotes(params) }),
    chooseFolder: async ({ title }) => ({ grant: await openDialog.chooseFolder(title) }),
    readChosenFile: async ({ id, offset }) => ({ bytes: await openDialog.read(id, offset) }),
    openLocation: async ({ location }) => {
      const target = location === 'log' ? paths.log : paths.dataFolder
      await openInSystem(target)
      return { path: target }
    },
    openFolder: async ({ grant }) => {
      const folder = takeGrantedPath(grant)
      // The system would run a file that is a program.
      if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory())
        throw createOrreryError('not-found', `${folder} is not a folder.`)
      await openInSystem(folder)
      return {}
    },
    readRuntimeLicenses: async () => ({
      electron: await readElectronLicenses([path.dirname(process.execPath), process.resourcesPath]),
    }),
    confirmSaved: () => {
      confirmSaved()
      return {}
    },
  }
}
