/** Converts between the files of a lab and the URIs of their Monaco models. */
import { Uri } from 'monaco-editor/editor'

/** Each variant is a folder, so a relative import finds a module of the same lab and variant. */
export function createModelUri(lab: string, variant: string, file: string): Uri {
  return Uri.from({ scheme: 'file', path: `/labs/${lab}/${variant}/${file}` })
}

/** Returns null for a model that is not a lab file, such as the declarations of the SDK. */
export function parseEditorModelUri(uri: Uri): { variant: string; file: string } | null {
  const [, variant, file] = /^\/labs\/[^/]+\/([^/]+)\/(.+)$/.exec(uri.path) ?? []
  return variant && file ? { variant, file } : null
}
