/** Compares Orrery's reading of `.proto` files with those of protoc and `@bufbuild/protobuf`. */

import { spawnSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fromBinary, fromJson, type JsonValue, toBinary, toJson } from '@bufbuild/protobuf'
import { fileDesc } from '@bufbuild/protobuf/codegenv2'
import {
  type FileDescriptorProto,
  FileDescriptorProtoSchema,
  FileDescriptorSetSchema,
} from '@bufbuild/protobuf/wkt'
import { describe, expect, test } from 'vitest'
import { decodeMessage } from '../../app/model/protobuf/decode-message.ts'
import { encodeFileDescriptor } from '../../app/model/protobuf/encode-descriptor.ts'
import { generateModule } from '../../app/model/protobuf/generate-module.ts'
import { parseProto } from '../../app/model/protobuf/parse-proto.ts'
import { ProtoError, type ProtoFile } from '../../app/model/protobuf/proto-types.ts'
import { requires } from '../support/prerequisites.ts'
import { createTestFolder } from '../support/temporary-files.ts'
import { invalidFiles, toSource, unsupportedFiles, validFiles } from './proto-cases.ts'
import { protocProgram } from './protoc.ts'

const sample = `syntax = "proto3";
package shop.v1;
/* An order has every kind of field. */
message Order {
  double a = 1; float b = 2; int64 c = 3; uint64 d = 4; int32 e = 5; fixed64 f = 6; fixed32 g = 7;
  bool h = 8; string order_id = 9; bytes j = 10; uint32 k = 11; sfixed32 l = 12; sfixed64 m = 13;
  sint32 n = 14; sint64 o = 0x10;
  optional string note = 17;
  repeated sint32 deltas = 18;
  repeated Line lines = 19;
  Status status = 2000;
  message Line { optional uint32 count = 1; .shop.v1.Status status = 2; }
  reserved 20, 30 to 40, 3000 to max;
  reserved "coupon";
}
enum Status { STATUS_UNSPECIFIED = 0; STATUS_PAID = 1; STATUS_LOST = -1; reserved 5 to 7; }
service Shop {
  rpc Get(Order.Line) returns (Order);
  rpc Sync(stream Order) returns (stream v1.Order);
}`
const file = parseProto(sample) as ProtoFile
const descriptor = Buffer.from(encodeFileDescriptor('test.proto', file), 'latin1')

test.each([...invalidFiles, ...unsupportedFiles])('rejects %j', (body, line, message) => {
  const error = parseProto(toSource(body))
  expect(error).toBeInstanceOf(ProtoError)
  expect(error).toMatchObject({ line, message: expect.stringContaining(message) })
})

test.each(validFiles)('accepts %j', (body) => {
  expect(parseProto(toSource(body))).not.toBeInstanceOf(ProtoError)
})

test('the work of generating a module grows linearly with the number of messages', () => {
  const countVisits = (size: number): number => {
    const messages = Array.from({ length: size }, (_, at) => `message M${at} { M0 m = 1; }`)
    const parsed = parseProto(toSource(messages.join('\n'))) as ProtoFile
    let visits = 0
    const counted = new Proxy(parsed.messages, {
      get(list, key) {
        visits++
        return Reflect.get(list, key)
      },
    })
    generateModule('a.proto', { ...parsed, messages: counted })
    return visits
  }
  expect(countVisits(400)).toBeLessThanOrEqual(4 * countVisits(100))
})

test('limits the number of reservations', () => {
  const reserve = (length: number) =>
    parseProto(toSource(`message A { reserved ${Array.from({ length }, (_, at) => at + 1)}; }`))
  expect(reserve(1_000)).not.toBeInstanceOf(ProtoError)
  expect(reserve(1_001)).toMatchObject({ message: expect.stringContaining('at most 1000') })
})

test('reports every truncated file as a mistake or accepts it', () => {
  for (let length = 0; length < sample.length; length++) {
    const result = parseProto(sample.slice(0, length))
    if (result instanceof ProtoError) expect(result.line).toBeGreaterThanOrEqual(1)
    else expect(sample.slice(0, length)).toMatch(/[;}/]\s*$/)
  }
})

test('decodes a message as the library does, and shows unknown fields', () => {
  const schema = fileDesc(descriptor.toString('base64')).messages[0]!
  const json: JsonValue = {
    ...{ a: -1.5, b: 'Infinity', c: '-9007199254740993', d: '18446744073709551615', e: -7 },
    ...{ f: '8', g: 4_294_967_295, h: true, orderId: 'Café 100%', j: '/wA=', k: 300, l: -1 },
    ...{ m: '-2', n: -64, o: '-65', note: '', deltas: [1, -1, 500], status: 'STATUS_LOST' },
    lines: [{ count: 0 }, { status: 9 }],
  }
  const message = fromJson(schema, json)
  const bytes = Buffer.from(toBinary(schema, message)).toString('latin1')
  const decode = (text: string) => decodeMessage(file, file.messages[0]!, text)
  expect(decode(bytes)).toEqual(toJson(schema, message))
  expect(decode('\x2a\x02hi\xa0\x01\x07')).toEqual({ '#5': 'hi', '#20': 7 })
  expect(decode(bytes.slice(0, -1))).toBeNull()
})

describe.runIf(requires(protocProgram, 'protoc'))('protoc', () => {
  /** Returns the descriptor, or undefined if protoc rejects the file. */
  function compile(source: string): FileDescriptorProto | undefined {
    const cwd = createTestFolder('orrery-proto-')
    writeFileSync(path.join(cwd, 'test.proto'), source)
    if (spawnSync(protocProgram!, ['-otest.protoset', 'test.proto'], { cwd }).status !== 0) return
    const protoset = readFileSync(path.join(cwd, 'test.protoset'))
    return fromBinary(FileDescriptorSetSchema, protoset).file[0]
  }

  /** The runtime derives the JSON names, and Orrery ignores the options. */
  const normalize = (proto: FileDescriptorProto): unknown =>
    JSON.parse(JSON.stringify(toJson(FileDescriptorProtoSchema, proto)), (key, value) =>
      key === 'jsonName' || key === 'options' ? undefined : value,
    )

  test.each([sample, ...validFiles])('builds the same descriptor for %j', (body) => {
    const ours = encodeFileDescriptor('test.proto', parseProto(toSource(body)) as ProtoFile)
    expect(normalize(fromBinary(FileDescriptorProtoSchema, Buffer.from(ours, 'latin1')))).toEqual(
      normalize(compile(toSource(body))!),
    )
  })

  test('rejects the invalid files too', () => {
    expect(invalidFiles.filter(([body]) => compile(toSource(body)))).toEqual([])
  })
})
