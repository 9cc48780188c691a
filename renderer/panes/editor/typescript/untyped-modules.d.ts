/** Declares the parts that Orrery uses of modules that have no type declarations. */

declare module 'virtual:library-types' {
  export const libraryTypeLoaders: import('./library-types.ts').LibraryTypeLoaders
}

declare module 'monaco-editor/languages/features/typescript/lib/typescriptServices' {
  interface FileReference {
    readonly fileName: string
    readonly pos: number
  }
  /** The TypeScript compiler that Monaco bundles. */
  export const typescript: import('../../../../app/analysis/advice/typescript-api.ts').TypeScriptApi & {
    readonly ModuleKind: { readonly ESNext: number }
    readonly ModuleResolutionKind: { readonly Bundler: number }
    preProcessFile(text: string): {
      readonly importedFiles: readonly FileReference[]
      readonly referencedFiles: readonly FileReference[]
    }
    createModuleResolutionCache(
      folder: string,
      getCanonicalName: (file: string) => string,
      options: object,
    ): object
    resolveModuleName(
      specifier: string,
      importer: string,
      options: object,
      host: { fileExists(file: string): boolean; readFile(file: string): string | undefined },
      cache: object,
    ): { readonly resolvedModule?: { readonly resolvedFileName: string } }
  }
}

declare module 'monaco-editor/languages/features/typescript/lib/lib' {
  export const libFileMap: Readonly<Record<string, string>>
}

declare module 'monaco-editor/languages/features/typescript/tsWorker' {
  type Diagnostic = import('monaco-editor/languages/features/typescript/register').Diagnostic

  export interface WorkerContext {
    /** Returns the worker's copies of the editor's models. */
    getMirrorModels(): readonly {
      readonly uri: { readonly path: string; toString(): string }
      readonly version: number
      getValue(): string
    }[]
  }
  export interface WorkerSettings {
    readonly compilerOptions: object
    readonly extraLibs: Readonly<Record<string, { content: string; version: number }>>
  }
  export interface Completions {
    readonly entries: readonly { readonly name: string }[]
  }
  export interface QuickInfo {
    readonly displayParts?: readonly { readonly text: string }[]
    readonly documentation?: readonly { readonly text: string }[]
  }
  export class TypeScriptWorker {
    constructor(context: WorkerContext, settings: WorkerSettings)
    getCompilationSettings(): object
    getLanguageService(): {
      getProgram(): import('../../../../app/analysis/advice/typescript-api.ts').TypeScriptProgram
    }
    getScriptFileNames(): string[]
    _getScriptText(file: string): string | undefined
    getSemanticDiagnostics(file: string): Promise<Diagnostic[]>
    getCompletionsAtPosition(file: string, offset: number): Promise<Completions | undefined>
    getQuickInfoAtPosition(file: string, offset: number): Promise<QuickInfo | undefined>
    getSignatureHelpItems(file: string, offset: number, options: unknown): Promise<unknown>
  }
}

declare module 'monaco-editor/languages/features/typescript/tsMode' {
  type Diagnostic = import('monaco-editor/languages/features/typescript/register').Diagnostic

  export function flattenDiagnosticMessageText(
    message: Diagnostic['messageText'],
    newLine: string,
  ): string
}

declare module 'monaco-editor/internal/common/initialize' {
  import type {
    WorkerContext,
    WorkerSettings,
  } from 'monaco-editor/languages/features/typescript/tsWorker'

  export function initialize(
    create: (context: WorkerContext, settings: WorkerSettings) => object,
  ): void
}
