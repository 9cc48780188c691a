/**
 * Resolves each identifier in a file to its declaration, so that the compiler respects shadowing.
 */
import type { AnyNode, CallExpression, Identifier, Pattern, Program } from 'acorn'
import { type FunctionNode, forEachAstChild, isFunctionNode } from './ast-traversal.ts'

/** A declared variable, parameter, or import. */
export interface VariableBinding {
  readonly name: string
  readonly kind: 'import' | 'parameter' | 'local'
  /** Every identifier that refers to the binding, except its declaration. */
  readonly uses: Identifier[]
  /** The first assignment to the binding after its declaration. */
  reassigned: Identifier | null
  /** The function, if the binding is declared with `function f` or `const f = () => …`. */
  body: FunctionNode | null
}

/** The result of scope analysis for one file. */
export interface ScopeAnalysis {
  /** The binding that each identifier refers to. Free identifiers have no entry. */
  readonly bindingOf: ReadonlyMap<Identifier, VariableBinding>
  /** The binding that each declaring identifier creates. */
  readonly declarationOf: ReadonlyMap<Identifier, VariableBinding>
  /** The identifiers that are not declared in the file. */
  readonly free: readonly Identifier[]
  /** All calls, in source order. */
  readonly calls: readonly CallExpression[]
}

interface Scope {
  readonly outer: Scope | null
  /** Whether `var` declarations in nested blocks are hoisted to this scope. */
  readonly holdsVars: boolean
  readonly names: Map<string, VariableBinding>
}
type Declare = (name: Identifier) => VariableBinding

/** Resolves every identifier of a module. */
export function analyzeScopes(tree: Program): ScopeAnalysis {
  const analyzer = new ScopeAnalyzer()
  const module = analyzer.open(null, true)
  for (const statement of tree.body) analyzer.visit(statement, module)
  return analyzer.resolve()
}

class ScopeAnalyzer {
  readonly #uses: { name: Identifier; scope: Scope; write: boolean }[] = []
  readonly #declared = new Map<Identifier, VariableBinding>()
  readonly #calls: CallExpression[] = []

  open(outer: Scope | null, holdsVars: boolean): Scope {
    return { outer, holdsVars, names: new Map() }
  }

  /**
   * Resolves references after the traversal, because function and `var` declarations are hoisted.
   */
  resolve(): ScopeAnalysis {
    const bindingOf = new Map<Identifier, VariableBinding>()
    const free: Identifier[] = []
    for (const { name, scope, write } of this.#uses) {
      let current: Scope | null = scope
      while (current !== null && !current.names.has(name.name)) current = current.outer
      const binding = current?.names.get(name.name)
      if (binding === undefined) {
        free.push(name)
        continue
      }
      binding.uses.push(name)
      if (write) binding.reassigned ??= name
      bindingOf.set(name, binding)
    }
    return { bindingOf, declarationOf: this.#declared, free, calls: this.#calls }
  }

  visit(node: AnyNode, scope: Scope): void {
    if (isFunctionNode(node)) {
      this.#function(node, scope)
      return
    }
    switch (node.type) {
      case 'Identifier':
        this.#uses.push({ name: node, scope, write: false })
        return
      case 'VariableDeclaration':
        this.#variables(node, scope)
        return
      case 'ClassDeclaration':
      case 'ClassExpression': {
        const inner = this.open(scope, false)
        if (node.id) this.#createDeclarer(node.type === 'ClassDeclaration' ? scope : inner)(node.id)
        forEachAstChild(node, (child) => child !== node.id && this.visit(child, inner))
        return
      }
      case 'StaticBlock':
        this.#visitChildren(node, this.open(scope, true))
        return
      case 'BlockStatement':
      case 'ForStatement':
        this.#visitChildren(node, this.open(scope, false))
        return
      case 'ForInStatement':
      case 'ForOfStatement': {
        const inner = this.open(scope, false)
        if (node.left.type === 'VariableDeclaration') this.visit(node.left, inner)
        else this.#visitAssignmentTarget(node.left, inner)
        this.visit(node.right, inner)
        this.visit(node.body, inner)
        return
      }
      case 'SwitchStatement': {
        this.visit(node.discriminant, scope)
        const inner = this.open(scope, false)
        for (const branch of node.cases) this.visit(branch, inner)
        return
      }
      case 'CatchClause': {
        const inner = this.open(scope, false)
        if (node.param) this.#pattern(node.param, inner, this.#createDeclarer(inner))
        this.visit(node.body, inner)
        return
      }
      case 'AssignmentExpression':
        this.#visitAssignmentTarget(node.left, scope)
        this.visit(node.right, scope)
        return
      case 'UpdateExpression':
        if (node.argument.type === 'Identifier') this.#visitAssignmentTarget(node.argument, scope)
        else this.visit(node.argument, scope)
        return
      default:
        this.#visitOther(node, scope)
        return
    }
  }

  /** Visits nodes in which an identifier can be a property name, a label, or an imported name. */
  #visitOther(node: AnyNode, scope: Scope): void {
    switch (node.type) {
      case 'CallExpression':
        this.#calls.push(node)
        this.#visitChildren(node, scope)
        return
      case 'MemberExpression':
        this.visit(node.object, scope)
        if (node.computed) this.visit(node.property, scope)
        return
      case 'Property':
      case 'MethodDefinition':
      case 'PropertyDefinition':
        if (node.computed) this.visit(node.key, scope)
        // A field initializer acts as a separate function body for `arguments` and `var`.
        if (node.value) this.visit(node.value, scope)
        return
      case 'LabeledStatement':
        this.visit(node.body, scope)
        return
      case 'BreakStatement':
      case 'ContinueStatement':
      case 'MetaProperty':
      case 'ExportAllDeclaration':
        return
      case 'ImportDeclaration':
        for (const specifier of node.specifiers)
          this.#createDeclarer(scope, 'import')(specifier.local)
        return
      case 'ExportNamedDeclaration':
        // An export list does not count as a use, because a service is never imported.
        if (node.declaration) this.visit(node.declaration, scope)
        return
      default:
        this.#visitChildren(node, scope)
        return
    }
  }

  #visitChildren(node: AnyNode, scope: Scope): void {
    forEachAstChild(node, (child) => this.visit(child, scope))
  }

  #variables(node: Extract<AnyNode, { type: 'VariableDeclaration' }>, scope: Scope): void {
    let holder = scope
    while (node.kind === 'var' && !holder.holdsVars && holder.outer) holder = holder.outer
    const declare = this.#createDeclarer(holder)
    for (const { id, init } of node.declarations) {
      this.#pattern(id, scope, declare)
      if (!init) continue
      this.visit(init, scope)
      const binding = id.type === 'Identifier' ? this.#declared.get(id) : undefined
      // A named function expression can also be called by its own name, so its calls are not all
      // known.
      const isTrackable =
        node.kind === 'const' && isFunctionNode(init) && !('id' in init && init.id)
      if (binding && isTrackable) binding.body = init
    }
  }

  #function(node: FunctionNode, scope: Scope): void {
    if (node.type === 'FunctionDeclaration' && node.id) {
      this.#createDeclarer(scope)(node.id).body = node
    }
    const head = this.open(scope, true)
    if (node.type === 'FunctionExpression' && node.id) this.#createDeclarer(head)(node.id)
    if (node.type !== 'ArrowFunctionExpression') {
      const own: VariableBinding = binding('arguments', 'local')
      head.names.set('arguments', own)
    }
    const declare = this.#createDeclarer(head, 'parameter')
    for (const parameter of node.params) this.#pattern(parameter, head, declare)
    // Declarations in the body are not visible in parameter defaults.
    const body = this.open(head, true)
    if (node.body.type === 'BlockStatement') this.#visitChildren(node.body, body)
    else this.visit(node.body, body)
  }

  #createDeclarer(scope: Scope, kind: VariableBinding['kind'] = 'local'): Declare {
    return (name) => {
      const known = scope.names.get(name.name)
      const declared = known && known.kind === kind ? known : binding(name.name, kind)
      scope.names.set(name.name, declared)
      this.#declared.set(name, declared)
      return declared
    }
  }

  #visitAssignmentTarget(target: Pattern | AnyNode, scope: Scope): void {
    this.#pattern(target, scope, null)
  }

  /**
   * Visits a pattern and declares its names, or records them as assignments if `declare` is null.
   */
  #pattern(node: Pattern | AnyNode, scope: Scope, declare: Declare | null): void {
    switch (node.type) {
      case 'Identifier':
        if (declare) declare(node)
        else this.#uses.push({ name: node, scope, write: true })
        return
      case 'ObjectPattern':
        for (const property of node.properties) {
          if (property.type === 'RestElement') {
            this.#pattern(property, scope, declare)
            continue
          }
          if (property.computed) this.visit(property.key, scope)
          this.#pattern(property.value, scope, declare)
        }
        return
      case 'ArrayPattern':
        for (const element of node.elements) if (element) this.#pattern(element, scope, declare)
        return
      case 'RestElement':
        this.#pattern(node.argument, scope, declare)
        return
      case 'AssignmentPattern':
        this.#pattern(node.left, scope, declare)
        this.visit(node.right, scope)
        return
      default:
        this.visit(node, scope)
        return
    }
  }
}

function binding(name: string, kind: VariableBinding['kind']): VariableBinding {
  return { name, kind, uses: [], reassigned: null, body: null }
}
