import type { CompileResult } from '../../app/model/protocol/compiled-module.ts'
import { PatchError, parsePatch } from '../../app/simulation/judging/exercise/parse-patch.ts'

/**
 * Compiles a patch to a lab file whose default export is the list of its edits. The edits are
 * passed as code so that the realm creates its own objects for every run.
 */
export function compilePatch(file: string, source: string): CompileResult {
  try {
    const code = `return{default:${JSON.stringify(parsePatch(file, source))}}`
    return { ok: true, module: { file, code, imports: [] } }
  } catch (error) {
    if (!(error instanceof PatchError)) throw error
    const { message, line } = error
    return { ok: false, problem: { code: 'syntax', message, file, line } }
  }
}
