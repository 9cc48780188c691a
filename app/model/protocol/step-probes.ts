/** What the compiler knows about the probes that it adds to a file for stepping. */
import type { OriginProbe } from './origin-probes.ts'

/** `origins` adds the probes that follow values to those of the steps. */
export type ProbeLevel = boolean | 'origins'

/** A variable's name, followed by property names. The recorder reads it without running code. */
export type VariablePath = readonly string[]

/** A value that is recorded whenever its site executes. */
export interface ProbeOperand {
  /** The source text, such as `bucket.tokens`. */
  readonly label: string
  readonly line: number
  /**
   * A `parameter` or an `input` is read before the statement, and an `output` after it. An
   * `operand` is a part of its expression.
   */
  readonly role: 'parameter' | 'input' | 'operand' | 'output'
  readonly path?: VariablePath
}

/** A use of memory that other requests may share. */
export interface ProbeAccess {
  readonly path: VariablePath
  /** The operand that holds the key or the item, if the path leads to a collection. */
  readonly operand?: number
  /** A `change`, such as `count++`, does not depend on an earlier read. */
  readonly mode: 'read' | 'write' | 'change' | 'add' | 'take'
}

/** A place at which stepping can stop. */
export interface ProbeSite {
  /** A `disposal` is on the line of a `using` declaration, and runs at the end of its block. */
  readonly kind: 'enter' | 'statement' | 'condition' | 'iteration' | 'return' | 'catch' | 'disposal'
  readonly line: number
  readonly endLine: number
  /** An index into {@link FileProbes.functions}. */
  readonly function: number
  /** The source offsets of the enclosing loops in the same function, from the outermost. */
  readonly loops: readonly number[]
  readonly startsIteration: boolean
  /** Whether it declares a constant whose value is computed. */
  readonly isConstant: boolean
  readonly operands: readonly ProbeOperand[]
  /** The expression as source text and the indexes of operands, such as `[0, ' < ', 1]`. */
  readonly formula: readonly (string | number)[]
  /** Whether the value of the whole expression is recorded. */
  readonly hasResult: boolean
  readonly accesses: readonly ProbeAccess[]
}

export interface ProbedFunction {
  /** Its own name, or that of the function that receives it. The top level has none. */
  readonly name: string
  readonly line: number
  readonly endLine: number
  /** The site that creates the function, or -1. */
  readonly site: number
  /** Whether it is the callback of an array method, such as a comparator. */
  readonly isArrayCallback: boolean
}

export interface ProbedScope {
  readonly names: readonly string[]
  readonly isModule: boolean
  /** The scope of a loop's header or a `switch` is registered again by each of its probes. */
  readonly isRepeated: boolean
}

export interface FileProbes {
  readonly file: string
  /** The parameter that receives the {@link StepHooks}. The file does not use this name. */
  readonly hookName: string
  readonly sites: readonly ProbeSite[]
  /** The first function is the top level. */
  readonly functions: readonly ProbedFunction[]
  readonly scopes: readonly ProbedScope[]
  readonly origins?: readonly OriginProbe[]
}

/** The functions that probes call. Those that receive a value return it unchanged. */
export interface StepHooks<Scope = never> {
  load(file: string): Scope
  enter(outer: Scope, functionIndex: number): Scope
  exit(scope: Scope): void
  scope(outer: Scope, scopeIndex: number, read: (slot: number) => unknown): Scope
  begin(scope: Scope, siteIndex: number): Scope
  operand(scope: Scope, operandIndex: number, value: unknown): unknown
  end(scope: Scope, value?: unknown): unknown
  fail(scope: Scope, error: unknown): unknown
  suspend(scope: Scope, value?: unknown): unknown
  resume(scope: Scope, value: unknown): unknown
  /** Registers the reader of a private field of a class. */
  field(prototype: object, name: string, read: (instance: object) => unknown): void
}
