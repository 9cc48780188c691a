/** Runs grpcurl, which `.ci/run` installs. */
import { execFile } from 'node:child_process'
import path from 'node:path'

export const grpcurlFolder =
  process.env.ORRERY_GRPCURL && path.join(process.env.ORRERY_GRPCURL, 'bin')

/** Returns the output and the errors, without their line breaks and indentation. */
export function runGrpcurl(...args: string[]): Promise<string> {
  return new Promise((resolve) => {
    execFile(path.join(grpcurlFolder!, 'grpcurl'), args, (_error, output, errors) =>
      resolve((output + errors).replace(/\s+/g, ' ').trim()),
    )
  })
}
