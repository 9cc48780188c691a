/** Finds `=` where a condition needs `===`. */
import type { CheckedFile, WarningRule } from './checked-file.ts'
import type { SyntaxNode } from './typescript-api.ts'

export const findAssignmentInCondition: WarningRule = (file, node) => {
  if (node.operatorToken?.getText() !== '=' || !isCondition(file, node)) return undefined
  // Extra parentheses around a call's result are intended, as in `while ((job = jobs.pop()))`.
  const storesResult = file.is(node.right, 'CallExpression', 'AwaitExpression')
  if (storesResult && file.is(node.parent, 'ParenthesizedExpression')) return undefined
  return `\`=\` assigns a value, so this condition overwrites \`${node.left!.getText()}\`. To compare, write \`===\`.`
}

function isCondition(file: CheckedFile, node: SyntaxNode): boolean {
  const { parent } = node
  const isOperand =
    file.is(parent, 'ParenthesizedExpression', 'PrefixUnaryExpression') ||
    ['&&', '||'].includes(parent.operatorToken?.getText() ?? '')
  if (isOperand) return isCondition(file, parent)
  return (
    parent.condition === node || file.is(parent, 'IfStatement', 'WhileStatement', 'DoStatement')
  )
}
