/**
 * Encodes a file as a `google.protobuf.FileDescriptorProto`, which generated code and gRPC's
 * reflection contain. The keys below are the field numbers of `descriptor.proto`.
 */
import {
  findEnum,
  isScalarType,
  listSyntheticOneofs,
  type ProtoEnum,
  type ProtoField,
  type ProtoFile,
  type ProtoMessage,
  type ProtoMethod,
  scalarTypeNumbers,
} from './proto-types.ts'
import { encodeMessage } from './wire-format.ts'

const labelNumbers = { singular: 1, repeated: 3 }
const typeNumbers = { message: 11, enum: 14 }

export function encodeFileDescriptor(name: string, file: ProtoFile): string {
  return encodeMessage({
    1: name,
    2: file.fullName.slice(1) || undefined,
    4: file.messages.map((message) => encodeMessageType(file, message)),
    5: file.enums.map(encodeEnum),
    6: file.services.map((it) => encodeMessage({ 1: it.name, 2: it.methods.map(encodeMethod) })),
    12: 'proto3',
  })
}

function encodeMessageType(file: ProtoFile, message: ProtoMessage): string {
  const { name, fields, messages, enums, reserved } = message
  const optional = fields.filter(({ label }) => label === 'optional')
  const oneofIndexes = new Map(optional.map((field, index) => [field, index]))
  return encodeMessage({
    1: name,
    2: fields.map((field) => encodeField(file, field, oneofIndexes.get(field))),
    3: messages.map((nested) => encodeMessageType(file, nested)),
    4: enums.map(encodeEnum),
    8: listSyntheticOneofs(message).map((oneof) => encodeMessage({ 1: oneof.name })),
    9: reserved.ranges.map(({ first, last }) => encodeMessage({ 1: first, 2: last + 1 })),
    10: reserved.names,
  })
}

function encodeField(file: ProtoFile, field: ProtoField, oneofIndex?: number): string {
  const { name, number, label, type } = field
  const declaredType = typeNumbers[findEnum(file, type) ? 'enum' : 'message']
  return encodeMessage({
    1: name,
    3: number,
    4: labelNumbers[label === 'repeated' ? label : 'singular'],
    ...(isScalarType(type) ? { 5: scalarTypeNumbers[type] } : { 5: declaredType, 6: type }),
    ...(label === 'optional' && { 9: oneofIndex, 17: true }),
  })
}

function encodeEnum({ name, values, reserved }: ProtoEnum): string {
  return encodeMessage({
    1: name,
    2: values.map((value) => encodeMessage({ 1: value.name, 2: value.number })),
    4: reserved.ranges.map(({ first, last }) => encodeMessage({ 1: first, 2: last })),
    5: reserved.names,
  })
}

function encodeMethod({ name, input, output }: ProtoMethod): string {
  return encodeMessage({
    1: name,
    2: input.type,
    3: output.type,
    5: input.isStream || undefined,
    6: output.isStream || undefined,
  })
}
