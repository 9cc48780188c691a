/**
 * Finds handlers that await only `call`, `sleep`, and `work`, so that the engine can run them as
 * generators without promises. A file that creates its own promises has no such handlers, because
 * it could observe the order in which promises settle.
 */
import type { AnyNode, ArrowFunctionExpression, CallExpression, Program } from 'acorn'
import { coroutineFunctionNames } from '../../app/model/protocol/compiled-module.ts'
import {
  type FunctionNode,
  forEachAstChild,
  isAwaitingLoop,
  isAwaitUsing,
  isFunctionNode,
  isUsing,
} from './ast-traversal.ts'
import type { ServiceSdkBindings } from './sdk-bindings.ts'
import type { SourceFile } from './source-file.ts'

/** The nodes that the rewrite pass converts to generator form. */
export interface CoroutineNodes {
  readonly handlers: ReadonlySet<AnyNode>
  /**
   * The `handle` calls that register these handlers, and the SDK calls that the handlers wait for.
   */
  readonly calls: ReadonlySet<AnyNode>
  /** The SDK calls that a handler returns without `await`. */
  readonly returned: Set<AnyNode>
}

const awaitableFunctions: ReadonlySet<string> = new Set(
  coroutineFunctionNames.filter((name) => name !== 'handle'),
)

export function findCoroutineHandlers(tree: Program, bindings: ServiceSdkBindings): CoroutineNodes {
  const handlers = new Set<AnyNode>()
  const calls = new Set<AnyNode>()
  const returned = new Set<AnyNode>()
  const found = { handlers, calls, returned }
  if (makesPromises(tree, bindings)) return found
  for (const call of bindings.names.calls) {
    const [method, handler] = call.arguments
    if (getSdkFunctionName(call, bindings) !== 'handle' || handler === undefined) continue
    if (method?.type === 'SpreadElement') continue
    const waits = isArrow(handler) && handler.async ? findWaits(handler, bindings) : null
    if (waits === null) continue
    handlers.add(handler)
    for (const node of [call, ...waits.awaited, ...waits.returned]) calls.add(node)
    for (const node of waits.returned) returned.add(node)
  }
  return found
}

/**
 * Rewrites an async arrow function as a generator. Its body must be a block or be converted to one.
 */
export function rewriteArrowAsGenerator(
  sourceFile: SourceFile,
  { start, params }: FunctionNode,
): void {
  const { edits } = sourceFile
  const [first] = params
  const isBare = first !== undefined && sourceFile.findTokenEnd('(', start) > first.start
  edits.update(start, start + 'async'.length, isBare ? 'function*(' : 'function*')
  const arrowEnd = sourceFile.findTokenEnd('=>', params.at(-1)?.end ?? start)
  edits.update(arrowEnd - '=>'.length, arrowEnd, isBare ? ')' : '')
}

const isArrow = (node: AnyNode): node is ArrowFunctionExpression =>
  node.type === 'ArrowFunctionExpression'

/** Returns the name of the SDK function that is called, or undefined for any other call. */
function getSdkFunctionName(
  { callee, optional }: CallExpression,
  { names, sdkNames }: ServiceSdkBindings,
) {
  if (callee.type !== 'Identifier' || optional) return undefined
  const binding = names.bindingOf.get(callee)
  return binding && sdkNames.get(binding)
}

/** Returns whether the file might create promises that the engine cannot track. */
function makesPromises(tree: Program, { names }: ServiceSdkBindings): boolean {
  if (names.free.some(({ name }) => name === 'Promise' || name === 'globalThis')) return true
  let found = false
  const visit = (node: AnyNode) => {
    if (isFunctionNode(node)) found ||= node.async && node.generator === true
    // The engine cannot count implicit awaits.
    else found ||= isAwaitingLoop(node) || isAwaitUsing(node) || mayDefineThen(node)
    if (!found) forEachAstChild(node, visit)
  }
  visit(tree)
  return found
}

/** Whether the node may make an object a thenable, which can resume an `await` at any time. */
function mayDefineThen(node: AnyNode): boolean {
  const isThen = (name: AnyNode) => name.type === 'Identifier' && name.name === 'then'
  if (node.type === 'Literal') return node.value === 'then'
  if (node.type === 'AssignmentExpression') {
    return node.left.type === 'MemberExpression' && isThen(node.left.property)
  }
  return 'key' in node && isThen(node.key)
}

function containsCall(node: AnyNode): boolean {
  let found = ['CallExpression', 'NewExpression', 'TaggedTemplateExpression'].includes(node.type)
  forEachAstChild(node, (child) => {
    found ||= containsCall(child)
  })
  return found
}

/** The expressions whose meaning differs between an arrow function and a generator function. */
const lexicalExpressions: ReadonlySet<string> = new Set(['ThisExpression', 'Super', 'MetaProperty'])

interface Waits {
  readonly awaited: CallExpression[]
  readonly returned: CallExpression[]
}

/**
 * Returns the SDK calls that a handler waits for, or null if the handler cannot become a generator.
 */
function findWaits(handler: ArrowFunctionExpression, bindings: ServiceSdkBindings): Waits | null {
  const waits: Waits = { awaited: [], returned: [] }
  // A generator throws parameter errors synchronously, before any microtasks that a call has
  // queued.
  let isEligible = !handler.params.some(containsCall)
  const isWait = (node: AnyNode | null | undefined): node is CallExpression =>
    node?.type === 'CallExpression' &&
    awaitableFunctions.has(getSdkFunctionName(node, bindings) ?? '')
  const visit = (node: AnyNode, hasCleanup: boolean, isNested: boolean) => {
    const isOwn = !isNested && !isFunctionNode(node)
    if (lexicalExpressions.has(node.type)) isEligible = false
    // A generator would wait for a returned call before it disposes of a resource.
    else if (node.type === 'VariableDeclaration') isEligible &&= !isUsing(node)
    else if (node.type === 'Identifier') isEligible &&= node.name !== 'arguments'
    else if (isOwn && node.type === 'AwaitExpression') {
      if (isWait(node.argument)) waits.awaited.push(node.argument)
      else isEligible = false
    } else if (isOwn && node.type === 'ReturnStatement' && !hasCleanup && isWait(node.argument)) {
      waits.returned.push(node.argument)
    }
    // A `return` leaves a `try` and closes the iterator of a `for … of` before its promise settles.
    const addsCleanup = node.type === 'TryStatement' || node.type === 'ForOfStatement'
    forEachAstChild(node, (child) => visit(child, hasCleanup || addsCleanup, !isOwn))
  }
  forEachAstChild(handler, (child) => visit(child, false, false))
  if (isWait(handler.body)) waits.returned.push(handler.body)
  return isEligible ? waits : null
}
