import { handle, knob, work } from 'orrery'

interface Statement {
  key: string | number
  row?: unknown
  statements?: number
}

const statementMs = knob('statementMs') * knob('heap')

/** Rows by key, on this machine alone. */
const rows = new Map<string | number, unknown[]>([
  [
    'products',
    [
      { name: 'Volta kettle', euros: 40 },
      { name: 'Volta toaster', euros: 30 },
      { name: 'Nord kettle', euros: 55 },
    ],
  ],
])

handle('read', async ({ key }: Statement) => {
  await work(statementMs)
  return rows.get(key) ?? []
})

handle('add', async ({ key, row, statements = 1 }: Statement) => {
  await work(statements * statementMs)
  rows.set(key, [...(rows.get(key) ?? []), row])
})

handle('take', async ({ key }: Statement) => {
  await work(statementMs)
  const taken = rows.get(key) ?? []
  rows.delete(key)
  return taken
})
