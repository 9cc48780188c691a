import type {
  AnyNode,
  ArrowFunctionExpression,
  FunctionDeclaration,
  FunctionExpression,
  Program,
  VariableDeclaration,
} from 'acorn'

export type FunctionNode = FunctionDeclaration | FunctionExpression | ArrowFunctionExpression

export function isFunctionNode(node: AnyNode): node is FunctionNode {
  return (
    node.type === 'ArrowFunctionExpression' ||
    node.type === 'FunctionExpression' ||
    node.type === 'FunctionDeclaration'
  )
}

export const isAwaitUsing = (node?: AnyNode | null): boolean =>
  node?.type === 'VariableDeclaration' && node.kind === 'await using'

export const isUsing = ({ kind }: VariableDeclaration): boolean => kind.endsWith('using')

/** Returns whether a loop awaits between its iterations, without an `await` expression. */
export const isAwaitingLoop = (node: AnyNode): boolean =>
  node.type === 'ForOfStatement' && (node.await || isAwaitUsing(node.left))

function isNode(value: unknown): value is AnyNode {
  return typeof value === 'object' && value !== null && 'type' in value && 'start' in value
}

/** Visits the direct children of a node in source order. */
export function forEachAstChild(node: AnyNode, visit: (child: AnyNode) => void): void {
  const fields = node as unknown as Record<string, unknown>
  for (const key in fields) {
    const value = fields[key]
    if (Array.isArray(value)) {
      for (const item of value) if (isNode(item)) visit(item)
    } else if (isNode(value)) visit(value)
  }
}

/** Returns the range from the first statement to the last, which excludes surrounding comments. */
export function getStatementRange(tree: Program): { start: number; end: number } | null {
  const first = tree.body[0]
  const last = tree.body.at(-1)
  return first && last ? { start: first.start, end: last.end } : null
}

/** Returns whether a node awaits outside of its functions. */
export function hasTopLevelAwait(node: AnyNode): boolean {
  if (isFunctionNode(node)) return false
  let isFound = node.type === 'AwaitExpression' || isAwaitUsing(node) || isAwaitingLoop(node)
  forEachAstChild(node, (child) => {
    isFound ||= hasTopLevelAwait(child)
  })
  return isFound
}
