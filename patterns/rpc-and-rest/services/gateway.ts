import { toJson } from '@bufbuild/protobuf'
import { createClient } from '@connectrpc/connect'
import { createConnectTransport } from '@connectrpc/connect-node'
import { serve } from '@hono/node-server'
import { Hono } from 'hono'
import { bodyLimit } from 'hono/body-limit'
import { toErrorResponse } from './lib/error-response.ts'
import { parseMessage } from './lib/parse-message.ts'
import { Invoices, PayRequestSchema, PayResponseSchema } from './proto/invoices_pb.ts'

const transport = createConnectTransport({ baseUrl: process.env.BANK_URL!, httpVersion: '1.1' })
const invoices = createClient(Invoices, transport)

// In production, authenticate the client, and verify that it owns
// the account that pays.
const app = new Hono()
app.use(bodyLimit({ maxSize: 16_384 }))
app.onError(toErrorResponse)

// The schema drives both translations, so the route names no
// field. The deadline travels to the bank with the call.
app.post('/v1/payments', async (c) => {
  const request = parseMessage(PayRequestSchema, await c.req.text())
  const response = await invoices.pay(request, { timeoutMs: 300 })
  // An int64 becomes a string. The option keeps fields that are 0.
  return Response.json(toJson(PayResponseSchema, response, { alwaysEmitImplicit: true }))
})

serve({ fetch: app.fetch, port: Number(process.env.PORT) })
