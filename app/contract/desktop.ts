/** The calls between the page and the desktop shell. In a browser, they fail as `invalid`. */
import { z } from 'zod'
import { bytesSchema } from './import-export.ts'

const noParams = z.strictObject({})
const emptyResult = z.object({})

const menuCommandSchema = z.object({
  /** Choosing the item sends this ID with `menuCommand`, unless the item has a role. */
  id: z.string(),
  label: z.string(),
  enabled: z.boolean(),
  /** The shortcut to display, such as `Mod+O`. The page handles the keys. */
  chord: z.string().optional(),
  /** Present if the item is one of several exclusive choices. */
  checked: z.boolean().optional(),
  /** An action that the shell performs, with the platform's own shortcut. */
  role: z
    .enum([
      'close',
      'copy',
      'cut',
      'front',
      'hide',
      'hideOthers',
      'minimize',
      'paste',
      'quit',
      'togglefullscreen',
      'unhide',
      'zoom',
    ])
    .optional(),
})
export type MenuCommand = z.infer<typeof menuCommandSchema>

const separator = z.literal('-')
const submenuSchema = z.object({
  label: z.string(),
  items: z.array(z.union([menuCommandSchema, separator])),
})
const menuSchema = z.object({
  label: z.string(),
  /** macOS adds its own items to these two menus. */
  role: z.enum(['help', 'window']).optional(),
  items: z.array(z.union([menuCommandSchema, submenuSchema, separator])),
})
export type MenuBarMenu = z.infer<typeof menuSchema>

const labelsSchema = z.object({
  undo: z.string(),
  redo: z.string(),
  cut: z.string(),
  copy: z.string(),
  paste: z.string(),
  selectAll: z.string(),
  copyLink: z.string(),
  saveFile: z.string(),
  savePdf: z.string(),
  allFiles: z.string(),
  unsavedWork: z
    .object({
      message: z.string(),
      detail: z.string(),
      export: z.string(),
      cancel: z.string(),
      discard: z.string(),
    })
    .optional(),
  /** The names of file types, by extension. */
  fileTypes: z.record(z.string(), z.string()),
})
/** The translated text of the shell's context menus and file dialogs. */
export type DesktopLabels = z.infer<typeof labelsSchema>

const licensesSchema = z.array(z.object({ name: z.string(), text: z.string() }))
export type LicenseText = z.infer<typeof licensesSchema>[number]

const chosenFileSchema = z.object({ id: z.int(), name: z.string(), sizeBytes: z.int() })
export type ChosenFileInfo = z.infer<typeof chosenFileSchema>

export const desktopMethods = {
  updateWindow: {
    params: z.strictObject({
      theme: z.enum(['dark', 'light', 'system']),
      menus: z.array(menuSchema),
      labels: labelsSchema,
    }),
    result: emptyResult,
    says: 'Sets the theme, the menu bar, and the translated text of the desktop window.',
  },
  zoomWindow: {
    params: z.strictObject({ direction: z.enum(['in', 'out', 'reset']) }),
    result: emptyResult,
    says: 'Changes the zoom of the desktop window by one step, or resets it.',
  },
  savePdf: {
    params: z.strictObject({ name: z.string().regex(/^[\w.-]+\.pdf$/) }),
    result: z.object({ file: z.string().nullable() }),
    says: 'Asks for a location and saves the page there as a PDF, with its print styles. `file` is null if the user cancels.',
  },
  chooseFile: {
    params: z.strictObject({ title: z.string().max(200), extension: z.enum(['json', 'orrery']) }),
    result: z.object({ file: chosenFileSchema.nullable() }),
    says: 'Asks for an export or a replay in the system’s open dialog. `file` is null if the user cancels.',
  },
  chooseNotes: {
    params: z.strictObject({ title: z.string().max(200), isFolder: z.boolean() }),
    result: z.object({ grant: z.string().nullable() }),
    says: 'Asks for a file or a folder of notes, and returns a token for `addNotebook`, or null if the user cancels.',
  },
  chooseFolder: {
    params: z.strictObject({ title: z.string().max(200) }),
    result: z.object({ grant: z.string().nullable() }),
    says: 'Asks for a folder, and returns a token for `exportProject`, or null if the user cancels.',
  },
  readChosenFile: {
    params: z.strictObject({ id: z.int(), offset: z.int().nonnegative() }),
    result: z.object({ bytes: bytesSchema }),
    says: 'Returns up to 2 MiB of the file that the user chose last, from a byte offset. The last chunk or a reload ends the access.',
  },
  openLocation: {
    params: z.strictObject({ location: z.enum(['data-folder', 'log']) }),
    result: z.object({ path: z.string() }),
    says: 'Asks the system to open the data folder or the log file in its default program.',
  },
  openFolder: {
    params: z.strictObject({ grant: z.string().max(100) }),
    result: emptyResult,
    says: 'Asks the system to show the folder of a `grant`.',
  },
  readRuntimeLicenses: {
    params: noParams,
    result: z.object({ electron: licensesSchema }),
    says: 'Returns the licenses of Electron with Chromium. The list is empty if the installation lacks their files.',
  },
  confirmSaved: {
    params: noParams,
    result: emptyResult,
    says: 'Answers `saveRequested` after the window has sent all of its edits.',
  },
}

export const desktopEvents = {
  menuCommand: {
    payload: z.object({ id: z.string() }),
    says: 'Reports that the user chose an item in the menu bar of the desktop window.',
  },
  saveRequested: {
    payload: noParams,
    says: 'Asks the desktop window to send its edits and call `confirmSaved`, because it is about to close.',
  },
}
