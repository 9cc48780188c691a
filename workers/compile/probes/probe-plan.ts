/**
 * Plans the probes of a run that is recorded for stepping. They are text around the nodes of the
 * original tree, so they add no metered call, loop iteration, await, or line break.
 */
import type { AnyNode, VariableDeclaration } from 'acorn'
import type {
  FileProbes,
  ProbedFunction,
  ProbedScope,
  ProbeSite,
} from '../../../app/model/protocol/step-probes.ts'
import {
  type FunctionNode,
  forEachAstChild,
  isAwaitingLoop,
  isFunctionNode,
  isUsing,
} from '../ast-traversal.ts'
import type { ScopeAnalysis } from '../scopes.ts'
import type { SourceFile } from '../source-file.ts'
import { isDefinition, OperandPlan } from './plan-operands.ts'
import { OriginPlan } from './plan-origins.ts'
import {
  arrayMethodPattern,
  findNodes,
  getFunctionName,
  getMethodName,
  listAssignedProperties,
  listBlockNames,
  listHoistedNames,
  listPatternNames,
} from './syntax-facts.ts'

export interface ProbeWrapper {
  readonly before: string
  readonly after: string
}

/** The surroundings of a node. */
interface Place {
  /** An expression for the innermost scope. */
  readonly scope: string
  /** The constant that holds the function's outermost scope. */
  readonly frame: string
  readonly function: number
  readonly locals: readonly string[]
  readonly loops: readonly number[]
  /** The enclosing site, or -1. */
  readonly site: number
}

type Loop = Extract<
  AnyNode,
  { type: `${'For' | 'ForIn' | 'ForOf' | 'While' | 'DoWhile'}Statement` }
>
type SiteOptions = Partial<Pick<ProbeSite, 'hasResult' | 'isConstant' | 'startsIteration'>> & {
  readonly start: number
  readonly end: number
}

export class ProbePlan {
  readonly table: FileProbes
  readonly #sourceFile: SourceFile
  readonly #names: ScopeAnalysis
  readonly #hook: string
  readonly #origins: OriginPlan | undefined
  readonly #assignedProperties: ReadonlySet<string>
  readonly #sites: ProbeSite[] = []
  readonly #functions: ProbedFunction[] = []
  readonly #scopes: ProbedScope[] = []
  readonly #wrappers = new Map<AnyNode, ProbeWrapper>()
  readonly #frameWrappers = new Map<AnyNode, ProbeWrapper>()
  readonly #callFrames = new Map<AnyNode, string>()
  readonly #disposalSteps = new Map<AnyNode, string>()
  /** Maps a statement to its outermost label, from which nothing may separate it. */
  readonly #labels = new Map<AnyNode, AnyNode>()

  constructor(sourceFile: SourceFile, names: ScopeAnalysis, followsValues: boolean) {
    const { file, tree, lines } = sourceFile
    this.#sourceFile = sourceFile
    this.#names = names
    this.#assignedProperties = listAssignedProperties(tree)
    const identifiers = [...names.declarationOf.keys(), ...names.free]
    let hookName = '$p'
    while (identifiers.some(({ name }) => name.startsWith(hookName))) hookName += '_'
    this.#hook = hookName
    const [sites, functions, scopes] = [this.#sites, this.#functions, this.#scopes]
    if (followsValues)
      this.#origins = new OriginPlan(sourceFile, names, hookName, this.#wrap.bind(this))
    const origins = this.#origins && { origins: this.#origins.probes }
    this.table = { file, hookName, sites, functions, scopes, ...origins }
    const endLine = lines.at(tree.end)
    functions.push({ name: '', line: 1, endLine, site: -1, isArrayCallback: false })
    const frame = `${hookName}f0`
    this.#wrapFrame(tree, frame, `${hookName}.load(${JSON.stringify(file)})`)
    const place = { scope: frame, frame, function: 0, locals: [], loops: [], site: -1 }
    this.#visitBlock(tree, place, listHoistedNames(tree))
  }

  /** Returns the wrapper of a node, but only the first time that it is asked for. */
  takeWrapper(node: AnyNode): ProbeWrapper | undefined {
    const wrapper = this.#wrappers.get(node)
    this.#wrappers.delete(node)
    return wrapper
  }

  /**
   * Returns the text around the file, an `await`, or the block that replaces an arrow's expression.
   */
  getFrameWrapper(node: AnyNode): ProbeWrapper {
    return this.#frameWrappers.get(node)!
  }

  /** Returns the text around a call that a coroutine yields although it has no `await`. */
  getYieldWrapper(call: AnyNode): ProbeWrapper {
    const [hook, frame] = [this.#hook, this.#callFrames.get(call)]
    return { before: `${hook}.resume(${frame},yield ${hook}.suspend(${frame},`, after: '))' }
  }

  /** Returns an expression for the step in which the resource of a declarator is disposed of. */
  formatDisposalStep(declarator: AnyNode): string {
    return this.#disposalSteps.get(declarator)!
  }

  /** A later wrapper of the same node goes inside the earlier ones. */
  #wrap(node: AnyNode, before: string, after: string): void {
    const outer = this.#wrappers.get(node) ?? { before: '', after: '' }
    this.#wrappers.set(node, { before: outer.before + before, after: after + outer.after })
  }

  #wrapValue(node: AnyNode, method: string, leadingArguments: string): void {
    this.#wrap(node, ` ${this.#hook}.${method}(${leadingArguments},(`, '))')
  }

  #formatCatch(frame: string): string {
    const hook = this.#hook
    return `catch(${hook}e){throw ${hook}.fail(${frame},${hook}e)}`
  }

  #wrapFrame(node: AnyNode, frame: string, entry: string): void {
    const after = `${this.#formatCatch(frame)}finally{${this.#hook}.exit(${frame})}}`
    this.#frameWrappers.set(node, { before: `{const ${frame}=${entry};try`, after })
  }

  /** Returns a place whose `scope` expression registers the variables. */
  #addScope(place: Place, declared: readonly string[], flags: Partial<ProbedScope> = {}): Place {
    const names = [...new Set(declared)]
    if (names.length === 0) return place
    const index = this.#scopes.push({ names, isModule: false, isRepeated: false, ...flags }) - 1
    const slot = `${this.#hook}i`
    const cases = names.map((name, at) => `case ${at}:return ${name}`).join(';')
    const scope = `${this.#hook}.scope(${place.scope},${index},${slot}=>{switch(${slot}){${cases}}})`
    return { ...place, scope, locals: [...place.locals, ...names] }
  }

  /** Evaluates a place's scope once, before `node`. */
  #storeScope(node: AnyNode, place: Place): Place {
    if (!place.scope.includes('(')) return place
    const scope = `${this.#hook}s${node.start}_${this.#scopes.length}`
    this.#wrap(node, `const ${scope}=${place.scope};`, '')
    return { ...place, scope }
  }

  #addSite(
    kind: ProbeSite['kind'],
    { start, end, hasResult = false, isConstant = false, startsIteration = false }: SiteOptions,
    place: Place,
    fill: (plan: OperandPlan) => void,
  ): Place {
    const sourceFile = this.#sourceFile
    const plan = new OperandPlan({
      sourceFile,
      names: this.#names,
      assignedProperties: this.#assignedProperties,
      isOuterVariable: (name) => !place.locals.includes(name),
      wrap: (node, index) => this.#wrapValue(node, 'operand', `${place.frame},${index}`),
    })
    fill(plan)
    const { operands, formula, accesses } = plan
    const lines = { line: sourceFile.lines.at(start), endLine: sourceFile.lines.at(end) }
    const position = { ...lines, function: place.function, loops: place.loops, startsIteration }
    this.#sites.push({ kind, ...position, operands, formula, hasResult, isConstant, accesses })
    return { ...place, site: this.#sites.length - 1 }
  }

  /** Formats the start of the site that is added next. */
  #formatBegin(place: Place): string {
    return `${this.#hook}.begin(${place.scope},${this.#sites.length})`
  }

  #visitValue(
    kind: ProbeSite['kind'],
    node: AnyNode,
    parent: AnyNode,
    place: Place,
    options: Partial<SiteOptions> = {},
  ): void {
    this.#wrapValue(node, 'end', this.#formatBegin(place))
    const range = { start: node.start, end: node.end, hasResult: true, ...options }
    const inner = this.#addSite(kind, range, place, (plan) => {
      if (isFunctionNode(parent))
        for (const parameter of parent.params) plan.addPattern(parameter, 'parameter')
      plan.isValueUsed = kind !== 'statement' || node.type === 'AssignmentExpression'
      plan.addExpression(node)
    })
    const root = parent.type === 'VariableDeclarator' ? parent : node
    this.#origins?.addStatement(root, place.scope, kind === 'return' ? 'return' : 'discard')
    this.#visit(node, parent, inner)
  }

  /** Adds a step before a body, which shows the variables of `patterns`. */
  #addEntry(
    kind: ProbeSite['kind'],
    start: number,
    body: AnyNode,
    place: Place,
    patterns: readonly AnyNode[],
  ): void {
    this.#wrap(body, `{${this.#hook}.end(${this.#formatBegin(place)});`, '}')
    const options = { start, end: body.start, startsIteration: kind === 'iteration' }
    this.#addSite(kind, options, place, (plan) => {
      for (const pattern of patterns) plan.addPattern(pattern, 'parameter')
    })
  }

  #visitChildren(node: AnyNode, place: Place): void {
    forEachAstChild(node, (child) => this.#visit(child, node, place))
  }

  #visitBlock(block: AnyNode & { body: AnyNode[] }, place: Place, hoisted: string[] = []): void {
    const [first] = block.body
    if (first === undefined) return
    const names = [...listBlockNames(block.body), ...hoisted]
    const inner = this.#addScope(place, names, { isModule: block.type === 'Program' })
    this.#visitChildren(block, this.#storeScope(first, inner))
  }

  #visit(node: AnyNode, parent: AnyNode, place: Place): void {
    if (isFunctionNode(node)) this.#visitFunction(node, parent, place)
    else if (!this.#visitStatement(node, parent, place)) {
      this.#wrapPart(node, place)
      this.#visitChildren(node, place)
    }
  }

  /** Returns false for a node that has neither a site nor a scope. */
  #visitStatement(node: AnyNode, parent: AnyNode, place: Place): boolean {
    switch (node.type) {
      case 'BlockStatement':
      case 'StaticBlock':
        this.#visitBlock(node, place)
        return true
      case 'VariableDeclaration':
        this.#visitDeclaration(node, parent, place)
        if (isUsing(node)) this.#addDisposals(node, place)
        return true
      case 'ExpressionStatement':
        // The braces keep the statement apart from an earlier one that has no semicolon.
        this.#wrap(node, '{', '}')
        this.#visitValue('statement', node.expression, node, place)
        return true
      case 'ReturnStatement':
        if (node.argument)
          this.#visitValue('return', node.argument, node, place, { start: node.start })
        else this.#addEntry('return', node.start, node, place, [])
        return true
      case 'BreakStatement':
      case 'ContinueStatement':
        this.#addEntry('statement', node.start, node, place, [])
        return true
      case 'ThrowStatement':
        this.#wrap(node, `{${this.#formatBegin(place)};`, '}')
        this.#origins?.addStatement(node.argument, place.scope)
        this.#visitChildren(
          node,
          this.#addSite('statement', node, place, () => {}),
        )
        return true
      case 'IfStatement':
        this.#visitValue('condition', node.test, node, place, { start: node.start })
        this.#visit(node.consequent, node, place)
        if (node.alternate) this.#visit(node.alternate, node, place)
        return true
      case 'SwitchStatement': {
        this.#visitValue('condition', node.discriminant, node, place, { start: node.start })
        const names = listBlockNames(node.cases.flatMap(({ consequent }) => consequent))
        const inner = this.#addScope(place, names, { isRepeated: true })
        for (const branch of node.cases) this.#visitChildren(branch, inner)
        return true
      }
      case 'CatchClause': {
        this.#wrap(node.body, '{', '}')
        const names = listPatternNames(node.param)
        const scoped = this.#addScope(
          place,
          names.map(({ name }) => name),
        )
        const inner = this.#storeScope(node.body, scoped)
        this.#addEntry('catch', node.start, node.body, inner, names)
        if (node.param) this.#visit(node.param, node, place)
        this.#visitBlock(node.body, inner)
        return true
      }
      case 'ForOfStatement':
      case 'ForInStatement':
        this.#visitForEach(node, { ...place, loops: [...place.loops, node.start] })
        return true
      case 'ForStatement':
      case 'WhileStatement':
      case 'DoWhileStatement':
        this.#visitLoop(node, { ...place, loops: [...place.loops, node.start] })
        return true
      default:
        return false
    }
  }

  #wrapPart(node: AnyNode, { frame }: Place): void {
    const hook = this.#hook
    const { edits } = this.#sourceFile
    if (node.type === 'CallExpression') this.#callFrames.set(node, frame)
    else if (node.type === 'TryStatement')
      this.#wrap(node.block, '{try', `${this.#formatCatch(frame)}}`)
    else if (node.type === 'LabeledStatement')
      this.#labels.set(node.body, this.#labels.get(node) ?? node)
    else if (node.type === 'AwaitExpression') {
      // The instrumentation pass puts this wrapper inside its own, which V8 may quote.
      const flow = this.#origins?.awaitProbes.get(node) ?? ''
      const before = `${flow}${hook}.resume(${frame},`
      this.#frameWrappers.set(node, { before, after: flow ? '))' : ')' })
      this.#wrapValue(node.argument, 'suspend', frame)
    } else if (node.type === 'YieldExpression') {
      this.#wrapValue(node, 'resume', frame)
      if (node.argument) this.#wrapValue(node.argument, 'suspend', frame)
      else this.#wrap(node, `${hook}.suspend(${frame}),`, '')
    } else if (node.type === 'ClassBody') {
      for (const member of node.body) {
        if (member.type !== 'PropertyDefinition' || member.static) continue
        if (member.key.type !== 'PrivateIdentifier') continue
        const name = `#${member.key.name}`
        const call = `${hook}.field(this.prototype,'${name}',object=>object.${name})`
        edits.appendLeft(node.start + 1, `static{${call}}`)
      }
    }
  }

  #visitDeclaration(node: VariableDeclaration, parent: AnyNode, place: Place): void {
    if (node.declarations.every(({ init }) => init && isDefinition(init))) {
      this.#visitChildren(node, place)
      return
    }
    if (node.kind === 'var' && parent.type !== 'ExportNamedDeclaration') this.#wrap(node, '{', '}')
    this.#wrap(node, `;${this.#formatBegin(place)};`, `;${this.#hook}.end(${place.scope});`)
    const isConstant = node.kind === 'const' && node.declarations[0]!.init?.type !== 'Literal'
    const range = { start: node.start, end: node.declarations.at(-1)!.end, isConstant }
    const inner = this.#addSite('statement', range, place, (plan) => {
      for (const { id, init } of node.declarations) {
        if (init && id.type === 'Identifier') plan.addExpression(init)
        else if (init) plan.addQuoted(init)
      }
      if (node.declarations.length > 1) plan.formula = []
      plan.addPattern(node, 'output')
    })
    for (const declarator of node.declarations) this.#origins?.addStatement(declarator, place.scope)
    this.#visitChildren(node, inner)
  }

  #addDisposals({ declarations }: VariableDeclaration, place: Place): void {
    for (const declarator of declarations) {
      const { id } = declarator
      const step = `{hooks:${this.#hook},scope:${place.scope},site:${this.#sites.length}}`
      this.#disposalSteps.set(declarator, step)
      this.#addSite('disposal', id, place, (plan) => plan.addPattern(id, 'parameter'))
    }
  }

  #visitFunction(node: FunctionNode, parent: AnyNode, outer: Place): void {
    const { lines } = this.#sourceFile
    const { body, params } = node
    const index = this.#functions.length
    this.#functions.push({
      name: getFunctionName(node, parent),
      line: lines.at(node.start),
      endLine: lines.at(node.end),
      site: outer.site,
      isArrayCallback: arrayMethodPattern.test(getMethodName(parent)),
    })
    for (const parameter of params) this.#visit(parameter, node, outer)
    const names = params.flatMap(listPatternNames).map(({ name }) => name)
    const usesThis = (): boolean =>
      findNodes(node, ({ type }) => type === 'ThisExpression').length > 0
    const isMember = parent.type === 'PropertyDefinition' || parent.type === 'MethodDefinition'
    if (isMember || (node.type !== 'ArrowFunctionExpression' && usesThis())) names.push('this')
    const frame = `${this.#hook}f${index}`
    const scope = `${this.#hook}.enter(${outer.scope},${index})`
    const start = { scope, frame, function: index, locals: [], loops: [], site: -1 }
    const entered = this.#addScope(start, names)
    this.#wrapFrame(node, frame, this.#origins?.addFunction(node, entered.scope) ?? entered.scope)
    const place = { ...entered, scope: frame }
    if (body.type !== 'BlockStatement') {
      this.#visitValue('return', body, node, place)
      return
    }
    const { before, after } = this.getFrameWrapper(node)
    this.#wrap(body, before, after)
    this.#addEntry('enter', node.start, body, place, params)
    this.#visitBlock(body, place, listHoistedNames(body))
  }

  /** The step that evaluates the collection ends with the first item, or with the loop. */
  #visitForEach(loop: Extract<Loop, { right: unknown }>, place: Place): void {
    const { left, right, body, start } = loop
    const hook = this.#hook
    const count = `${hook}n${start}`
    const begin = this.#formatBegin(place)
    const outermost = this.#labels.get(loop) ?? loop
    this.#wrap(outermost, `{let ${count}=0;${begin};`, `;${count}||${hook}.end(${place.scope},0)}`)
    this.#wrap(body, '{', '}')
    const inner = this.#storeScope(body, this.#addScope(place, listBlockNames([left])))
    const item = this.#origins?.addItems(loop, [place.scope, inner.scope], count) ?? ''
    this.#wrap(body, `${count}++&&${begin};${item}${hook}.end(${inner.scope});`, '')
    const options = { start, end: right.end, startsIteration: true }
    const header = this.#addSite('iteration', options, place, (plan) => {
      plan.addQuoted(right)
      plan.addPattern(left, 'output')
    })
    if (loop.type === 'ForOfStatement' && loop.await) this.#wrapValue(right, 'suspend', place.frame)
    if (isAwaitingLoop(loop)) this.#wrap(body, 'try{', `}finally{${hook}.suspend(${place.frame})}`)
    this.#visitChildren(left, header)
    this.#visit(right, loop, header)
    this.#visit(body, loop, inner)
  }

  #visitLoop(loop: Exclude<Loop, { right: unknown }>, outer: Place): void {
    const { test, body, start } = loop
    const { init, update } = loop.type === 'ForStatement' ? loop : { init: null, update: null }
    const place = this.#addScope(outer, listBlockNames(init ? [init] : []), { isRepeated: true })
    const startsIteration = Boolean(test) && loop.type !== 'DoWhileStatement'
    if (test) this.#visitValue('condition', test, loop, place, { startsIteration })
    const declared = init?.type === 'VariableDeclaration' ? init.declarations : null
    for (const part of [...(declared ?? [init]), update]) {
      if (!part) continue
      const value = part.type === 'VariableDeclarator' ? part.init : part
      // The condition already shows a plain counter.
      const isPlain = findNodes(part, ({ type }) => /^(Call|Member|Await)/.test(type)).length === 0
      const isPattern = part.type === 'VariableDeclarator' && part.id.type !== 'Identifier'
      if (!value || isPlain || isPattern || isDefinition(value)) {
        this.#origins?.addStatement(part, place.scope)
        this.#visit(part, loop, place)
      } else this.#visitValue('statement', value, part, place)
    }
    this.#wrap(body, '{', '}')
    const inner = this.#storeScope(body, place)
    if (!startsIteration) this.#addEntry('iteration', start, body, inner, [])
    this.#visit(body, loop, inner)
  }
}
