import { db } from 'orrery'
import { bankService } from './lib/bank-service.ts'
import { invoiceService } from './lib/invoice-service.ts'
import { serveRpc } from './lib/rpc-server.ts'
import { bankSchema } from './lib/schema.ts'
import { Bank } from './proto/bank-v2_pb.ts'
import { Invoices } from './proto/invoices_pb.ts'
import { sampleAccounts } from './simulation/sample-data.ts'

await db.migrate(bankSchema)
await db.migrate(sampleAccounts)

// Version 2 has the same methods, but a later .proto file.
serveRpc((router) => router.service(Bank, bankService).service(Invoices, invoiceService))
