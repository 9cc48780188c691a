/**
 * Lets the engine observe the calls and the awaits that `using` and `await using` make at the end
 * of a block. The variable becomes a constant, and V8 disposes of a wrapper in its place:
 *
 *     await using lock = take()
 *
 *     using $$using0 = $$using.restore($c)
 *     const lock = take()
 *     await using $$using12 = $$using(lock, { line: 1, isAsync: true, context: $c })
 *
 * The first line restores the request context after the last await. A block has only one such line,
 * because a second one could add a microtask.
 */
import type { AnyNode, VariableDeclaration, VariableDeclarator } from 'acorn'
import { usingHookName as hook } from '../../app/model/protocol/compiled-module.ts'
import { isAwaitUsing } from './ast-traversal.ts'
import type { SourceFile } from './source-file.ts'

export interface UsingSurroundings {
  /** The statements of the block that contains the declaration. */
  readonly siblings: readonly AnyNode[]
  /** Returns the properties of the hook's options, apart from `isAsync`. */
  readonly formatOptions: (declarator: VariableDeclarator) => string
  readonly visit: (declarator: VariableDeclarator) => void
}

export function rewriteUsing(
  sourceFile: SourceFile,
  node: VariableDeclaration,
  { siblings, formatOptions, visit }: UsingSurroundings,
): void {
  const { edits, text } = sourceFile
  const restores = siblings.find(isAwaitUsing) === node
  const head = restores ? `using ${hook}${node.start}=${hook}.restore($c);` : ''
  edits.update(node.start, node.declarations[0]!.start, `${head}const `)
  for (const declarator of node.declarations) {
    const { id, start, end } = declarator
    visit(declarator)
    const options = `{isAsync:${isAwaitUsing(node)},${formatOptions(declarator)}}`
    const wrapper = `${hook}(${text.slice(id.start, id.end)},${options})`
    edits.appendLeft(end, `;${node.kind} ${hook}${start}=${wrapper};`)
    if (declarator === node.declarations.at(-1)) break
    const commaEnd = sourceFile.findTokenEnd(',', end)
    edits.update(commaEnd - 1, commaEnd, 'const ')
  }
}
