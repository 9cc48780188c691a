/** Describes the API and the tables with which the whiteboard starts, in Markdown. */
import type { Kit, KitTable } from '../../design/whiteboard/kit-types.ts'

/** Returns the first table of the brief, without the operations of later stages. */
export function formatKitApi({ operations }: Kit, brief: string, firstStage = 1): string {
  const [table = ''] = /(?:^\|.*\n)+/m.exec(brief) ?? []
  const isLater = (row: string): boolean =>
    operations.some(({ name, stage }) => stage > firstStage && row.startsWith(`| \`${name}(`))
  return table
    .split('\n')
    .filter((row) => !isLater(row))
    .join('\n')
}

export function formatKitTables({ tables }: Kit, firstStage = 1): string {
  return tables
    .filter(({ stage }) => stage <= firstStage)
    .map((table) => {
      const { name, columns, summary } = table
      const indexes = table.stores.includes('database') ? ` ${describeIndexes(table)}` : ''
      const sentence = summary.replace(/\.?$/, '.')
      return `\`${name}(${Object.keys(columns).join(', ')})\`\n\n${sentence}${indexes}`
    })
    .join('\n\n')
}

/** No starting board adds an index to those that the kit declares. */
function describeIndexes({ primaryKey, jsonIndex }: KitTable): string {
  const key = primaryKey ? `the primary key \`(${primaryKey.join(', ')})\`` : 'no primary key'
  if (jsonIndex)
    return `The table starts with ${key}, a GIN index on \`${jsonIndex}\`, and no other index.`
  return `The table starts with ${key} and ${primaryKey ? 'no other index' : 'no index'}.`
}
