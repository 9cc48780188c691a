import { type DescMessage, fromJsonString, type MessageShape } from '@bufbuild/protobuf'
import { Code, ConnectError } from '@connectrpc/connect'

export function parseMessage<Schema extends DescMessage>(
  schema: Schema,
  text: string,
): MessageShape<Schema> {
  try {
    // This rejects bad JSON, unknown fields, and wrong types.
    const message = fromJsonString(schema, text)
    // JSON.parse rounds integers above 2^53, and the client may
    // have rounded them too. Only a string keeps every digit.
    JSON.parse(text, (key, value) => {
      if (typeof value === 'number' && Math.abs(value) > Number.MAX_SAFE_INTEGER)
        throw new Error(`The number in "${key}" is too large. Send it as a string.`)
      return value
    })
    return message
  } catch (error) {
    throw ConnectError.from(error, Code.InvalidArgument)
  }
}
