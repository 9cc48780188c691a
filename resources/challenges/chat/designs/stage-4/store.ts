import { handle } from 'orrery'
import { createConversation, readHistory, saveMessage } from './lib/messages.ts'

handle('create', createConversation)
handle('save', saveMessage)
handle('history', readHistory)
