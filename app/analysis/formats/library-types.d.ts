/**
 * Declares what this folder uses of libraries whose own declarations load those of Node.js. With
 * those, the compiler would accept a Node.js API anywhere in `app/`. See `paths` in tsconfig.json.
 */

/** From `@exodus/bytes`. */
export function getBOMEncoding(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' | null

/** From `papaparse`. */
declare const Papa: {
  unparse<Cell>(
    records: readonly (readonly Cell[])[],
    options: { quotes: (cell: Cell) => boolean; escapeFormulae: RegExp },
  ): string
}
// biome-ignore lint/style/noDefaultExport: The library has only a default export.
export default Papa
