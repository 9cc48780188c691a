/**
 * The compiler options for services. The numbers are values of TypeScript's enums, some of which
 * Monaco does not export.
 */
export const compilerOptions = {
  target: 99, // ESNext
  module: 99, // ESNext
  moduleResolution: 100, // Bundler
  // Treats every file as a module, even if it has no imports.
  moduleDetection: 3,
  // `editorDeclarations` has the other built-ins of Node.js 26.
  lib: [
    ...['es2024', 'esnext.array', 'esnext.collection', 'esnext.disposable', 'esnext.error'],
    ...['esnext.float16', 'esnext.iterator', 'esnext.promise'],
    // Under a short name, TypeScript would treat the file as a module and hide its declarations.
  ].map((name) => `lib.${name}.d.ts`),
  types: [],
  strict: true,
  noEmit: true,
  allowNonTsExtensions: true,
  allowImportingTsExtensions: true,
}
