/** Compiles a lab's JSON settings into a module whose default export is their value. */
import { parseJsonFile } from '../../app/analysis/formats/json-mistakes.ts'
import type { CompileResult } from '../../app/model/protocol/compiled-module.ts'
import { compileLab } from '../compile.ts'

export function compileSettings(file: string, text: string): CompileResult {
  try {
    parseJsonFile(file, text)
  } catch (error) {
    return { ok: false, problem: { code: 'syntax', message: (error as Error).message, file } }
  }
  // An import that ends in `?raw` reads the export `text`.
  const code = `export const text = ${JSON.stringify(text)}; export default JSON.parse(text)`
  return compileLab(file, code)
}
