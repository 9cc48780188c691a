/** The extension point through which every imported file passes before it is written. */

/** A file that an import has accepted. */
export interface ImportedFile {
  /** The path in the data folder, with `/` as the separator. */
  readonly file: string
  /** The imported content before any merge, decoded as the app decodes this file. */
  readonly text: string
  /** The content that the data folder has now, decoded in the same way, or null if it has none. */
  readonly existingText: string | null
}

/**
 * Receives all accepted files of one import, including those that are unchanged. The import awaits
 * the hook before it writes anything, and writes nothing if the hook fails. A preview does not call
 * the hook.
 */
export type BeforeImportHook = (files: readonly ImportedFile[]) => void | Promise<void>
