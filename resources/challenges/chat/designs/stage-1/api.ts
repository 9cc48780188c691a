import { handle } from 'orrery'
import { createConversation, readHistory, saveMessage } from './lib/messages.ts'
import { push } from './lib/push.ts'

handle('create', createConversation)
handle('history', readHistory)

handle('send', async (message) => {
  const { sequence, members } = await saveMessage(message)
  // A retry also pushes, because the first attempt may have
  // crashed after its commit. Devices ignore the duplicate.
  await push(members, { type: 'message', ...message, sequence })
  return { sequence }
})
