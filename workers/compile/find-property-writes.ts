/** Finds the objects that a file writes to, so that changes to built-ins can be tracked. */
import type { AnyNode, Program } from 'acorn'
import { forEachAstChild } from './ast-traversal.ts'

/**
 * Returns the object expression of each property write, such as `order` in `order.status = …`,
 * `delete order.status`, and `[order.status] = …`.
 */
export function findPropertyWriteTargets(tree: Program): Set<AnyNode> {
  const found = new Set<AnyNode>()
  const visitTarget = (node: AnyNode): void => {
    if (node.type === 'MemberExpression') {
      const { object } = node
      // Writes to `this` are frequent and are assumed not to target a built-in.
      if (object.type !== 'ThisExpression' && object.type !== 'Super') found.add(object)
    } else if (/Pattern$|^RestElement$/.test(node.type)) {
      forEachAstChild(node, (child) => visitTarget(child.type === 'Property' ? child.value : child))
    }
  }
  const visit = (node: AnyNode): void => {
    if (node.type === 'AssignmentExpression') visitTarget(node.left)
    else if (node.type === 'ForOfStatement' || node.type === 'ForInStatement')
      visitTarget(node.left)
    else if (node.type === 'UpdateExpression') visitTarget(node.argument)
    else if (node.type === 'UnaryExpression' && node.operator === 'delete')
      visitTarget(node.argument)
    forEachAstChild(node, visit)
  }
  visit(tree)
  return found
}
