/** The paths in the data folder that an export contains and an import accepts. */
import { hashText } from '../analysis/formats/text-hash.ts'
import { canContainModules, maxModuleDepth } from '../model/lab/lab-files.ts'
import { maxPatchDepth } from '../model/lab/patch-files.ts'
import { sharedManifestFile } from '../model/lab/shared-manifest.ts'
import { labIdSchema } from '../model/protocol/input-schemas.ts'
import { getEditOfStartingText } from './starting-text-names.ts'

/** The files that hold one JSON object. An import merges them key by key. */
export const jsonObjectFiles: readonly string[] = [
  'answers.json',
  'designs.json',
  'exercises.json',
  'preferences.json',
  'progress.json',
  'revisions.json',
]

/** The files that hold one JSON value per line. An import merges them line by line. */
export const jsonLinesFiles: readonly string[] = [
  'cards.jsonl',
  'challenges.jsonl',
  'courses.jsonl',
  'guides.jsonl',
  'history.jsonl',
  'inputs.jsonl',
  'interviews.jsonl',
  'marks.jsonl',
  'notebook-anchors.jsonl',
  'notebook-files.jsonl',
  'notebooks.jsonl',
  'results.jsonl',
  'reviews.jsonl',
]

/** Merely opening a lab changes these files, so they are no reason to ask the user anything. */
export const incidentalFiles: readonly string[] = [
  'history.jsonl',
  'preferences.json',
  'progress.json',
  'revisions.json',
]

/** The file in `workspace/<lab>/` that names the variant which the edits started from. */
export const workspaceOriginFile = 'variant.txt'

/** The folders that hold the user's files. */
export const dataFolders: readonly string[] = [
  'answers',
  'backups',
  'bin',
  'boards',
  'labs',
  'notes',
  'races',
  'runs',
  'workspace',
]

/**
 * Returns the name of a numbered folder in `workspace/`. Releases up to 0.9.0 numbered the
 * revisions of a lab, and each lab keeps its last number.
 */
export const getWorkspaceName = (lab: string, revision: number): string => `${lab}@${revision}`

/** Names the folder of one revision among answers and backups. Revision 1 has no number. */
export const getRevisionFolderName = (lab: string, revision: number): string =>
  revision === 1 ? lab : getWorkspaceName(lab, revision)

/** Returns the path of the folder that holds the answers for one revision. */
export const getAnswersFolder = (lab: string, revision: number): string =>
  `answers/${getRevisionFolderName(lab, revision)}`

/** Returns the name of the workspace that holds one answer, which is also its path. */
export function getAnswerWorkspaceName(lab: string, revision: number, exercise: string): string {
  // An exercise's ID can be any text.
  const isFolderName = isLabId(exercise) && isSafeName(exercise)
  const folder = isFolderName ? exercise : `exercise-${hashText(exercise)}`
  return `${getAnswersFolder(lab, revision)}/${folder}`
}

const answerWorkspacePattern = /^answers\/([^/]+)\/([a-z0-9-]+)$/

/** Returns the name of the exercise's folder, or undefined if a workspace is not an answer. */
export const getExerciseOfWorkspace = (name: string): string | undefined =>
  answerWorkspacePattern.exec(name)?.[2]

/**
 * Returns the lab ID in the name of a workspace. The name is `<lab>` or `<lab>@<revision>`, or
 * `answers/<one of those>/<exercise>` for an answer.
 */
export const getLabOfWorkspace = (name: string): string =>
  name.replace(answerWorkspacePattern, '$1').replace(/@[1-9]\d{0,3}$/, '')

/** Returns the path of a workspace in the data folder. */
export const getWorkspacePath = (name: string): string =>
  answerWorkspacePattern.test(name) ? name : `workspace/${name}`

const timestamp = String.raw`\d{4}-\d\d-\d\dT[\d-]+Z(?:-\d+)?`
const backupSuffix = new RegExp(String.raw`(?:\.as-it-was-${timestamp})+(?=(?:\.json)?$)`)
/** Matches the start of the name of a folder that holds a backup of code. */
export const codeBackupKindPattern =
  'import|copy|merge|reset|reset-file|delete|restore|whiteboard|passed-stage-[1-9][0-9]?'
const backupFolders = new RegExp(`^(?:backups/(?:${codeBackupKindPattern})-${timestamp}/)+`)

/** Windows reserves these names for devices, with any extension. */
const deviceName = /^(?:con|prn|aux|nul|conin\$|conout\$|(?:com|lpt)[\d¹²³]) *(?:\.|$)/i
const unsafeCharacters = /^\.|[. ]$|[<>:"\\|?*\p{Cc}\p{Cs}]/u
const maxNameBytes = 255
const maxPathLength = 800

/** Returns why a path with `/` separators cannot be exported or imported, or null if it can. */
export function findDataPathProblem(path: string): 'unsafe-name' | 'unknown-file' | null {
  if (path.length > maxPathLength || !path.split('/').every(isSafeName)) return 'unsafe-name'
  const names = path.replace(backupFolders, '').split('/')
  return isKnownFile(names) ? null : 'unknown-file'
}

/** Returns whether a name belongs to a copy that the app keeps next to the original. */
export const isBackupName = (name: string): boolean => backupSuffix.test(name)

function isSafeName(name: string): boolean {
  if (name === '' || unsafeCharacters.test(name) || deviceName.test(name)) return false
  const sizeBytes = encodeURIComponent(name).replace(/%../g, '.').length
  return sizeBytes <= maxNameBytes
}

/** A copy can be copied again: `progress.as-it-was-….json.as-it-was-…`. */
function toOriginalName(name: string): string {
  return isBackupName(name) ? toOriginalName(name.replace(backupSuffix, '')) : name
}

function isKnownFile(names: readonly string[]): boolean {
  const name = toOriginalName(names.at(-1) ?? '')
  const [root, lab, ...subfolders] = names.slice(0, -1)
  switch (root) {
    case undefined:
      return jsonObjectFiles.includes(name) || jsonLinesFiles.includes(name)
    case 'notes':
      return lab === undefined && name.endsWith('.md')
    case 'races':
      return lab === undefined && name.endsWith('.sql')
    case 'runs':
      return lab === undefined && /\.orrery$/i.test(name)
    case 'boards':
      return isLabId(lab) && subfolders.length === 0 && /^(?:board|history)\.json$/.test(name)
    case 'workspace':
      if (name === workspaceOriginFile)
        return isLabId(getLabOfWorkspace(lab ?? '')) && subfolders.length === 0
      return isWorkspaceFile(lab, subfolders, name)
    case 'answers':
      return isLabId(subfolders[0]) && isWorkspaceFile(lab, subfolders.slice(1), name)
    case 'labs':
      return isLabId(lab) && isLabFile(subfolders, name)
    case 'bin':
      return isLabId(toOriginalName(lab ?? '')) && isLabFile(subfolders, name)
    default:
      return false
  }
}

const isLabId = (name: string | undefined): boolean => labIdSchema.safeParse(name).success

function isWorkspaceFile(
  lab: string | undefined,
  subfolders: readonly string[],
  name: string,
): boolean {
  return (
    isLabId(getLabOfWorkspace(lab ?? '')) &&
    isCodeFolder(subfolders, maxModuleDepth) &&
    /\.(?:ts|proto)$/i.test(getEditOfStartingText(name) ?? name)
  )
}

function isLabFile(subfolders: readonly string[], name: string): boolean {
  if (name.endsWith('.md')) return isCodeFolder(subfolders, 1)
  if (name.endsWith('.patch')) return isCodeFolder(subfolders, 1 + maxPatchDepth)
  if (name === sharedManifestFile) return subfolders.length === 0
  // Modules are in subfolders of `services/` or of a variant's folder.
  const isCode =
    name.endsWith('.ts') || (subfolders.length > 0 && /\.(?:[cm]?[jt]s|proto)$/.test(name))
  return isCode && isCodeFolder(subfolders, 1 + maxModuleDepth)
}

function isCodeFolder(subfolders: readonly string[], maxDepth: number): boolean {
  return (
    subfolders.length <= maxDepth &&
    subfolders.every((folder) => !folder.includes('.') && canContainModules(folder))
  )
}
