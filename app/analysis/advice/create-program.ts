/** Type-checks service files outside of the editor. */
import { editorDeclarations } from '../../model/sdk/declarations.ts'
import { compilerOptions } from './compiler-options.ts'
import type { TypeScriptApi, TypeScriptProgram } from './typescript-api.ts'

type TextsByPath = Readonly<Record<string, string>>

/** The exports of the two modules in which Monaco ships the compiler and its standard library. */
export interface TypeScriptModules {
  readonly typescript: TypeScriptApi
  readonly libFileMap: TextsByPath
}

/** The paths of `files` are absolute. `paths` maps the name of a package to one of them. */
export function createServiceProgram(
  { typescript, libFileMap }: TypeScriptModules,
  files: TextsByPath,
  paths: Readonly<Record<string, readonly string[]>> = {},
): TypeScriptProgram {
  const texts = new Map(Object.entries(files))
  for (const [name, text] of Object.entries(editorDeclarations)) texts.set(`/.sdk/${name}`, text)
  const readFile = (path: string) => texts.get(path) ?? libFileMap[path.replace('/.lib/', '')]
  const options = {
    ...compilerOptions,
    paths: { ...paths, orrery: ['/.sdk/orrery.d.ts'] },
  }
  return typescript.createProgram([...texts.keys()], options, {
    readFile,
    fileExists: (path: string) => readFile(path) !== undefined,
    getSourceFile(path: string, settings: unknown) {
      const text = readFile(path)
      return text === undefined ? undefined : typescript.createSourceFile(path, text, settings)
    },
    getDefaultLibFileName: () => '/.lib/lib.d.ts',
    getCurrentDirectory: () => '/',
    getCanonicalFileName: (path: string) => path,
    useCaseSensitiveFileNames: () => true,
  })
}
