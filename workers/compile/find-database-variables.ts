/**
 * Finds the variables that always hold a database connection, so that their queries can be given a
 * line number.
 */
import type { CallExpression, Expression, Pattern, SpreadElement } from 'acorn'
import { type FunctionNode, isFunctionNode } from './ast-traversal.ts'
import type { ScopeAnalysis, VariableBinding } from './scopes.ts'

type Argument = Expression | SpreadElement

/**
 * Returns `databases` (the `db` imports) and every binding that only ever holds a database or a
 * transaction. These are the first parameter of a transaction body, and the parameters of local
 * functions that receive a connection in every call. A function that is used as a value is skipped,
 * because renaming its `query` calls could break a mock object.
 */
export function findDatabaseVariables(
  names: ScopeAnalysis,
  databases: ReadonlySet<VariableBinding>,
): Set<VariableBinding> {
  const search = new QueryableSearch(names, databases)
  // Iterate to a fixed point, because each new connection parameter can be passed to other
  // functions.
  while (search.round()) {}
  return search.found
}

class QueryableSearch {
  readonly found: Set<VariableBinding>
  readonly #names: ScopeAnalysis
  readonly #databases: ReadonlySet<VariableBinding>
  readonly #bodies: { fn: FunctionNode; calls: (readonly Argument[])[] }[] = []

  constructor(names: ScopeAnalysis, databases: ReadonlySet<VariableBinding>) {
    this.#names = names
    this.#databases = databases
    this.found = new Set(databases)
    const callsByFunction = new Map<VariableBinding, (readonly Argument[])[]>()
    for (const call of names.calls) this.#record(call, callsByFunction)
    for (const [{ body, uses, reassigned }, calls] of callsByFunction) {
      if (body && !reassigned && calls.length === uses.length)
        this.#bodies.push({ fn: body, calls })
    }
  }

  #record(
    call: CallExpression,
    callsByFunction: Map<VariableBinding, (readonly Argument[])[]>,
  ): void {
    const add = (name: Argument | undefined, args: readonly Argument[]) => {
      const binding = name?.type === 'Identifier' ? this.#names.bindingOf.get(name) : undefined
      if (binding) callsByFunction.set(binding, [...(callsByFunction.get(binding) ?? []), args])
    }
    if (call.callee.type === 'Identifier') add(call.callee, call.arguments)
    const database = this.#getTransactionDatabase(call)
    if (!database) return
    const body = call.arguments[0]
    // The body's only argument is a connection, so the database is used in its place.
    if (body && isFunctionNode(body)) this.#bodies.push({ fn: body, calls: [[database]] })
    else add(body, [database])
  }

  /** Returns the database expression if the call begins a transaction. */
  #getTransactionDatabase({ callee }: CallExpression): Expression | null {
    if (callee.type !== 'MemberExpression' || callee.computed) return null
    const { object, property } = callee
    if (property.type !== 'Identifier' || property.name !== 'transaction') return null
    if (object.type !== 'Identifier') return null
    const binding = this.#names.bindingOf.get(object)
    return binding && this.#databases.has(binding) ? object : null
  }

  /** Performs one iteration and returns whether it found new bindings. */
  round(): boolean {
    const before = this.found.size
    for (const { fn, calls } of this.#bodies) {
      fn.params.forEach((parameter, index) => {
        const name = this.#getParameterName(parameter)
        const binding = name && this.#names.declarationOf.get(name)
        if (!binding || binding.reassigned) return
        if (calls.every((args) => this.#receivesConnection(parameter, args, index)))
          this.found.add(binding)
      })
    }
    return this.found.size > before
  }

  #getParameterName(parameter: Pattern) {
    const target = parameter.type === 'AssignmentPattern' ? parameter.left : parameter
    return target.type === 'Identifier' ? target : null
  }

  /** Returns whether the argument at `index`, or the parameter's default value, is a connection. */
  #receivesConnection(parameter: Pattern, args: readonly Argument[], index: number): boolean {
    if (args.slice(0, index + 1).some(({ type }) => type === 'SpreadElement')) return false
    const value = args[index]
    const fallback = parameter.type === 'AssignmentPattern' ? parameter.right : undefined
    return value
      ? this.#isConnection(value)
      : fallback !== undefined && this.#isConnection(fallback)
  }

  #isConnection(value: Argument): boolean {
    const binding = value.type === 'Identifier' ? this.#names.bindingOf.get(value) : undefined
    return binding !== undefined && this.found.has(binding)
  }
}
