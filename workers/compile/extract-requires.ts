/**
 * Supports CommonJS. A call of `require` stays in the code and loads its module when it runs, as in
 * Node.js. The compiler only finds the names, so that the program contains those modules.
 */
import type { AnyNode, CallExpression, Program } from 'acorn'
import type { ScopeAnalysis } from './scopes.ts'
import type { SourceFile } from './source-file.ts'

export const commonJsNames: readonly string[] = ['require', 'module', 'exports']

const isRequireCall = (node?: AnyNode | null): node is CallExpression =>
  node?.type === 'CallExpression' &&
  node.callee.type === 'Identifier' &&
  node.callee.name === 'require'

function readSpecifier({ arguments: [name] }: CallExpression): string | null {
  if (name?.type === 'TemplateLiteral' && name.expressions.length === 0)
    return name.quasis[0]!.value.raw
  return name?.type === 'Literal' && typeof name.value === 'string' ? name.value : null
}

/** Lists the names that a file requires, and reports the calls that cannot be resolved. */
export function listRequires(
  sourceFile: SourceFile,
  names: ScopeAnalysis,
): { specifier: string; start: number }[] {
  const free = new Set<AnyNode>(names.free)
  return names.calls
    .filter((call) => isRequireCall(call) && free.has(call.callee))
    .flatMap((call) => {
      const specifier = readSpecifier(call)
      if (specifier !== null && specifier !== 'orrery') return { specifier, start: call.start }
      const reason =
        specifier === null
          ? "`require` needs a literal name, such as `require('./routes/orders')`. Require each module separately, and then choose among them"
          : "the functions of 'orrery' must be named at the top level. Write, for example, `const { handle } = require('orrery')`"
      sourceFile.reportError(call.start, 'import', reason)
      return []
    })
}

/**
 * Replaces `const { call } = require('orrery')` with an import on the same lines, because the
 * compiler tracks the SDK's functions through their imports.
 */
export function convertSdkRequires(text: string, tree: Program): string {
  return tree.body.reduceRight((code, statement) => {
    if (statement.type !== 'VariableDeclaration' || statement.declarations.length > 1) return code
    const { id, init } = statement.declarations[0]!
    if (!isRequireCall(init) || readSpecifier(init) !== 'orrery' || id.type !== 'ObjectPattern')
      return code
    const specifiers = id.properties.map((entry) =>
      entry.type === 'Property' &&
      !entry.computed &&
      entry.key.type === 'Identifier' &&
      entry.value.type === 'Identifier'
        ? `${entry.key.name} as ${entry.value.name}`
        : null,
    )
    if (specifiers.includes(null)) return code
    const breaks = text.slice(statement.start, statement.end).replace(/[^\r\n]/g, '')
    const replacement = `import { ${specifiers.join(', ')} } from 'orrery';${breaks}`
    return code.slice(0, statement.start) + replacement + code.slice(statement.end)
  }, text)
}
