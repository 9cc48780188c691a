/** Finds promises that the code does not wait for. */
import type { CheckedFile, WarningRule } from './checked-file.ts'
import type { CheckedType, SyntaxNode } from './typescript-api.ts'

const isPromiseClass = ({ symbol }: CheckedType): boolean =>
  /^Promise(Like)?$/.test(symbol?.name ?? '')
const isPromise = (type: CheckedType): boolean => (type.types ?? [type]).every(isPromiseClass)
const canBePromise = (type: CheckedType): boolean => (type.types ?? [type]).some(isPromiseClass)

function nameCall(call: SyntaxNode): string {
  const callee = call.expression!.getText()
  return /^[\w.#]+$/.test(callee) ? `\`${callee}(…)\`` : 'This call'
}

export const findPromiseAsCallback: WarningRule = (file, call) => {
  if (!file.is(call, 'CallExpression', 'NewExpression')) return undefined
  const value = findOutermostValue(file, call)
  if (!expectsFunction(file, value) || !canBePromise(file.getType(call))) return undefined
  return `${nameCall(call)} runs immediately and returns a promise, but a function is expected here. Put \`() =>\` before the call.`
}

export const findMissingAwait: WarningRule = (file, call) => {
  if (!file.is(call, 'CallExpression', 'NewExpression')) return undefined
  const value = findOutermostValue(file, call)
  const { parent } = value
  if (file.is(parent, 'AwaitExpression') || !canBePromise(file.getType(call))) return undefined
  const name = nameCall(call)
  if (file.is(parent, 'ExpressionStatement')) {
    if (handlesRejection(file, call) || isDeliberatelyDetached(file, call)) return undefined
    return `${name} is not awaited, so the code continues before it finishes, and nothing catches its errors. Add \`await\`. If nothing depends on its success, you can add \`.catch(…)\` instead.`
  }
  if (expectsFunction(file, value)) return undefined
  const variable = findAssignedVariable(file, value)
  const references = variable === undefined ? [] : file.listReferences(variable)
  const uses = [call, ...references].filter((use) => isPromise(file.getType(use)))
  const isAwaitedLater = references.some((use) => file.is(use.parent, 'AwaitExpression'))
  const skipped = uses.map((use) => findTryOfReturn(file, use)).find(Boolean)
  if (skipped && !isAwaitedLater && !handlesRejection(file, call)) {
    const effect = skipped.catchClause
      ? '`catch` never sees its errors'
      : '`finally` runs before it finishes'
    return `${name} is returned from \`try\` without \`await\`, so ${effect}. Write \`return await\`.`
  }
  if (uses.some((use) => isUsedAsResult(file, use))) {
    if (file.is(parent, 'PropertyAccessExpression', 'ElementAccessExpression'))
      return `${name} returns a promise, which does not have the fields of its result. Await it in parentheses first, as in \`(await f()).field\`.`
    const subject = variable === undefined ? 'this value' : `\`${variable.text}\``
    const isCollected =
      file.is(parent, 'CallExpression') && file.getMethodCall(parent)?.method === 'push'
    const advice = isCollected
      ? 'To run the calls in parallel, collect them in an array of promises, and `await Promise.all(promises)`. Otherwise, add `await` before the call.'
      : 'Add `await` before the call.'
    return `${name} is not awaited, so ${subject} is a promise instead of the result. ${advice}`
  }
  if (variable === undefined || references.length > 0 || handlesRejection(file, call))
    return undefined
  if (parent.parent.parent?.getText().startsWith('export')) return undefined
  return `${name} is never awaited, so the code continues before it finishes. Add \`await\` before the call.`
}

/** Skips the parentheses, casts, and choices through which a value passes unchanged. */
function findOutermostValue(file: CheckedFile, node: SyntaxNode): SyntaxNode {
  const { parent } = node
  const passes =
    file.is(parent, 'ParenthesizedExpression', 'AsExpression', 'NonNullExpression') ||
    (file.is(parent, 'ConditionalExpression') && parent.condition !== node) ||
    (parent.right === node && ['??', '||', '&&'].includes(parent.operatorToken?.getText() ?? ''))
  return passes ? findOutermostValue(file, parent) : node
}

function handlesRejection(file: CheckedFile, call: SyntaxNode): boolean {
  const { method, receiver } = file.getMethodCall(call) ?? {}
  if (method === 'catch' || (method === 'then' && call.arguments!.length > 1)) return true
  return (method === 'finally' || method === 'then') && handlesRejection(file, receiver!)
}

/**
 * Recognizes three idioms: removing a promise from an array, settling a `new Promise` in `then`,
 * and starting one of the file's own functions from its top-level code.
 */
function isDeliberatelyDetached(file: CheckedFile, call: SyntaxNode): boolean {
  const method = file.getMethodCall(call)?.method
  if (method === 'shift' || method === 'pop') return true
  let scope = call
  while (scope.parent && !file.api.isFunctionLike(scope)) scope = scope.parent
  if (scope.parent) return method === 'then' && file.is(scope.parent, 'NewExpression')
  if (!file.is(call.expression, 'Identifier')) return false
  return file.listReferences(call.expression!).some(({ parent }) => file.api.isFunctionLike(parent))
}

function expectsFunction(file: CheckedFile, argument: SyntaxNode): boolean {
  if (!file.is(argument.parent, 'CallExpression')) return false
  const expected = file.checker.getContextualType(argument)?.getNonNullableType()
  return expected !== undefined && expected.getCallSignatures().length > 0
}

function findAssignedVariable(file: CheckedFile, { parent }: SyntaxNode): SyntaxNode | undefined {
  const assigned = parent.operatorToken?.getText() === '=' ? parent.left : undefined
  const target = file.is(parent, 'VariableDeclaration') ? parent.name : assigned
  return file.is(target, 'Identifier') ? target : undefined
}

function findTryOfReturn(file: CheckedFile, use: SyntaxNode): SyntaxNode | undefined {
  let node = findOutermostValue(file, use).parent
  if (!file.is(node, 'ReturnStatement')) return undefined
  for (; node.parent && !file.api.isFunctionLike(node); node = node.parent)
    if (node.parent.tryBlock === node) return node.parent
  return undefined
}

/** Returns whether the code treats a promise as if it were the value that the promise yields. */
function isUsedAsResult(file: CheckedFile, use: SyntaxNode): boolean {
  const value = findOutermostValue(file, use)
  const { parent } = value
  if (file.is(parent, 'PropertyAccessExpression'))
    return !['then', 'catch', 'finally'].includes(parent.name!.text!)
  if (file.is(parent, 'VariableDeclaration') && !file.is(parent.name, 'Identifier')) return true
  if (file.is(parent, 'BinaryExpression')) {
    const operator = parent.operatorToken!.getText()
    if (['=', '??=', '||='].includes(operator))
      return parent.right === value && rejectsPromise(file, value)
    if (['instanceof', ','].includes(operator)) return false
    if (!/^[!=]==?$/.test(operator)) return true
    const other = file.getType(parent.left === value ? parent.right! : parent.left!)
    return !canBePromise(other) && !file.hasFlag(other, 'Any')
  }
  return (
    parent.condition === value ||
    file.is(parent, 'IfStatement', 'WhileStatement', 'DoStatement', 'SwitchStatement') ||
    file.is(parent, 'PrefixUnaryExpression', 'TemplateSpan', 'ElementAccessExpression') ||
    file.is(parent, 'ForOfStatement', 'SpreadElement', 'SpreadAssignment') ||
    isPassedAsData(file, value)
  )
}

function rejectsPromise(file: CheckedFile, value: SyntaxNode): boolean {
  const expected = file.checker.getContextualType(value)
  return expected !== undefined && !canBePromise(expected) && !file.hasFlag(expected, 'Any')
}

/** These methods store or combine promises, whatever the declared types of their parameters are. */
const promiseConsumers = /^Promise\.|\.(push|unshift|add|set|has|delete|indexOf|includes)$/

function isPassedAsData(file: CheckedFile, value: SyntaxNode): boolean {
  let whole = value
  while (
    file.is(whole.parent, 'ArrayLiteralExpression', 'ObjectLiteralExpression') ||
    file.is(whole.parent, 'PropertyAssignment', 'ShorthandPropertyAssignment')
  )
    whole = whole.parent
  const { parent } = findOutermostValue(file, whole)
  if (file.is(parent, 'VariableDeclaration')) return rejectsPromise(file, value)
  const expected = file.checker.getContextualType(value)
  if (expected !== undefined && canBePromise(expected))
    return file.getMethodCall(parent)?.method === 'json'
  if (file.is(parent, 'ReturnStatement', 'ArrowFunction'))
    return file.is(whole, 'ObjectLiteralExpression')
  if (!file.is(parent, 'CallExpression')) return false
  return promiseConsumers.test(parent.expression!.getText())
    ? rejectsPromise(file, value) && !parent.getText().startsWith('Promise.')
    : true
}

const predicateMethods = [
  'filter',
  'find',
  'findIndex',
  'findLast',
  'findLastIndex',
  'some',
  'every',
]
const callbackMethods = new Set([...predicateMethods, 'forEach', 'map', 'flatMap'])

export const findAsyncCallback: WarningRule = (file, call) => {
  const { method = '', receiver } = file.getMethodCall(call) ?? {}
  const callback = call.arguments?.[0]
  if (!callbackMethods.has(method) || callback === undefined) return undefined
  const [signature] = file.getType(callback).getCallSignatures()
  if (signature === undefined || !isPromise(signature.getReturnType())) return undefined
  // A library's method of the same name can support async callbacks.
  if (!/^(Array|Map|Set|\w*Iterator\w*|)$/.test(file.getClassName(receiver!))) return undefined
  if (predicateMethods.includes(method))
    return `\`${method}\` does not wait for an async callback, and it treats every promise as true. Use a \`for (const item of items)\` loop with \`await\`.`
  const value = findOutermostValue(file, call)
  const isDiscarded = method === 'forEach' || file.is(value.parent, 'ExpressionStatement')
  if (isDiscarded && callback.body && handlesRejection(file, callback.body)) return undefined
  if (method === 'forEach')
    return '`forEach` does not wait for an async callback. Use a `for (const item of items)` loop with `await`, or `await Promise.all(items.map(…))`.'
  const variable = findAssignedVariable(file, value)
  const uses = variable === undefined ? [value] : file.listReferences(variable)
  if (uses.some((use) => canAwaitElements(file, use))) return undefined
  return `\`${method}\` returns an array of promises here, and nothing waits for them. Write \`await Promise.all(items.${method}(…))\`.`
}

function canAwaitElements(file: CheckedFile, { parent }: SyntaxNode): boolean {
  if (file.is(parent, 'PropertyAccessExpression'))
    return !['length', 'join', 'includes', ...predicateMethods].includes(parent.name!.text!)
  return !file.is(
    parent,
    'AwaitExpression',
    'ExpressionStatement',
    'PropertyAssignment',
    'ShorthandPropertyAssignment',
  )
}
