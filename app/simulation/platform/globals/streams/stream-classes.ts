import { ReadableStreamDefaultController, ReadableStreamDefaultReader } from './readable-state.ts'
import { ReadableStream } from './readable-stream.ts'
import { ByteLengthQueuingStrategy, CountQueuingStrategy } from './stream-queue.ts'
import {
  TextDecoderStream,
  TextEncoderStream,
  TransformStream,
  TransformStreamDefaultController,
} from './transform-stream.ts'
import {
  WritableStream,
  WritableStreamDefaultController,
  WritableStreamDefaultWriter,
} from './writable-stream.ts'

/** The globals of web streams, which are also the exports of `node:stream/web`. */
export const webStreamClasses = {
  ReadableStream,
  ReadableStreamDefaultController,
  ReadableStreamDefaultReader,
  WritableStream,
  WritableStreamDefaultController,
  WritableStreamDefaultWriter,
  TransformStream,
  TransformStreamDefaultController,
  TextDecoderStream,
  TextEncoderStream,
  ByteLengthQueuingStrategy,
  CountQueuingStrategy,
}
