/** Encodes and decodes whole requests and responses, with their sizes and headers. */
import {
  type KafkaApiName,
  type KafkaRequest,
  type KafkaResponse,
  kafkaApis,
} from './kafka-apis.ts'
import {
  ByteWriter,
  bytes,
  decode,
  encode,
  int16,
  int32,
  string,
  struct,
  type WireType,
  type WireValue,
} from './wire-types.ts'

const requestHeader = struct({ key: int16, version: int16, correlationId: int32, clientId: string })
export type RequestHeader = WireValue<typeof requestHeader>

export type KafkaCall<Names extends KafkaApiName = KafkaApiName> = {
  [Name in Names]: RequestHeader & { readonly api: Name; readonly request: KafkaRequest<Name> }
}[Names]

const apiNames = new Map(
  Object.entries(kafkaApis).map(([name, { key }]) => [key as number, name as KafkaApiName]),
)

export const decodeRequestHeader = (frame: Uint8Array): RequestHeader =>
  decode(struct({ size: int32, header: requestHeader }), frame).header

export function decodeRequestBody<Value>(type: WireType<Value>, frame: Uint8Array): Value {
  const { version } = decodeRequestHeader(frame)
  const framed = struct({ size: int32, header: requestHeader, body: type as WireType<object> })
  return decode(framed, frame, version).body as Value
}

/** Throws a RangeError if the frame is not a complete request of one of the broker's APIs. */
export function decodeKafkaCall(frame: Uint8Array): KafkaCall {
  const header = decodeRequestHeader(frame)
  const api = apiNames.get(header.key)
  if (api === undefined) throw new RangeError(`The broker has no API with the key ${header.key}.`)
  const request = decodeRequestBody<unknown>(kafkaApis[api].request, frame)
  return { ...header, api, request } as KafkaCall
}

export function encodeKafkaCall(call: KafkaCall): Uint8Array {
  const writer = new ByteWriter(call.version)
  requestHeader.write(writer, call)
  kafkaApis[call.api].request.write(writer, call.request as never)
  return encode(bytes, writer.finish())
}

/** Creates a request that Orrery sends on behalf of an outside client. */
export function createKafkaCall<Name extends KafkaApiName>(
  api: Name,
  request: KafkaRequest<Name>,
): KafkaCall {
  const { key, version } = kafkaApis[api]
  return { api, key, version, correlationId: -1, clientId: '', request } as KafkaCall
}

export function encodeResponseBody<Value>(
  type: WireType<Value>,
  { version, correlationId }: RequestHeader,
  response: NoInfer<Value>,
): Uint8Array {
  const writer = new ByteWriter(version)
  int32.write(writer, correlationId)
  type.write(writer, response)
  return encode(bytes, writer.finish())
}

export const encodeKafkaResponse = <Name extends KafkaApiName>(
  call: RequestHeader & { readonly api: Name },
  response: KafkaResponse<Name>,
): Uint8Array => encodeResponseBody<unknown>(kafkaApis[call.api].response, call, response)

/** The byte arrays in the result are views of the frame. */
export function decodeKafkaResponse<Name extends KafkaApiName>(
  { api, version }: RequestHeader & { readonly api: Name },
  frame: Uint8Array,
): KafkaResponse<Name> {
  const body: WireType<object> = kafkaApis[api].response
  const framed = struct({ size: int32, correlationId: int32, body })
  return decode(framed, frame, version).body as KafkaResponse<Name>
}
