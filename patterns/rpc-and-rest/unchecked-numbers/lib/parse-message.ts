import { type DescMessage, fromJsonString, type MessageShape } from '@bufbuild/protobuf'
import { Code, ConnectError } from '@connectrpc/connect'

export function parseMessage<Schema extends DescMessage>(
  schema: Schema,
  text: string,
): MessageShape<Schema> {
  try {
    // This rejects bad JSON, unknown fields, and wrong types.
    const message = fromJsonString(schema, text)
    return message
  } catch (error) {
    throw ConnectError.from(error, Code.InvalidArgument)
  }
}
