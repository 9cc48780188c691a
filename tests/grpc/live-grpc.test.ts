/** Calls a live lab with real gRPC clients. */

import { fileDesc, type GenService, serviceDesc } from '@bufbuild/protobuf/codegenv2'
import { Code, createClient } from '@connectrpc/connect'
import { createGrpcTransport, Http2SessionManager } from '@connectrpc/connect-node'
import { expect, onTestFinished, test } from 'vitest'
import { encodeFileDescriptor } from '../../app/model/protobuf/encode-descriptor.ts'
import { parseProto } from '../../app/model/protobuf/parse-proto.ts'
import type { ProtoFile } from '../../app/model/protobuf/proto-types.ts'
import { formatLiveActivity } from '../../workers/cli/output/live-report.ts'
import { serveLab } from '../live/serve-lab.ts'
import { requires } from '../support/prerequisites.ts'
import { grpcurlFolder, runGrpcurl } from './grpcurl.ts'

const timeout = 180_000

test.runIf(requires(grpcurlFolder, 'grpcurl'))(
  'grpcurl needs no .proto file',
  { timeout },
  async () => {
    const lab = await serveLab('rpc-and-rest')
    const address = new URL(lab.http.bank!).host
    const call = (method: string, body: object) =>
      runGrpcurl('-plaintext', '-d', JSON.stringify(body), address, `bank.Bank/${method}`)
    const pay = (id: string, from = 4) => call('Transfer', { from, to: 1, cents: 250, id })

    expect(await runGrpcurl('-plaintext', address, 'describe')).toContain('( stream .bank.Credit )')
    for (const id of ['a', 'b', 'c', 'd']) expect(await pay(id)).toBe('{}')
    expect(await pay('e', 42)).toBe('ERROR: Code: NotFound Message: An account does not exist.')
    expect((await call('ListCredits', { account: 1 })).match(/"id": "\w"/g)).toHaveLength(4)
    expect(await call('ListCredits', { account: 42 })).toContain('Code: NotFound')

    await lab.waitFor(/ListCredits \{\\"account\\":42\}[^{]*"rpcStatus"/)
    const lines = lab.activity.map((entry) => formatLiveActivity(entry)?.replace(/.* s {2}/, ''))
    expect(lines.slice(3)).toEqual([
      'bank  POST /bank.Bank/Transfer {"from":4,"to":1,"cents":250,"id":…  → OK',
      'bank  POST /bank.Bank/Transfer {"from":42,"to":1,"cents":250,"id"…  → NOT_FOUND',
      'bank  POST /bank.Bank/ListCredits {"account":1}  → OK',
      'bank  POST /bank.Bank/ListCredits {"account":42}  → NOT_FOUND',
    ])
    expect(lab.activity.at(-1)).toMatchObject({ status: '200', rpcStatus: 'NOT_FOUND' })

    // The same port still serves HTTP/1.1.
    const headers = { 'content-type': 'application/json' }
    const url = `${lab.http.bank}/bank.Bank/Transfer`
    const response = await fetch(url, { method: 'POST', headers, body: '{}' })
    expect(await response.json()).toMatchObject({ code: 'invalid_argument' })

    await lab.type('crash bank')
    expect(await pay('f')).toContain('Code: Unavailable')
    await lab.stop()
  },
)

test('a method that the service lacks is unimplemented', { timeout }, async () => {
  const lab = await serveLab('rpc-and-rest')
  const source =
    'syntax = "proto3"; message Empty {} service Other { rpc Ping(Empty) returns (Empty); }'
  const bytes = encodeFileDescriptor('other.proto', parseProto(source) as ProtoFile)
  const service = serviceDesc(fileDesc(btoa(bytes)), 0) as GenService<{ ping: never }>
  const sessionManager = new Http2SessionManager(lab.http.bank!)
  onTestFinished(() => sessionManager.abort())
  const transport = createGrpcTransport({ baseUrl: lab.http.bank!, sessionManager })
  const ping = createClient(service, transport).ping as (request: object) => Promise<unknown>
  await expect(ping({})).rejects.toMatchObject({ code: Code.Unimplemented })
  await lab.stop()
})
