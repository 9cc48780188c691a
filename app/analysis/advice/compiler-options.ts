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
  // The features that both Node.js and Electron have. Keep this in sync with
  // patterns/tsconfig.json.
  lib: ['es2024', 'esnext.array', 'esnext.collection', 'esnext.iterator', 'esnext.promise'],
  types: [],
  strict: true,
  noEmit: true,
  allowNonTsExtensions: true,
  allowImportingTsExtensions: true,
}
