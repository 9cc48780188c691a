/** Describes the package declarations that `scripts/build/library-types.ts` collects. */

/** The declarations of one package and its dependencies. */
export interface LibraryTypes {
  /** Maps each import specifier of the package to the path of its declaration file. */
  readonly entries: Readonly<Record<string, string>>
  /** Maps the path of each declaration file to its text. */
  readonly files: Readonly<Record<string, string>>
}

/** Maps each import specifier, such as `hono/cookie`, to a function that loads its package. */
export type LibraryTypeLoaders = ReadonlyMap<string, () => Promise<LibraryTypes>>
