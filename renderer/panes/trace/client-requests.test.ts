import { expect, test } from 'vitest'
import { indexTrace } from '../../../tests/fixtures/indexed-trace.ts'
import { arrangeRequests, listClientRequests } from './client-requests.ts'

const indexes = indexTrace(`
  load shop · service order · service stock
  100  shop   arrive →order place
  110  order  send   →stock take <1 #1
  130  order  reply  →shop  place <1 #1 =1
  200  shop   send   →order place
  700  shop   reject →order place =4 {"code":"timeout"}
  800  shop   resume →order place =4
  900  shop   send   →order place
`)

test('lists the requests of loads with their first outcome', () => {
  expect(listClientRequests(indexes, 7)).toEqual([
    { row: 1, startUs: 100, durationUs: 30, isFailed: false, status: '' },
    { row: 4, startUs: 200, durationUs: 500, isFailed: true, status: 'timeout' },
    { row: 7, startUs: 900, durationUs: null, isFailed: false, status: '' },
  ])
})

test('does not reveal an outcome after the last visible row', () => {
  expect(listClientRequests(indexes, 4)[1]).toMatchObject({ durationUs: null, isFailed: false })
})

test('sorts by duration and filters by failure', () => {
  const listRows = (onlyFailed: boolean) =>
    arrangeRequests(listClientRequests(indexes, 7), {
      sortBy: 'duration',
      isDescending: true,
      onlyFailed,
    }).map(({ row }) => row)
  expect(listRows(false)).toEqual([7, 4, 1])
  expect(listRows(true)).toEqual([4])
})
