/**
 * Which handlers wait for nothing but the engine: it runs them as generators, without a promise.
 * Only their calls of `call`, `sleep` and `work` may wait. In a file that makes promises by hand
 * there are none, since there the order in which promises are settled may be seen.
 */
import type { AnyNode, ArrowFunctionExpression, CallExpression, Program } from 'acorn'
import { coroutineWords } from '../../app/protocol/compiled-module.ts'
import { eachChild, type FunctionNode, isFunction } from './ast.ts'
import type { Meaning } from './sdk-bindings.ts'
import type { Draft } from './source-file.ts'

/** What the one pass writes as generators. */
export interface Coroutines {
  readonly handlers: ReadonlySet<AnyNode>
  /** Calls of `handle` that are given one, and those that one waits for. */
  readonly calls: ReadonlySet<AnyNode>
  /** Those of them that are waited for without an `await`: their answer is the handler's. */
  readonly returned: ReadonlySet<AnyNode>
}

const waiting: ReadonlySet<string> = new Set(coroutineWords.filter((word) => word !== 'handle'))

/** Finds them in a service. */
export function findCoroutines(tree: Program, meaning: Meaning): Coroutines {
  const handlers = new Set<AnyNode>()
  const calls = new Set<AnyNode>()
  const returned = new Set<AnyNode>()
  const found = { handlers, calls, returned }
  if (makesPromises(tree, meaning)) return found
  for (const call of meaning.names.calls) {
    const [method, handler] = call.arguments
    if (wordOf(call, meaning) !== 'handle' || handler === undefined) continue
    if (method?.type === 'SpreadElement') continue
    const waits = isArrow(handler) && handler.async ? waitsOf(handler, meaning) : null
    if (waits === null) continue
    handlers.add(handler)
    for (const one of [call, ...waits.awaited, ...waits.returned]) calls.add(one)
    for (const one of waits.returned) returned.add(one)
  }
  return found
}

/** Makes an arrow what may yield; its body must be a block, or become one. */
export function writeGenerator(draft: Draft, { start, params }: FunctionNode): void {
  const { edits } = draft
  const [first] = params
  const isBare = first !== undefined && draft.after('(', start) > first.start
  edits.update(start, start + 'async'.length, isBare ? 'function*(' : 'function*')
  const behind = draft.after('=>', params.at(-1)?.end ?? start)
  edits.update(behind - '=>'.length, behind, isBare ? ')' : '')
}

const isArrow = (node: AnyNode): node is ArrowFunctionExpression =>
  node.type === 'ArrowFunctionExpression'

/** The word of the SDK that is called; undefined for everything else. */
function wordOf({ callee, optional }: CallExpression, { names, words }: Meaning) {
  if (callee.type !== 'Identifier' || optional) return undefined
  const binding = names.bindingOf.get(callee)
  return binding && words.get(binding)
}

/** Whether the file has promises whose settling nothing else shows. */
function makesPromises(tree: Program, { names }: Meaning): boolean {
  if (names.free.some(({ name }) => name === 'Promise' || name === 'globalThis')) return true
  let found = false
  const visit = (node: AnyNode) => {
    if (isFunction(node)) found ||= node.async && node.generator === true
    // The engine cannot count the implicit awaits of `for await`.
    else if (node.type === 'ForOfStatement') found ||= node.await
    else found ||= mayDefineThen(node)
    if (!found) eachChild(node, visit)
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

/** Whether the node contains a call. */
function containsCall(node: AnyNode): boolean {
  let found = ['CallExpression', 'NewExpression', 'TaggedTemplateExpression'].includes(node.type)
  eachChild(node, (child) => {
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

/** The calls that a handler waits for; null where it waits for something else too. */
function waitsOf(handler: ArrowFunctionExpression, meaning: Meaning): Waits | null {
  const waits: Waits = { awaited: [], returned: [] }
  // A generator throws errors in its parameters at once, ahead of microtasks that a call queued.
  let isPlain = !handler.params.some(containsCall)
  const isWait = (node: AnyNode | null | undefined): node is CallExpression =>
    node?.type === 'CallExpression' && waiting.has(wordOf(node, meaning) ?? '')
  const visit = (node: AnyNode, hasCleanup: boolean, isNested: boolean) => {
    const isOwn = !isNested && !isFunction(node)
    if (lexicalExpressions.has(node.type)) isPlain = false
    else if (node.type === 'Identifier') isPlain &&= node.name !== 'arguments'
    else if (isOwn && node.type === 'AwaitExpression') {
      if (isWait(node.argument)) waits.awaited.push(node.argument)
      else isPlain = false
    } else if (isOwn && node.type === 'ReturnStatement' && !hasCleanup && isWait(node.argument)) {
      waits.returned.push(node.argument)
    }
    // A `return` leaves a `try` and closes the iterator of a `for … of` before its promise settles.
    const addsCleanup = node.type === 'TryStatement' || node.type === 'ForOfStatement'
    eachChild(node, (child) => visit(child, hasCleanup || addsCleanup, !isOwn))
  }
  eachChild(handler, (child) => visit(child, false, false))
  if (isWait(handler.body)) waits.returned.push(handler.body)
  return isPlain ? waits : null
}
