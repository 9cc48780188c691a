import { handle } from 'orrery'
import { open, readStatement, readStatus, readSummary } from './accounts.ts'
import { debit } from './debit.ts'
import { credit } from './saga.ts'

handle('open', open)
handle('transfer', debit)
handle('credit', credit)
handle('status', ({ key }: { key: string }) => readStatus(key))
handle('statement', readStatement)
handle('summary', readSummary)
