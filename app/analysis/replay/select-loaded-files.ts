/** Finds the files of a lab that a run loads, so that a replay contains no others. */
import { parse } from '@babel/parser'
import { selectSystemFiles } from '../../model/lab/exercise-systems.ts'
import {
  getSimulatedServiceFile,
  type LabFileMap,
  resolveVariantFiles,
} from '../../model/lab/lab-files.ts'
import { listRelativeImports } from '../../model/lab/relative-imports.ts'
import type { RunSpec } from '../../model/protocol/run-types.ts'
import { isEmbeddablePath } from './embedded-lab.ts'

type RunCode = Pick<RunSpec, 'lab' | 'variant' | 'code' | 'history'>

/** Returns the code of the given services by path, without the files that an edit replaces. */
export function selectLoadedServiceFiles(
  { lab, variant, code }: RunCode,
  services: readonly string[],
): LabFileMap {
  const unedited = resolveVariantFiles(lab.files, variant) ?? {}
  const files = resolveVariantFiles(lab.files, variant, code) ?? {}
  const names = Object.keys(files)
  const entries = services.flatMap((service) => {
    const versions = names.filter((name) => name.replace(/(@.*)?\.ts$/, '') === service)
    return versions.length > 0 ? versions : [getSimulatedServiceFile(service)]
  })
  const getPath = (name: string): string =>
    Object.hasOwn(lab.files, `${variant}/${name}`) ? `${variant}/${name}` : `services/${name}`
  const loaded = followImports(files, entries).filter((name) => files[name] === unedited[name])
  return Object.fromEntries(loaded.map((name) => [getPath(name), files[name]!]))
}

/** Returns the definition by path. Only a run with `history` loads the views. */
export function selectLoadedDefinitionFiles({ lab, variant, history }: RunCode): LabFileMap {
  const entries = Object.entries(selectSystemFiles(lab.files, variant))
  const files = Object.fromEntries(entries.filter(([path]) => isEmbeddablePath(path)))
  const loaded = followImports(files, ['lab.ts', 'checks.ts', ...(history ? ['views.ts'] : [])])
  return Object.fromEntries(loaded.map((path) => [path, files[path]!]))
}

/** Lists the entry files that exist and everything that they import, sorted by name. */
function followImports(files: LabFileMap, entries: readonly string[]): string[] {
  const loaded = new Set(entries.filter((name) => Object.hasOwn(files, name)))
  // The loop also visits the files that it adds.
  for (const name of loaded) {
    for (const { target, isTypeOnly } of listRelativeImports(name, removeComments(files[name]!)))
      if (!isTypeOnly && Object.hasOwn(files, target)) loaded.add(target)
  }
  return [...loaded].sort()
}

/** An import that is commented out must not add its file. */
function removeComments(source: string): string {
  try {
    const { comments } = parse(source, {
      sourceType: 'module',
      plugins: ['typescript'],
      errorRecovery: true,
      attachComment: false,
    })
    const parts: string[] = []
    let position = 0
    for (const { start, end } of comments ?? []) {
      parts.push(source.slice(position, start))
      position = end!
    }
    return [...parts, source.slice(position)].join(' ')
  } catch {
    // A `.proto` file is not TypeScript.
    return source
  }
}
