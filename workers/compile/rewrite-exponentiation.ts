/** Replaces `**` and `**=` with calls, because their rounding depends on the operating system. */
import type { AnyNode, AssignmentExpression, BinaryExpression, MemberExpression } from 'acorn'
import { powerHookName as hook } from '../../app/model/protocol/compiled-module.ts'
import type { SourceFile } from './source-file.ts'

/** Matches the gap after `n++` if the next statement would continue a call. */
const gapAfterUpdate = /(?<=\+\+|--)(?:\s|\/\/.*$|\/\*(?:(?!\*\/).|[\r\n])*\*\/)+(?=[([`])/my

/** The operands stay in place, so their lines and their order of evaluation do not change. */
export function rewriteExponentiation(
  sourceFile: SourceFile,
  node: BinaryExpression | AssignmentExpression,
  visitOperands: () => void,
): void {
  const { edits, text } = sourceFile
  const { left, operator } = node
  if (operator === '**') {
    // The space separates the name from a keyword, as in `return(a)**b`.
    edits.appendRight(node.start, ` ${hook}(`)
    replaceNextToken(sourceFile, left, operator, ',')
  } else if (left.type === 'MemberExpression') {
    rewriteMemberTarget(sourceFile, left)
    replaceNextToken(sourceFile, left, operator, '(')
  } else {
    replaceNextToken(sourceFile, left, operator, `=${hook}(${text.slice(left.start, left.end)},`)
  }
  visitOperands()
  edits.appendLeft(node.end, ')')
  gapAfterUpdate.lastIndex = node.end
  if (gapAfterUpdate.test(text)) edits.appendRight(gapAfterUpdate.lastIndex, ';')
}

/**
 * Turns the target into an expression that evaluates the object, the key, and the old value once,
 * and returns a function of the exponent. A temporary variable would not survive an `await` in the
 * exponent. `$b` returns its argument, and keeps a statement from starting with a parenthesis.
 */
function rewriteMemberTarget(sourceFile: SourceFile, target: MemberExpression): void {
  const { edits, text } = sourceFile
  const { object, property, computed } = target
  const key = computed ? '[k]' : `.${text.slice(property.start, property.end)}`
  const member = (object.type === 'Super' ? 'super' : 'o') + key
  edits.appendRight(target.start, ` $b((o,k,v=${member})=>e=>${member}=${hook}(v,e))(`)
  if (object.type === 'Super') edits.update(object.start, object.end, 'this')
  replaceNextToken(sourceFile, object, computed ? '[' : '.', computed ? ',(' : ' ')
  edits.update(computed ? target.end - 1 : property.start, target.end, computed ? '))' : ')')
}

function replaceNextToken(
  sourceFile: SourceFile,
  after: AnyNode,
  token: string,
  text: string,
): void {
  const end = sourceFile.findTokenEnd(token, after.end)
  sourceFile.edits.update(end - token.length, end, text)
}
