/** Reports uses of unavailable globals and reserved names. */
import type { AnyNode, Identifier, MemberExpression } from 'acorn'
import {
  coroutineFunctionNames,
  instrumentationHookNames,
  lineTrackedDbMethods,
  lineTrackedFunctionNames,
  linkedGuardNames,
} from '../../app/model/protocol/compiled-module.ts'
import { forEachAstChild } from './ast-traversal.ts'
import { explainPastedCharacter } from './pasted-code-errors.ts'
import type { ScopeAnalysis } from './scopes.ts'
import { labSdkExports, serviceSdkExports } from './sdk-exports.ts'
import type { SourceFile } from './source-file.ts'
import {
  partiallySupportedGlobals,
  serviceOnlyGlobalAdvice,
  serviceOnlyMemberAdvice,
  unavailableGlobalAdvice,
  unavailableMemberAdvice,
} from './unavailable-globals.ts'

/** The names that compiled code declares or receives as parameters. */
export const compilerReservedNames: ReadonlySet<string> = new Set([
  '$c',
  '$default',
  ...instrumentationHookNames,
  ...[...lineTrackedFunctionNames, ...lineTrackedDbMethods].map((word) => `$${word}`),
  ...coroutineFunctionNames.map((word) => `$$${word}`),
])

/** The names that are reserved only in modules, libraries, and the services that import them. */
export const linkedReservedNames: ReadonlySet<string> = new Set(linkedGuardNames)

/**
 * Reports every identifier that is reserved, unavailable, or used incorrectly. `linkedGlobals` is
 * present in a file that is part of a linked program.
 */
export function checkIdentifiers(
  sourceFile: SourceFile,
  names: ScopeAnalysis,
  linkedGlobals?: ReadonlySet<string>,
): void {
  const checkReserved = (name: Identifier) => {
    const joiner = name.name.search(/[\u200C\u200D]/)
    // Zero-width joiners are valid in identifiers, so a pasted one can make two different names
    // look identical.
    if (joiner >= 0) {
      sourceFile.reportError(
        name.start,
        'syntax',
        explainPastedCharacter(sourceFile.text, name.start + joiner)!,
      )
    }
    const isLinkedGuard = linkedGlobals !== undefined && linkedReservedNames.has(name.name)
    if (!compilerReservedNames.has(name.name) && !isLinkedGuard) return
    const reason = `\`${name.name}\` is reserved by Orrery. Use a different name`
    sourceFile.reportError(name.start, 'syntax', reason)
  }
  for (const [name] of names.declarationOf) checkReserved(name)
  for (const [name] of names.bindingOf) checkReserved(name)
  const free = new Set(names.free)
  const { typeofOperands, members } = collectUses(sourceFile.tree, free)
  for (const name of free) {
    checkReserved(name)
    // Allow feature detection, such as `typeof window === 'undefined'`.
    if (typeofOperands.has(name.name) && !alwaysRejected.has(name.name)) continue
    const member = members.get(name)
    if (linkedGlobals?.has(name.name) && !unavailableMemberAdvice.has(`${name.name}.${member}`)) {
      continue
    }
    const reason = explainUndeclaredName(sourceFile, name.name, member)
    if (reason)
      sourceFile.reportError(name.start, name.name === 'arguments' ? 'syntax' : 'import', reason)
  }
  for (const { kind, reassigned } of new Set(names.bindingOf.values())) {
    if (kind !== 'import' || !reassigned) continue
    const reason = `\`${reassigned.name}\` is an import, so it cannot be reassigned. Declare a variable instead`
    sourceFile.reportError(reassigned.start, 'import', reason)
  }
  if (sourceFile.kind === 'lab') checkLabMembers(sourceFile, free)
  else checkMembers(sourceFile, free)
}

/**
 * Names that exist but are always rejected, because they give access to values outside the file.
 */
const alwaysRejected: ReadonlySet<string> = new Set(['Function', 'globalThis', 'arguments'])

/**
 * Collects the names that are tested with `typeof`, and the member that is accessed on each free
 * identifier.
 */
function collectUses(tree: AnyNode, free: ReadonlySet<AnyNode>) {
  const typeofOperands = new Set<string>()
  const members = new Map<AnyNode, string>()
  const visit = (node: AnyNode) => {
    if (node.type === 'UnaryExpression' && node.operator === 'typeof') {
      if (node.argument.type === 'Identifier') typeofOperands.add(node.argument.name)
    } else if (node.type === 'MemberExpression' && free.has(node.object)) {
      members.set(node.object, getMemberName(node))
    }
    forEachAstChild(node, visit)
  }
  visit(tree)
  return { typeofOperands, members }
}

/** Returns the names that a file tests with `typeof`. */
export const findTypeofOperands = (tree: AnyNode): ReadonlySet<string> =>
  collectUses(tree, new Set()).typeofOperands

/** Returns the error for an undeclared name, or null if the name is an ordinary global. */
function explainUndeclaredName(sourceFile: SourceFile, name: string, member = ''): string | null {
  const lab = sourceFile.kind === 'lab'
  const exact = unavailableMemberAdvice.get(`${name}.${member}`)
  if (exact) return `\`${name}.${member}\` is not available. ${exact}`
  const advice =
    unavailableGlobalAdvice.get(name) ?? (lab ? serviceOnlyGlobalAdvice.get(name) : undefined)
  if (advice) return `\`${name}\` is not available. ${advice}`
  const sdkNames = lab ? labSdkExports : serviceSdkExports
  if (sdkNames.has(name)) {
    return `\`${name}\` is used but not imported. Add \`import { ${name} } from 'orrery'\``
  }
  if (name !== 'arguments') return null
  return '`arguments` is available only inside a `function`. Use named or rest parameters instead'
}

const getMemberName = ({ computed, property }: MemberExpression) =>
  !computed && property.type === 'Identifier' ? property.name : ''

/**
 * Returns the dotted path of an expression, such as `crypto.subtle.sign`, or an empty string if it
 * does not start with a global.
 */
function getGlobalPath(node: AnyNode, free: ReadonlySet<AnyNode>): string {
  if (node.type === 'Identifier') return free.has(node) ? node.name : ''
  if (node.type !== 'MemberExpression' || getMemberName(node) === '') return ''
  const owner = getGlobalPath(node.object, free)
  return owner && `${owner}.${getMemberName(node)}`
}

/**
 * Reports calls to unsupported members of partially supported globals. Feature detection is
 * allowed.
 */
function checkMembers(sourceFile: SourceFile, free: ReadonlySet<AnyNode>): void {
  const visit = (node: AnyNode) => {
    if (node.type === 'CallExpression' && !node.optional) {
      const { callee } = node
      const owner = callee.type === 'MemberExpression' ? getGlobalPath(callee.object, free) : ''
      const members = partiallySupportedGlobals.get(owner)
      const member = callee.type === 'MemberExpression' ? getMemberName(callee) : ''
      if (members && member !== '' && !members.includes(member)) {
        const available = `\`${owner}\` supports only ${members.join(', ')}`
        const reason = `\`${owner}.${member}\` is not available. ${available}`
        sourceFile.reportError(callee.start, 'import', reason)
      }
    }
    forEachAstChild(node, visit)
  }
  visit(sourceFile.tree)
}

/**
 * Reports uses of the clock and of randomness, which are unavailable because a lab is defined
 * outside a run.
 */
function checkLabMembers(sourceFile: SourceFile, free: ReadonlySet<AnyNode>): void {
  const visit = (node: AnyNode) => {
    const name = node.type === 'MemberExpression' ? getGlobalPath(node, free) : ''
    const advice = serviceOnlyMemberAdvice.get(name)
    if (advice)
      sourceFile.reportError(node.start, 'import', `\`${name}\` is not available. ${advice}`)
    const isNewWithoutArguments = node.type === 'NewExpression' && node.arguments.length === 0
    if (isNewWithoutArguments && getGlobalPath(node.callee, free) === 'Date') {
      const timeAdvice = serviceOnlyMemberAdvice.get('Date.now')
      sourceFile.reportError(
        node.start,
        'import',
        `\`new Date()\` without arguments is not available. ${timeAdvice}`,
      )
    }
    forEachAstChild(node, visit)
  }
  visit(sourceFile.tree)
}
