/** Computes the file changes that add, rename, or delete a part of a custom lab. */
import {
  declareService,
  duplicateScenario,
  formatKey,
  formatNewService,
  removeEntry,
  removeScenarioVariant,
  renameServiceEntry,
  setScenarioTitle,
  setServiceOption,
} from './edit-lab-definition.ts'
import { isServiceCode, type LabFileMap } from './lab-files.ts'
import { createHttpServiceTemplate, createServiceTemplate } from './lab-templates.ts'
import {
  findModuleImports,
  findNameReferences,
  type LabFileLine,
  renameServiceInMarkdown,
  renameServiceReferences,
  updateModuleImports,
} from './name-references.ts'
import { isPatchFile } from './patch-files.ts'

/** New file contents by path. Null deletes the file. */
export type LabFileChanges = Readonly<Record<string, string | null>>

/** An edit of `lab.ts` that the user must make, because the code is not a plain object literal. */
export interface ManualLabEdit {
  readonly action: 'add' | 'rename' | 'remove' | 'retitle' | 'configure'
  readonly section: 'services' | 'scenarios'
  readonly key: string
  /** The entry or option to add, the new key, or the new title. */
  readonly code: string
}

export interface LabChangePlan {
  readonly changes: LabFileChanges
  readonly manualEdit?: ManualLabEdit
  /** The lines that still use a name that no longer exists. */
  readonly references?: readonly LabFileLine[]
}

export function applyFileChanges(files: LabFileMap, changes: LabFileChanges): LabFileMap {
  const entries = Object.entries({ ...files, ...changes })
  return Object.fromEntries(entries.filter((entry): entry is [string, string] => entry[1] !== null))
}

/** Returns the changes that turn `before` into `after`. */
export function diffFiles(before: LabFileMap, after: LabFileMap): LabFileChanges {
  const paths = Object.keys({ ...after, ...before }).filter((path) => before[path] !== after[path])
  return Object.fromEntries(paths.map((path) => [path, after[path] ?? null]))
}

const omitFiles = (files: LabFileMap, isOmitted: (path: string) => boolean): LabFileMap =>
  Object.fromEntries(Object.entries(files).filter(([path]) => !isOmitted(path)))

/** Completes a plan with the edited text of `lab.ts`, or with instructions if that text is null. */
function createPlan(
  before: LabFileMap,
  after: LabFileMap,
  definition: string | null,
  manualEdit: ManualLabEdit,
  obsoleteName?: string,
): LabChangePlan {
  const result = definition === null ? after : { ...after, 'lab.ts': definition }
  return {
    changes: diffFiles(before, result),
    ...(definition === null && { manualEdit }),
    references: obsoleteName === undefined ? [] : findNameReferences(result, obsoleteName),
  }
}

/** Matches the file of a service and of its versions, in `services/` and in every variant. */
const getServicePathPattern = (name: string) => new RegExp(`^([^/]+/)${name}((?:@[^/]+)?\\.ts)$`)

/** The service starts as an HTTP server if the lab's other services use Hono. */
export function planAddService(
  files: LabFileMap,
  name: string,
  { hasDatabase = false }: { hasDatabase?: boolean } = {},
): LabChangePlan {
  const usesHttp = Object.entries(files).some(
    ([path, text]) => isServiceCode(path) && /from ['"]hono['"]/.test(text),
  )
  const template = usesHttp ? createHttpServiceTemplate(name) : createServiceTemplate(name)
  const after = { [`services/${name}.ts`]: template, ...files }
  const code = formatNewService(name)
  const manualEdit = { action: 'add', section: 'services', key: name, code } as const
  const declared = declareService(files['lab.ts']!, name)
  const definition =
    declared && hasDatabase ? setServiceOption(declared, name, 'database', true) : declared
  return createPlan(files, after, definition, manualEdit)
}

export function planSetReplicas(files: LabFileMap, name: string, count: number): LabChangePlan {
  const code = `replicas: ${count}`
  const manualEdit = { action: 'configure', section: 'services', key: name, code } as const
  return createPlan(
    files,
    files,
    setServiceOption(files['lab.ts']!, name, 'replicas', count),
    manualEdit,
  )
}

export function planRenameService(files: LabFileMap, name: string, newName: string): LabChangePlan {
  const pattern = getServicePathPattern(name)
  const renameIn = (path: string, text: string): string => {
    if (path.endsWith('.md')) return renameServiceInMarkdown(text, name, newName)
    return path.endsWith('.ts') ? renameServiceReferences(path, text, name, newName) : text
  }
  const after: LabFileMap = Object.fromEntries(
    Object.entries(files).map(([path, text]) => [
      path.replace(pattern, `$1${newName}$2`),
      renameIn(path, text),
    ]),
  )
  const manualEdit = { action: 'rename', section: 'services', key: name, code: newName } as const
  const definition = renameServiceEntry(after['lab.ts']!, name, newName)
  return createPlan(files, after, definition, manualEdit, name)
}

export function planDeleteService(files: LabFileMap, name: string): LabChangePlan {
  const after = omitFiles(files, (path) => getServicePathPattern(name).test(path))
  const manualEdit = { action: 'remove', section: 'services', key: name, code: '' } as const
  return createPlan(files, after, removeEntry(files['lab.ts']!, 'services', name), manualEdit, name)
}

/** Adds a copy of the first scenario. `ids` are the IDs of the existing scenarios. */
export function planAddScenario(
  files: LabFileMap,
  ids: readonly string[],
  title: string,
): LabChangePlan {
  const stem =
    title
      .toLowerCase()
      .match(/[a-z][a-z0-9]*/g)
      ?.slice(0, 4)
      .join('-') ?? 'scenario'
  let id = stem
  for (let suffix = 2; ids.includes(id); suffix++) id = `${stem}-${suffix}`
  const options = `title: ${JSON.stringify(title)}, about: '', endMs: 3_000, load: []`
  const code = `${formatKey(id)}: scenario({ ${options} })`
  const definition = duplicateScenario(files['lab.ts']!, ids[0] ?? '', { id, title })
  return createPlan(files, files, definition, {
    action: 'add',
    section: 'scenarios',
    key: id,
    code,
  })
}

/** Changes the title. The ID stays the same, because checks, exercises, and lessons refer to it. */
export function planRenameScenario(files: LabFileMap, id: string, title: string): LabChangePlan {
  const manualEdit = { action: 'retitle', section: 'scenarios', key: id, code: title } as const
  return createPlan(files, files, setScenarioTitle(files['lab.ts']!, id, title), manualEdit)
}

export function planDeleteScenario(files: LabFileMap, id: string): LabChangePlan {
  const manualEdit = { action: 'remove', section: 'scenarios', key: id, code: '' } as const
  return createPlan(files, files, removeEntry(files['lab.ts']!, 'scenarios', id), manualEdit, id)
}

const isModuleCopy = (path: string, module: string): boolean =>
  path.slice(path.indexOf('/') + 1) === module

/** Moves a module in `services/` and in every variant, and updates the imports. */
export function planRenameModule(files: LabFileMap, module: string, to: string): LabChangePlan {
  const entries = Object.entries(files).map(([path, text]) => {
    if (!isServiceCode(path)) return [path, text]
    const newPath = isModuleCopy(path, module) ? path.slice(0, -module.length) + to : path
    return [newPath, updateModuleImports({ path, newPath }, text, module, to)]
  })
  return { changes: diffFiles(files, Object.fromEntries(entries)) }
}

export function planDeleteModule(files: LabFileMap, module: string): LabChangePlan {
  const after = omitFiles(files, (path) => isModuleCopy(path, module))
  const plan = planDeleteFiles(files, after)
  return { ...plan, references: [...findModuleImports(after, module), ...plan.references] }
}

export function planDeleteVariant(files: LabFileMap, variant: string): LabChangePlan {
  const isInVariant = (path: string) => path.startsWith(`${variant}/`) && !isPatchFile(path)
  return planDeleteFiles(files, omitFiles(files, isInVariant))
}

/** Deleting `exercises.ts` also deletes the patches, which no other file uses. */
export function planDeleteFile(files: LabFileMap, file: string): LabChangePlan {
  const isDeleted = (path: string) =>
    path === file || (file === 'exercises.ts' && isPatchFile(path))
  return planDeleteFiles(files, omitFiles(files, isDeleted))
}

const listFolders = (files: LabFileMap): string[] => [
  ...new Set(
    Object.keys(files)
      .filter(isServiceCode)
      .map((path) => path.split('/')[0]!),
  ),
]

/** A variant ceases to exist with its last file, so scenarios must stop referring to it. */
function planDeleteFiles(
  before: LabFileMap,
  remaining: LabFileMap,
): LabChangePlan & { references: readonly LabFileLine[] } {
  const kept = listFolders(remaining)
  const variants = listFolders(before).filter((folder) => !kept.includes(folder))
  const definition = variants.reduce(removeScenarioVariant, remaining['lab.ts']!)
  const after = { ...remaining, 'lab.ts': definition }
  const references = variants.flatMap((variant) => findNameReferences(after, variant))
  return { changes: diffFiles(before, after), references }
}
