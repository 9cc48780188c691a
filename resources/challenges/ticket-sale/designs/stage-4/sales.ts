import { handle } from 'orrery'
import { buy } from './lib/buy.ts'
import { confirm, hold } from './lib/holds.ts'

handle('buy', buy)
handle('hold', hold)
handle('confirm', confirm)
