/** Finds SQL parameters that are written as in JDBC or in a Python driver. */
import type { WarningRule } from './checked-file.ts'

const quotedOrComment = /'[^']*'|"[^"]*"|--.*/g
/** After an operand, `?` is an operator of `jsonb`. */
const foreignPlaceholder = /(?:[=<>+*/(,-]|\b(?:like|limit|offset|between))\s*(\?|%s\b|%\(\w+\)s)/i

export const findForeignQueryParameters: WarningRule = (file, node) => {
  if (file.getMethodCall(node)?.method !== 'query') return undefined
  const [sql, values] = node.arguments!
  const [, placeholder] =
    foreignPlaceholder.exec(sql?.text?.replace(quotedOrComment, "''") ?? '') ?? []
  if (placeholder !== undefined)
    return `PostgreSQL numbers its parameters. Write \`$1\`, \`$2\`, and so on instead of \`${placeholder}\`.`
  const inner = file.is(values, 'ParenthesizedExpression') ? values!.expression : undefined
  if (inner?.operatorToken?.getText() !== ',') return undefined
  return `Parentheses do not create a tuple. Pass the values as an array: \`[${inner.getText()}]\`.`
}
