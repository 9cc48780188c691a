import { expect, test } from 'vitest'
import { TestTraceWriter } from '../../../tests/fixtures/trace.ts'
import { matchProgramRows } from './match-program-rows.ts'
import { tellStory } from './tell-story.ts'

test('gives each overlapping copy of a request its own statement, and a retry the later ones', () => {
  const writer = new TestTraceWriter()
  const arrive = () => writer.row('arrive', { lane: 'app', peer: 'account', payload: 'key-17' })
  const query = () => writer.row('query', { lane: 'account', name: 'select', payload: ['key-17'] })
  const origins = [arrive(), arrive()]
  const queries = [query(), query()]
  // The third request has sent no statement when the program crashes.
  arrive()
  writer.row('crash', { lane: 'account' })
  origins.push(arrive())
  queries.push(query())
  const trace = writer.reader()
  Object.assign(trace.lanes[writer.lane('account')]!, { isProgram: true })
  const matches = matchProgramRows(trace)
  expect(queries.map((row) => matches.get(row)?.origin)).toEqual(origins)
})

test('a history names the matched value once for each request', () => {
  const writer = new TestTraceWriter()
  writer.row('arrive', { lane: 'app', peer: 'account', payload: 'key-17' })
  const queries = ['select', 'update', 'delete'].map((name) =>
    writer.row('query', { lane: 'account', name, payload: ['key-17'] }),
  )
  const trace = writer.reader()
  Object.assign(trace.lanes[writer.lane('account')]!, { isProgram: true })
  const { rows } = tellStory({ trace, shapes: [], changes: [] }, { event: queries[2]! })
  const statements = rows.filter(({ kind }) => kind === 'statement')
  const isNoted = statements.map(({ notes }) => notes.some(({ kind }) => kind === 'matched'))
  expect(isNoted).toEqual([true, false, false])
})
