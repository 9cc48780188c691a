import { expect, test } from 'vitest'
import { FileDraftTracker } from './file-drafts.ts'
import { flushPendingSaves } from './save-on-page-leave.ts'

test('leaving the page waits for a save that a timer has already sent', async () => {
  const order: string[] = []
  const drafts = new FileDraftTracker()
  drafts.edit('shop.ts', 'the last word', async () => {
    await new Promise((resolve) => setTimeout(resolve))
    order.push('saved')
  })
  void drafts.flush()
  await flushPendingSaves()
  order.push('left')
  expect(order).toEqual(['saved', 'left'])
})
