import { handle } from 'orrery'
import { shardRouter } from './blocks/shard-router.ts'
import type { SavedMessage } from './lib/messages.ts'
import { push } from './lib/push.ts'

const callStore = shardRouter('store', 3)

handle('create', (request) => callStore(request.conversation, 'create', request))
handle('history', (cursor) => callStore(cursor.conversation, 'history', cursor))

handle('send', async (message) => {
  const { sequence, members } = await callStore<SavedMessage>(message.conversation, 'save', message)
  // A retry also pushes, because the first attempt may have
  // crashed after its commit. Devices ignore the duplicate.
  await push(members, { type: 'message', ...message, sequence })
  return { sequence }
})
