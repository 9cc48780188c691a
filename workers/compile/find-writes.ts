/** Finds what a file writes to, so that changes to the language's own objects can be noticed. */
import type { AnyNode, Program } from 'acorn'
import { eachChild } from './ast.ts'

/** The `order` of `order.status = …`, `delete order.status`, `[order.status] = …` and so on. */
export function writtenObjects(tree: Program): Set<AnyNode> {
  const found = new Set<AnyNode>()
  const target = (node: AnyNode): void => {
    if (node.type === 'MemberExpression') {
      const { object } = node
      // An object's own methods write to `this` all the time; it is none of the language's.
      if (object.type !== 'ThisExpression' && object.type !== 'Super') found.add(object)
    } else if (/Pattern$|^RestElement$/.test(node.type)) {
      eachChild(node, (child) => target(child.type === 'Property' ? child.value : child))
    }
  }
  const visit = (node: AnyNode): void => {
    if (node.type === 'AssignmentExpression') target(node.left)
    else if (node.type === 'ForOfStatement' || node.type === 'ForInStatement') target(node.left)
    else if (node.type === 'UpdateExpression') target(node.argument)
    else if (node.type === 'UnaryExpression' && node.operator === 'delete') target(node.argument)
    eachChild(node, visit)
  }
  visit(tree)
  return found
}
