/** Adapts the `.bundle.ts` files of the workers to `workers/code-cache.ts`, which loads them. */
import { readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { parseSync } from 'vite'

/**
 * @param {string} text
 * @param {RegExp} pattern
 */
function requireMatch(text, pattern) {
  const match = pattern.exec(text)
  if (match !== null) return match
  throw new Error(`The type stripper no longer matches ${pattern}. Update cached-bundles.mjs.`)
}

/** @type {import('vite').Plugin} */
export const cachedBundlePlugin = {
  name: 'cached-bundle',
  transform: {
    filter: { id: /strip-types\.ts$/ },
    handler: (code) => code.replace(requireMatch(code, /\(["']amaro["']\)/)[0], "('./amaro.cjs')"),
  },
  renderChunk: (code, { fileName }) =>
    parseSync(fileName, code).module.dynamicImports.reduceRight(
      (text, { start }) =>
        `${text.slice(0, start)}importModule${text.slice(start + 'import'.length)}`,
      code,
    ),
}

/**
 * Copies the type stripper with its WebAssembly in a separate file. The package contains it as a
 * string of 3.7 MB, which each process would parse, decode, and keep.
 * @param {string} folder
 */
export function copyTypeStripper(folder) {
  const dist = path.dirname(createRequire(import.meta.url).resolve('amaro'))
  const source = readFileSync(path.join(dist, 'internal.js'), 'utf8')
  const [call, base64 = ''] = requireMatch(source, /\w+\.from\("(AGFzbQ[^"]+)", "base64"\)/)
  const read = 'require("node:fs").readFileSync(__dirname + "/amaro.wasm")'
  writeFileSync(path.join(folder, 'amaro.wasm'), base64, 'base64')
  writeFileSync(path.join(folder, 'amaro.cjs'), source.replace(call, read))
}
