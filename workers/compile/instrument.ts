/**
 * The instrumentation pass, which makes code traceable and interruptible. It never adds a line
 * break.
 */

import type {
  AnyNode,
  AwaitExpression,
  CallExpression,
  ForOfStatement,
  Identifier,
  LabeledStatement,
  NewExpression,
  Statement,
  VariableDeclaration,
  YieldExpression,
} from 'acorn'
import {
  consoleMethods,
  lineTrackedDbMethods,
  lineTrackedFunctionNames,
  platformSdkMethodNames,
} from '../../app/model/protocol/compiled-module.ts'
import {
  type FunctionNode,
  forEachAstChild,
  getStatementRange,
  isAwaitingLoop,
  isAwaitUsing,
  isFunctionNode,
  isUsing,
} from './ast-traversal.ts'
import {
  type CoroutineNodes,
  findCoroutineHandlers,
  rewriteArrowAsGenerator,
} from './coroutines.ts'
import { findPropertyWriteTargets } from './find-property-writes.ts'
import type { MeteringInstrumentation } from './instrument-metering.ts'
import type { ProbePlan, ProbeWrapper } from './probes/probe-plan.ts'
import { rewriteExponentiation } from './rewrite-exponentiation.ts'
import { rewriteUsing } from './rewrite-using.ts'
import type { ServiceSdkBindings } from './sdk-bindings.ts'
import type { SourceFile } from './source-file.ts'

/** The state of the function that is being visited. */
interface FunctionState {
  readonly async: boolean
  /** Whether the function can suspend, in which case it must save its request context. */
  canSuspend: boolean
  /** The offsets of the `catch` and `finally` blocks, where the context must be restored. */
  readonly restores: { at: number; caught?: string }[]
}

/**
 * The role of a file in a linked program. Library lines are not recorded, so their SDK calls are
 * attributed to the learner's line that called it.
 */
export type LinkedRole =
  { readonly kind: 'learner'; readonly lineOffset: number } | { readonly kind: 'library' }

const staticImportAdvice = 'Use an `import` statement at the top of the file'
const promiseCombinators: ReadonlySet<string> = new Set(['all', 'allSettled', 'any', 'race'])
const lineTrackedFunctions: ReadonlySet<string> = new Set(lineTrackedFunctionNames)
const globals: ReadonlySet<string> = new Set(['setTimeout', 'setInterval', 'setImmediate', 'fetch'])
const consoleMethodNames: ReadonlySet<string> = new Set(consoleMethods)
const platformMethodNames: ReadonlySet<string> = new Set(platformSdkMethodNames)
const methods: ReadonlySet<string> = new Set(lineTrackedDbMethods)

/**
 * Adds loop guards and marks write targets. For services, which have `bindings`, it also adds line
 * numbers to SDK calls, preserves the request context across awaits, and counts awaits. Opening
 * text is inserted before a node's children are visited and closing text afterward, so that
 * insertions nest correctly.
 */
export function instrumentSourceFile(
  sourceFile: SourceFile,
  bindings: ServiceSdkBindings | null,
  role: LinkedRole | null,
  metering: MeteringInstrumentation | null = null,
  probes: ProbePlan | null = null,
): void {
  const pass = new InstrumentationPass(sourceFile, bindings, role, metering, probes)
  const { module } = pass
  pass.visit(sourceFile.tree, module)
  const range = getStatementRange(sourceFile.tree)
  if (range) pass.close(module, range.start)
  metering?.insertPrologues()
}

class InstrumentationPass {
  readonly #sourceFile: SourceFile
  readonly #bindings: ServiceSdkBindings | null
  /** Null unless the file is part of a linked program. */
  readonly #role: LinkedRole | null
  /** Null unless the file belongs to a metered service. */
  readonly #metering: MeteringInstrumentation | null
  /** Null unless the run is recorded for stepping. */
  readonly #probes: ProbePlan | null
  readonly #free: ReadonlySet<AnyNode>
  /** The objects whose properties are written to, which might be built-ins. */
  readonly #written: Set<AnyNode>
  readonly #coroutines: CoroutineNodes | null
  /** The statements of the block that contains each `using` declaration. */
  readonly #usingBlocks = new Map<AnyNode, readonly AnyNode[]>()
  /** The file's top level, which is an async function in a service. */
  readonly module: FunctionState

  constructor(
    sourceFile: SourceFile,
    bindings: ServiceSdkBindings | null,
    role: LinkedRole | null,
    metering: MeteringInstrumentation | null,
    probes: ProbePlan | null,
  ) {
    this.#probes = probes
    this.#metering = metering
    this.#role = role
    this.#sourceFile = sourceFile
    this.#bindings = bindings
    this.#written = findPropertyWriteTargets(sourceFile.tree)
    this.#free = new Set(bindings?.names.free)
    // A coroutine restores only the request, so a linked program does not use coroutines.
    // Neither does a metered service, whose handlers are wrapped in promises.
    this.#coroutines =
      bindings && !role && !metering ? findCoroutineHandlers(sourceFile.tree, bindings) : null
    this.module = createFunctionState(bindings !== null)
  }

  visit(node: AnyNode, enclosing: FunctionState): void {
    if (this.#written.delete(node)) {
      // The double parentheses prevent a comma expression from becoming several arguments.
      // In a minified library, a keyword can directly precede the node.
      this.#sourceFile.edits.appendRight(node.start, this.#role ? ' $b((' : '$b((')
      this.visit(node, enclosing)
      this.#sourceFile.edits.appendLeft(node.end, '))')
      return
    }
    const wrapper =
      this.#probes?.takeWrapper(node) ??
      this.#takeYieldWrapper(node) ??
      this.#metering?.takeWrapper(node)
    if (wrapper !== undefined) {
      this.#sourceFile.edits.appendRight(node.start, wrapper.before)
      this.visit(node, enclosing)
      this.#sourceFile.edits.appendLeft(node.end, wrapper.after)
      return
    }
    if (isFunctionNode(node)) {
      this.#function(node)
      return
    }
    switch (node.type) {
      case 'Program':
      case 'BlockStatement':
        this.#findUsingDeclarations(node.body)
        break
      case 'VariableDeclaration':
        if (!isUsing(node)) break
        this.#using(node, enclosing)
        return
      case 'ImportAttribute':
        this.#sourceFile.reportError(
          node.start,
          'syntax',
          'import attributes are not supported. Remove the `with` clause',
        )
        return
      case 'AwaitExpression':
        this.#await(node, enclosing)
        return
      case 'YieldExpression':
        this.#yield(node, enclosing)
        return
      case 'CallExpression':
      case 'NewExpression': {
        const isLibrary = this.#role?.kind === 'library'
        const isSdkCall = !isLibrary && node.type === 'CallExpression' && this.#instrumentCall(node)
        if (isSdkCall || this.#role === null) break
        this.#linkedCall(node, enclosing)
        return
      }
      case 'BinaryExpression':
      case 'AssignmentExpression':
        if (!node.operator.startsWith('**')) break
        rewriteExponentiation(this.#sourceFile, node, () => this.#children(node, enclosing))
        return
      case 'ReturnStatement':
        if (this.#role === null || !enclosing.async || !node.argument) break
        this.#asyncResult(node.argument, enclosing)
        return
      case 'ImportExpression':
        this.#sourceFile.reportError(
          node.start,
          'import',
          `\`import()\` is not available. ${staticImportAdvice}`,
        )
        break
      case 'MetaProperty':
        if (node.meta.name !== 'import') return
        this.#sourceFile.reportError(
          node.start,
          'import',
          '`import.meta` is not available. Remove it',
        )
        return
      case 'CatchClause': {
        const param = this.#role?.kind === 'library' ? null : node.param
        const caught = param?.type === 'Identifier' ? param.name : undefined
        enclosing.restores.push({ at: node.body.start + 1, caught })
        break
      }
      case 'TryStatement':
        if (node.finalizer) enclosing.restores.push({ at: node.finalizer.start + 1 })
        break
      case 'LabeledStatement':
        this.#labelled(node, enclosing)
        return
      case 'ForOfStatement':
        if (isAwaitingLoop(node)) {
          this.#forAwait(node, node, enclosing)
          return
        }
        this.#loop(node, enclosing)
        return
      case 'ForStatement':
      case 'ForInStatement':
      case 'WhileStatement':
      case 'DoWhileStatement':
        this.#loop(node, enclosing)
        return
      case 'StaticBlock':
      case 'PropertyDefinition': {
        // Static blocks and field initializers are separate synchronous functions.
        const state = createFunctionState(false)
        if (node.type === 'StaticBlock') this.#findUsingDeclarations(node.body)
        forEachAstChild(node, (child) => {
          const key = node.type === 'PropertyDefinition' && child === node.key
          this.visit(child, key ? enclosing : state)
        })
        return
      }
    }
    this.#children(node, enclosing)
  }

  /** A coroutine waits for a call that it returns. */
  #takeYieldWrapper(node: AnyNode): ProbeWrapper | undefined {
    if (!this.#coroutines?.returned.delete(node)) return undefined
    return this.#probes?.getYieldWrapper(node) ?? { before: 'yield ', after: '' }
  }

  /** Returns the line of an offset as the trace stores it, or 0 in a library. */
  #encodeLine(offset: number): number {
    if (this.#role?.kind === 'library') return 0
    return this.#sourceFile.lines.at(offset) + (this.#role?.lineOffset ?? 0)
  }

  /**
   * Sets the current line after a call's arguments are evaluated, so that `f(a, b)` becomes `f(a,
   * $l(7, b))`, and binds callbacks and lazy thenables among the arguments to their context.
   */
  #linkedCall(node: CallExpression | NewExpression, enclosing: FunctionState): void {
    const { edits } = this.#sourceFile
    const { callee } = node
    const isMethod = callee.type === 'MemberExpression'
    const line = this.#encodeLine(isMethod ? callee.property.start : node.start)
    const isCombinator = this.#isPromiseCombinator(callee)
    this.visit(callee, enclosing)
    for (const argument of node.arguments) {
      const isSpread = argument.type === 'SpreadElement'
      const value = isSpread ? argument.argument : argument
      const wrappers: string[] = []
      if (line !== 0 && argument === node.arguments.at(-1)) wrappers.push(`$l(${line},(`)
      if (line !== 0 && isFunctionNode(value)) wrappers.push('$f((')
      if (isCombinator && !isSpread) wrappers.push('$a((')
      if (wrappers.length > 0) edits.appendRight(value.start, wrappers.join(''))
      this.visit(value, enclosing)
      if (wrappers.length > 0) edits.appendLeft(value.end, '))'.repeat(wrappers.length))
    }
    if (line === 0 || node.arguments.length > 0) return
    // `new Thing` has no parentheses.
    const hasParentheses = this.#sourceFile.findTokenEnd('(', callee.end) < node.end
    if (hasParentheses) edits.appendLeft(node.end - 1, `...$l(${line},[])`)
  }

  #isPromiseCombinator(callee: AnyNode): boolean {
    if (callee.type !== 'MemberExpression' || callee.computed) return false
    const { object, property } = callee
    const isPromise = object.type === 'Identifier' && object.name === 'Promise'
    return isPromise && property.type === 'Identifier' && promiseCombinators.has(property.name)
  }

  /** The result of an async function can be a lazy thenable. */
  #asyncResult(value: AnyNode, enclosing: FunctionState): void {
    this.#sourceFile.edits.appendRight(value.start, ' $k((')
    this.visit(value, enclosing)
    this.#sourceFile.edits.appendLeft(value.end, '))')
  }

  #children(node: AnyNode, enclosing: FunctionState): void {
    forEachAstChild(node, (child) => this.visit(child, enclosing))
  }

  #function(node: FunctionNode): void {
    const state = createFunctionState(this.#bindings !== null && node.async)
    if (this.#coroutines?.handlers.has(node)) {
      rewriteArrowAsGenerator(this.#sourceFile, node)
      // A generator needs a block body, and setting `canSuspend` creates one.
      state.canSuspend = true
    }
    const bindsResult = this.#role !== null && state.async && node.body.type !== 'BlockStatement'
    forEachAstChild(node, (child) => {
      if (bindsResult && child === node.body) this.#asyncResult(child, state)
      else this.visit(child, state)
    })
    this.#metering?.countCall(node)
    if (node.body.type === 'BlockStatement') {
      this.close(state, node.body.start + 1)
      return
    }
    if (!state.canSuspend && this.#probes === null) return
    const { before = '', after = '' } = this.#probes?.getFrameWrapper(node) ?? {}
    const save = state.canSuspend ? 'const $c=$g();' : ''
    const head = this.#sourceFile.findTokenEnd('=>', node.params.at(-1)?.end ?? node.start)
    this.#sourceFile.edits.prependRight(head, `${before}{${save}return(`)
    this.#sourceFile.edits.appendLeft(node.end, `)}${after}`)
  }

  /** Saves and restores the request context in a block body, if the function can suspend. */
  close(state: FunctionState, head: number): void {
    if (!state.canSuspend) return
    for (const { at, caught } of state.restores)
      this.#sourceFile.edits.prependRight(at, caught ? `$s($c,${caught});` : '$s($c);')
    this.#sourceFile.edits.prependRight(head, 'const $c=$g();')
  }

  #await(node: AwaitExpression, enclosing: FunctionState): void {
    if (!enclosing.async) {
      this.#rejectTopLevelAwait(node, enclosing)
      this.#children(node, enclosing)
      return
    }
    enclosing.canSuspend = true
    const { edits } = this.#sourceFile
    const { before = '', after = '' } = this.#probes?.getFrameWrapper(node) ?? {}
    edits.appendRight(node.start, `$r(${before}`)
    if (this.#coroutines?.calls.has(node.argument)) {
      // Unlike `await`, `yield` ends at a line break, so its operand needs parentheses.
      edits.update(node.start, node.start + 'await'.length, 'yield(')
      this.#children(node, enclosing)
      edits.appendLeft(node.end, `)${after},$c)`)
      return
    }
    // Insert directly after the keyword, because the tree does not include the operand's
    // parentheses.
    edits.appendRight(node.start + 'await'.length, ' $w(')
    this.#children(node, enclosing)
    edits.appendLeft(
      node.end,
      `,${this.#encodeLine(node.start)}${this.#role ? ',$c' : ''})${after},$c)`,
    )
  }

  #findUsingDeclarations(statements: readonly AnyNode[]): void {
    for (const node of statements)
      if (node.type === 'VariableDeclaration' && isUsing(node))
        this.#usingBlocks.set(node, statements)
  }

  #using(node: VariableDeclaration, enclosing: FunctionState): void {
    if (isAwaitUsing(node) && !enclosing.async) this.#rejectTopLevelAwait(node, enclosing)
    const siblings = this.#usingBlocks.get(node)
    // A declaration in the header of a loop stays as it is, and so does one in a lab's own files.
    if (siblings === undefined || this.#bindings === null) {
      this.#children(node, enclosing)
      return
    }
    enclosing.canSuspend ||= enclosing.async
    const context = enclosing.async ? 'context:$c,' : ''
    rewriteUsing(this.#sourceFile, node, {
      siblings,
      visit: (declarator) => this.visit(declarator, enclosing),
      formatOptions: (declarator) => {
        const step = this.#probes ? `step:${this.#probes.formatDisposalStep(declarator)}` : ''
        return `line:${this.#encodeLine(declarator.start)},${context}${step}`
      },
    })
  }

  #rejectTopLevelAwait(node: AnyNode, enclosing: FunctionState): void {
    if (enclosing !== this.module) return
    const reason =
      'top-level `await` is not allowed because this file is evaluated synchronously. Remove it, or move it into an async function'
    this.#sourceFile.reportError(node.start, 'syntax', reason)
  }

  #yield(node: YieldExpression, enclosing: FunctionState): void {
    if (enclosing.async) this.#sourceFile.edits.appendRight(node.start, '$r(')
    this.#children(node, enclosing)
    if (!enclosing.async) return
    enclosing.canSuspend = true
    this.#sourceFile.edits.appendLeft(node.end, ',$c)')
  }

  #loop(node: Extract<AnyNode, { body: Statement }>, enclosing: FunctionState): void {
    this.#body(node, enclosing, `$t(${this.#encodeLine(node.start)});`)
  }

  /** Visits a loop and inserts `guard` at the start of its body, adding braces if necessary. */
  #body(
    node: Extract<AnyNode, { body: Statement }>,
    enclosing: FunctionState,
    guard: string,
  ): void {
    const { edits } = this.#sourceFile
    const { body } = node
    const block = body.type === 'BlockStatement'
    const head = guard + (this.#metering?.stepStatement ?? '')
    forEachAstChild(node, (child) => {
      if (child === body)
        edits.appendRight(block ? body.start + 1 : body.start, block ? head : `{${head}`)
      this.visit(child, enclosing)
    })
    if (!block) edits.appendLeft(body.end, '}')
  }

  #labelled(node: LabeledStatement, enclosing: FunctionState): void {
    let target: Statement = node
    while (target.type === 'LabeledStatement') target = target.body
    if (target.type === 'ForOfStatement' && isAwaitingLoop(target))
      this.#forAwait(target, node, enclosing)
    else this.#children(node, enclosing)
  }

  /**
   * The implicit awaits of a loop cannot be instrumented. The context is therefore restored in
   * the body and in a `finally` block, which covers every exit from the loop. `outer` is the loop
   * with its labels, which must remain directly before it.
   */
  #forAwait(loop: ForOfStatement, outer: Statement, enclosing: FunctionState): void {
    const line = this.#encodeLine(loop.start)
    if (!enclosing.async) {
      this.#rejectTopLevelAwait(loop, enclosing)
      this.#loop(loop, enclosing)
      return
    }
    enclosing.canSuspend = true
    const { edits } = this.#sourceFile
    edits.appendRight(outer.start, 'try{')
    // `$w` normally returns its argument. After a crash or an exhausted budget, it returns a
    // promise that never settles, which the loop must await.
    this.#body(loop, enclosing, `$s($c);if($w(0,${line})!==0)await $w(0,${line});$t(${line});`)
    edits.appendLeft(outer.end, '}finally{$s($c)}')
  }

  /**
   * Adds the line number to an SDK call, so that `call(a)` becomes `$call(7,a)`. Returns false for
   * any other call.
   */
  #instrumentCall(node: CallExpression): boolean {
    const { callee } = node
    const { edits } = this.#sourceFile
    if (callee.type === 'Identifier') {
      const sdkName = this.#getTrackedFunctionName(callee)
      if (sdkName === null) return false
      const mark = this.#coroutines?.calls.has(node) ? '$$' : '$'
      if (sdkName === callee.name) edits.appendRight(callee.start, mark)
      else edits.update(callee.start, callee.end, mark + sdkName)
      this.#insertLineArgument(node, callee.start)
      return true
    }
    if (callee.type !== 'MemberExpression' || callee.computed) return false
    const { object, property } = callee
    if (object.type !== 'Identifier' || property.type !== 'Identifier') return false
    const isConsole = object.name === 'console' && this.#free.has(object)
    if (
      isConsole
        ? consoleMethodNames.has(property.name)
        : this.#hasTrackedMethod(object, property.name)
    ) {
      edits.appendRight(property.start, '$')
      this.#insertLineArgument(node, property.start)
      return true
    }
    return false
  }

  /**
   * Returns whether `name` always holds the platform or a connection that has a line-tracking
   * `method`.
   */
  #hasTrackedMethod(name: Identifier, method: string): boolean {
    const binding = this.#bindings?.names.bindingOf.get(name)
    if (binding === undefined) return false
    if (this.#bindings?.sdkNames.get(binding) === 'platform') return platformMethodNames.has(method)
    if (!methods.has(method)) return false
    // A transaction has only `query`, so other methods are rewritten only on the database itself.
    const candidates = method === 'query' ? this.#bindings?.queryables : this.#bindings?.databases
    return candidates?.has(binding) ?? false
  }

  #getTrackedFunctionName(name: Identifier): string | null {
    if (this.#free.has(name)) return globals.has(name.name) ? name.name : null
    const binding = this.#bindings?.names.bindingOf.get(name)
    const sdkName = binding && this.#bindings?.sdkNames.get(binding)
    return sdkName !== undefined && lineTrackedFunctions.has(sdkName) ? sdkName : null
  }

  #insertLineArgument(call: CallExpression, from: number): void {
    const line = this.#encodeLine(from)
    const comma = call.arguments.length > 0 ? ',' : ''
    // Only closing parentheses, `?.`, and comments can appear between the callee and the arguments.
    const open = this.#sourceFile.findTokenEnd('(', call.callee.end)
    this.#sourceFile.edits.appendLeft(open, `${line}${comma}`)
  }
}

function createFunctionState(async: boolean): FunctionState {
  return { async, canSuspend: false, restores: [] }
}
