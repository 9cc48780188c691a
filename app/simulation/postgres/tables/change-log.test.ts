import { expect, test } from 'vitest'
import { RowChangeLog } from './change-log.ts'

const createNotice = (code: string, row: string, table = 't') => ({
  code,
  schema: 'public',
  table,
  row,
})
const insert = (row: string) => createNotice('HISTI', row)
const before = (row: string) => createNotice('HISTB', row)
const after = (row: string) => createNotice('HISTA', row)
const remove = (row: string) => createNotice('HISTD', row)
const truncate = createNotice('HISTT', '')

const createChangeLog = () => new RowChangeLog((_schema, table) => ({ service: 'order', table }))
const commitAndFormat = (changeLog: RowChangeLog) =>
  changeLog.commit().map(({ op, before, after }) => `${op} ${before ?? '·'} → ${after ?? '·'}`)

test('pairs the old and new rows of an update by position', () => {
  const changes = createChangeLog()
  changes.add([before('(1,a)'), before('(2,b)'), after('(1,A)'), after('(2,B)'), insert('(3,c)')])
  changes.add([remove('(3,c)')])
  expect(commitAndFormat(changes)).toEqual([
    'update 1,a → 1,A',
    'update 2,b → 2,B',
    'insert · → 3,c',
    'delete 3,c → ·',
  ])
  expect(commitAndFormat(changes)).toEqual([])
})

test('discards all changes on rollback, and only later changes on rollback to a savepoint', () => {
  const changes = createChangeLog()
  changes.add([insert('(1)')])
  changes.rollback()
  changes.add([insert('(2)')])
  changes.savepoint('a')
  changes.add([insert('(3)')])
  changes.savepoint('b')
  changes.add([insert('(4)')])
  changes.rollbackTo('a')
  changes.add([insert('(5)')])
  changes.rollbackTo('a')
  expect(commitAndFormat(changes)).toEqual(['insert · → 2'])
})

test('exposes an earlier savepoint with the same name after a release', () => {
  const changes = createChangeLog()
  changes.savepoint('a')
  changes.add([insert('(1)')])
  changes.savepoint('a')
  changes.add([insert('(2)')])
  changes.release('a')
  changes.add([insert('(3)')])
  changes.rollbackTo('a')
  expect(commitAndFormat(changes)).toEqual([])
})

test('reports a truncate as one delete for each row, including duplicates', () => {
  const changes = createChangeLog()
  const table = { schema: 'public', table: 't', columns: ['a'], key: [], more: 0 }
  changes.start([{ ...table, rows: ['(1)', '(1)', '(2)'] }])
  changes.add([remove('(1)'), before('(2)'), after('(3)')])
  expect(commitAndFormat(changes)).toEqual(['delete 1 → ·', 'update 2 → 3'])
  changes.add([insert('(4)'), truncate, insert('(5)'), truncate])
  expect(commitAndFormat(changes)).toEqual([
    'insert · → 4',
    'delete 1 → ·',
    'delete 3 → ·',
    'delete 4 → ·',
    'insert · → 5',
    'delete 5 → ·',
  ])
})
