/** Refuses names that are not there, and those that belong to the compiler. */
import type { AnyNode, Identifier, MemberExpression } from 'acorn'
import {
  coroutineWords,
  guardNames,
  locatedMethods,
  locatedWords,
} from '../../app/protocol/compiled-module.ts'
import { eachChild } from './ast.ts'
import { strangeCharacter } from './paste-errors.ts'
import type { Names } from './scopes.ts'
import { labWords, serviceWords } from './sdk-exports.ts'
import type { Draft } from './source-file.ts'
import {
  absentInLabs,
  absentMembers,
  absentMembersInLabs,
  absentNames,
  partialGlobals,
} from './unavailable-globals.ts'

/** Names the compiler's output declares or takes as parameters. */
export const reservedNames: ReadonlySet<string> = new Set([
  '$c',
  '$default',
  ...guardNames,
  ...[...locatedWords, ...locatedMethods].map((word) => `$${word}`),
  ...coroutineWords.map((word) => `$$${word}`),
])

/** Refuses every name of the file that could not mean what it seems to. */
export function checkNames(draft: Draft, names: Names): void {
  const reserved = (name: Identifier) => {
    const joiner = name.name.search(/[\u200C\u200D]/)
    // Allowed in names, and copied into them unseen: two names that look the same are not.
    if (joiner >= 0) {
      draft.refuse(name.start, 'syntax', strangeCharacter(draft.text, name.start + joiner)!)
    }
    if (!reservedNames.has(name.name)) return
    const reason = `\`${name.name}\` is a name of Orrery's own; choose another`
    draft.refuse(name.start, 'syntax', reason)
  }
  for (const [name] of names.declarationOf) reserved(name)
  for (const [name] of names.bindingOf) reserved(name)
  const free = new Set(names.free)
  const { asked, members } = usesOf(draft.tree, free)
  for (const name of free) {
    reserved(name)
    // Whoever asks first gets the answer: `typeof window === 'undefined'`.
    if (asked.has(name.name) && !present.has(name.name)) continue
    const reason = missing(draft, name.name, members.get(name))
    if (reason) draft.refuse(name.start, name.name === 'arguments' ? 'syntax' : 'import', reason)
  }
  for (const { kind, reassigned } of new Set(names.bindingOf.values())) {
    if (kind !== 'import' || !reassigned) continue
    const reason = `\`${reassigned.name}\` is imported and cannot be assigned to; use a variable`
    draft.refuse(reassigned.start, 'import', reason)
  }
  if (draft.kind === 'lab') checkLabMembers(draft, free)
  else checkMembers(draft, free)
}

/** Refused although they exist: they lead out of the file. */
const present: ReadonlySet<string> = new Set(['Function', 'globalThis', 'arguments'])

/** Names that `typeof` asks after, and the member that is taken of each name. */
function usesOf(tree: AnyNode, free: ReadonlySet<AnyNode>) {
  const asked = new Set<string>()
  const members = new Map<AnyNode, string>()
  const visit = (node: AnyNode) => {
    if (node.type === 'UnaryExpression' && node.operator === 'typeof') {
      if (node.argument.type === 'Identifier') asked.add(node.argument.name)
    } else if (node.type === 'MemberExpression' && free.has(node.object)) {
      members.set(node.object, memberOf(node))
    }
    eachChild(node, visit)
  }
  visit(tree)
  return { asked, members }
}

/** Why a name that nothing in the file declares is refused; null if it is an ordinary global. */
function missing(draft: Draft, name: string, member = ''): string | null {
  const lab = draft.kind === 'lab'
  const exact = absentMembers.get(`${name}.${member}`)
  if (exact) return `\`${name}.${member}\` does not exist here; ${exact}`
  const advice = absentNames.get(name) ?? (lab ? absentInLabs.get(name) : undefined)
  if (advice) return `\`${name}\` does not exist here; ${advice}`
  const words = lab ? labWords : serviceWords
  if (words.has(name)) {
    return `\`${name}\` is used but not imported; add it: import { ${name} } from 'orrery'`
  }
  if (name !== 'arguments') return null
  return '`arguments` only exists inside a `function`; name the parameters instead'
}

const memberOf = ({ computed, property }: MemberExpression) =>
  !computed && property.type === 'Identifier' ? property.name : ''

/** `crypto.subtle.sign` of that expression; empty where it does not begin with a global. */
function pathOf(node: AnyNode, free: ReadonlySet<AnyNode>): string {
  if (node.type === 'Identifier') return free.has(node) ? node.name : ''
  if (node.type !== 'MemberExpression' || memberOf(node) === '') return ''
  const owner = pathOf(node.object, free)
  return owner && `${owner}.${memberOf(node)}`
}

/** Refuses calls of what a global has elsewhere and not here. To ask after it is fine. */
function checkMembers(draft: Draft, free: ReadonlySet<AnyNode>): void {
  const visit = (node: AnyNode) => {
    if (node.type === 'CallExpression' && !node.optional) {
      const { callee } = node
      const owner = callee.type === 'MemberExpression' ? pathOf(callee.object, free) : ''
      const members = partialGlobals.get(owner)
      const member = callee.type === 'MemberExpression' ? memberOf(callee) : ''
      if (members && member !== '' && !members.includes(member)) {
        const known = `\`${owner}\` has ${members.join(', ')}`
        const reason = `\`${owner}.${member}\` does not exist here; ${known}`
        draft.refuse(callee.start, 'import', reason)
      }
    }
    eachChild(node, visit)
  }
  visit(draft.tree)
}

/** A lab is described without a run, so it has no clock and no dice. */
function checkLabMembers(draft: Draft, free: ReadonlySet<AnyNode>): void {
  const visit = (node: AnyNode) => {
    const name = node.type === 'MemberExpression' ? pathOf(node, free) : ''
    const advice = absentMembersInLabs.get(name)
    if (advice) draft.refuse(node.start, 'import', `\`${name}\` does not exist here; ${advice}`)
    const making = node.type === 'NewExpression' && node.arguments.length === 0
    if (making && pathOf(node.callee, free) === 'Date') {
      const times = absentMembersInLabs.get('Date.now')
      draft.refuse(node.start, 'import', `a lab has no present time; ${times}`)
    }
    eachChild(node, visit)
  }
  visit(draft.tree)
}
