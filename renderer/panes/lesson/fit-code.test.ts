import { expect, test } from 'vitest'
import { fitCode } from './fit-code.ts'

const code = `// The producer responds after the broker confirms that it
// has stored the message.
if (claim.rowCount === 0) return { response: await replay(tx, topUp) }
await enqueue('orders', placed, { id: order.id, timeoutMs: 1_000 })
return rows[0] ? { ok: true, seat: rows[0].seat } : { ok: false }
const sql = 'update shows set seats = seats - 1 where id = $1'`

const listRows = (columns: number): string[] =>
  fitCode(code, columns).flatMap(({ tokens, rows }) => {
    const line = tokens.map(({ text }) => text).join('')
    return rows.map(
      ({ start, end, indent }) => ' '.repeat(indent) + line.slice(start, end).trimEnd(),
    )
  })

test('breaks code at its structure and fills comments', () => {
  expect(listRows(48).join('\n')).toMatchInlineSnapshot(`
    "// The producer responds after the broker
    // confirms that it has stored the message.
    if (claim.rowCount === 0)
      return { response: await replay(tx, topUp) }
    await enqueue('orders', placed, {
      id: order.id, timeoutMs: 1_000
    })
    return rows[0]
      ? { ok: true, seat: rows[0].seat }
      : { ok: false }
    const sql = 'update shows set seats = seats - 1
      where id = $1'"
  `)
})

test('fits every width without losing a character', () => {
  const removeLayout = (text: string) => text.replace(/\s|\/\//g, '')
  for (let columns = 28; columns < 80; columns += 3) {
    const rows = listRows(columns)
    expect(rows.filter((row) => row.length > columns)).toEqual([])
    expect(removeLayout(rows.join(''))).toBe(removeLayout(code))
  }
})
