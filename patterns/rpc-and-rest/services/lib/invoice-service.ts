import { create } from '@bufbuild/protobuf'
import { Code, ConnectError, type ServiceImpl } from '@connectrpc/connect'
import { TransferRequestSchema } from '../proto/bank_pb.ts'
import type { Invoices } from '../proto/invoices_pb.ts'
import { bankService } from './bank-service.ts'
import { query } from './query.ts'

export const invoiceService: ServiceImpl<typeof Invoices> = {
  // An int64 arrives as a bigint, which keeps every digit.
  async pay({ invoiceId, from }, context) {
    const { rows } = await query('select payee, cents from invoices where id = $1', [invoiceId])
    if (rows.length === 0) throw new ConnectError('The invoice does not exist.', Code.NotFound)
    const { payee, cents } = rows[0]
    // The invoice determines the ID, so it is paid at most once.
    const transfer = { id: `invoice-${invoiceId}`, from, to: payee, cents }
    await bankService.transfer(create(TransferRequestSchema, transfer), context)
    return { invoiceId, cents }
  },
}
