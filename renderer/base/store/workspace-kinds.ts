/** Defines how each kind of workspace is displayed, edited, and saved. */
import type { LabContents, LabSummary } from '../../../app/contract/api.ts'
import type { ExerciseCode } from '../../../app/contract/exercises.ts'
import type { WorkspaceId } from '../../../app/contract/workspace-id.ts'
import { analyzeSystem } from '../../../app/design/challenge/design-workspace.ts'
import { systemFile } from '../../../app/design/challenge/parse-system.ts'
import { t } from '../i18n/translate.ts'
import { findCustomLabPath, getVariantFolder } from './custom-lab-files.ts'
import { getDesignFiles } from './design-files.ts'
import {
  type FileTextsByName,
  listLabVariants,
  listServiceFiles,
  patternVariantName,
  startingCodeVariant,
  userVariant,
} from './variant-files.ts'
import {
  findExerciseCode,
  findFreeWorkspace,
  getAnsweredExercise,
  type WorkspaceState,
} from './workspaces.ts'

/** The rules of the active workspace for the displayed variant. It changes no state. */
export interface Workspace {
  readonly kind: 'shipped' | 'custom' | 'design' | 'answer'
  /** The parameters that make a save or a reset apply to this workspace. */
  readonly address: { lab: string; workspace: WorkspaceId }
  /** The variant to open if the requested one does not exist. */
  readonly fallbackVariant: string
  /** Whether typing changes the lab's own files instead of the variant `mine`. */
  readonly editsLabDirectly: boolean
  /** Whether an edit in one variant can change the text of another one. */
  readonly variantsShareFiles: boolean
  /** Whether an edit would start the user's variant as a copy of the displayed one. */
  readonly startsFromDisplayedVariant: boolean
  getDefaultFile(): string
  canEdit(file: string): boolean
  /** Returns whether a file belongs to the read-only environment of an exercise. */
  isEnvironmentFile(file: string): boolean
  /** Returns the file of the lab that typing changes, or undefined if it is saved as an edit. */
  findLabPath(file: string): string | undefined
  /** Returns the files that must be saved together with the next edit. */
  listUnstoredFiles(): FileTextsByName
  /** Replaces a displayed or compared variant that cannot be shown. */
  correctVariants(compared: string | null): { variant?: string; comparedVariant?: null }
  /** Returns the summary to display after the main process has announced a new one. */
  mergeSummary(summary: LabSummary): LabSummary
  /** Returns the notice for a reset of all files, which deleted `count` modules. */
  describeReset(count: number): string
}

type DisplayedCode = WorkspaceState & { contents: LabContents; variant: string }

export function getWorkspace(state: DisplayedCode): Workspace {
  const answer = findExerciseCode(state.contents, getAnsweredExercise(state))
  const lab = getLabWorkspace(state)
  return answer === undefined ? lab : createAnswerWorkspace(state, lab, answer)
}

function getLabWorkspace(state: DisplayedCode): Workspace {
  const { challenge, summary } = state.contents
  if (challenge) return createDesignWorkspace(state)
  if (summary.own) return createCustomWorkspace(state)
  return createShippedWorkspace(state)
}

/** The other kinds start from this one and replace what differs. */
function createShippedWorkspace(state: DisplayedCode): Workspace {
  const { contents, workspace, variant } = state
  const lab = contents.summary.id
  const hasEdits = findFreeWorkspace(state, variant) === undefined
  return {
    kind: 'shipped',
    address: { lab, workspace },
    fallbackVariant: patternVariantName,
    editsLabDirectly: false,
    variantsShareFiles: false,
    startsFromDisplayedVariant: !hasEdits,
    getDefaultFile: () => listServiceFiles(contents)[0] ?? 'lab.ts',
    // A built-in variant is editable only while it has no edits that a copy would overwrite.
    canEdit: (file) => !(file in contents.definition) && (variant === userVariant || !hasEdits),
    isEnvironmentFile: () => false,
    findLabPath: () => undefined,
    listUnstoredFiles: () => ({}),
    correctVariants: () => ({}),
    // While the definition has an error, its last valid description stays in use.
    mergeSummary: (summary) => ({
      ...summary,
      description: summary.description ?? contents.summary.description,
    }),
    describeReset: (count) =>
      count > 0 ? t('store.allFilesResetAndModulesDeleted', { count }) : t('store.allFilesReset'),
  }
}

function createCustomWorkspace(state: DisplayedCode): Workspace {
  const { contents, variant } = state
  const shipped = createShippedWorkspace(state)
  const editsLabDirectly = getVariantFolder(contents, variant) !== null
  return {
    ...shipped,
    kind: 'custom',
    editsLabDirectly,
    variantsShareFiles: true,
    canEdit: (file) => file in contents.definition || editsLabDirectly || shipped.canEdit(file),
    findLabPath: (file) =>
      file in contents.definition ? file : findCustomLabPath(contents, variant, file),
    // The user can delete a variant.
    correctVariants: (compared) => {
      const variants = listLabVariants(contents)
      return {
        ...(!variants.includes(variant) && { variant: patternVariantName }),
        ...(!variants.includes(compared ?? variant) && { comparedVariant: null }),
      }
    },
  }
}

function createDesignWorkspace(state: DisplayedCode): Workspace {
  const { contents, edits, variant } = state
  return {
    ...createShippedWorkspace(state),
    kind: 'design',
    fallbackVariant: userVariant,
    getDefaultFile: () => {
      const files = getDesignFiles(contents, edits, variant)
      const { declared } = analyzeSystem(files[systemFile] ?? '', contents.challenge!.spec)
      const entryFile = declared && `${declared.entry}.ts`
      return entryFile && entryFile in files ? entryFile : systemFile
    },
    canEdit: () => variant === userVariant,
    // The folder must hold a complete design, so that the command line can read it.
    listUnstoredFiles: () =>
      Object.fromEntries(
        Object.entries(getDesignFiles(contents, edits)).filter(([file]) => !(file in edits)),
      ),
    // A challenge never shows its starting design.
    correctVariants: () => (variant === patternVariantName ? { variant: userVariant } : {}),
  }
}

/** Only the answer's editable files and modules can change, and the definition of a custom lab. */
function createAnswerWorkspace(
  { contents, variant }: DisplayedCode,
  lab: Workspace,
  { editable }: ExerciseCode,
): Workspace {
  const isEnvironmentFile = (file: string) =>
    !editable.includes(file) && contents.variants[startingCodeVariant]?.[file] !== undefined
  return {
    ...lab,
    kind: 'answer',
    editsLabDirectly: false,
    startsFromDisplayedVariant: false,
    getDefaultFile: () => editable[0] ?? lab.getDefaultFile(),
    canEdit: (file) =>
      file in contents.definition
        ? lab.canEdit(file)
        : variant === userVariant && !isEnvironmentFile(file),
    isEnvironmentFile,
    findLabPath: (file) => (file in contents.definition ? lab.findLabPath(file) : undefined),
    describeReset: (count) => t('store.answerReset', { count }),
  }
}
