import { findInputsInJson, listCredentialNames } from '../../app/analysis/inputs/inspect-inputs.ts'
import type { UserInput } from '../../app/model/sdk/orrery.d.ts'
import { decodeLooseJson } from './decode-damaged-files.ts'

/** Returns the JSON texts that can hold inputs in a file of the data folder or in its backup. */
function listJsonTexts(file: string, content: string | Buffer): string[] {
  if (/(?:^|\/)(?:history|cards|inputs)\.jsonl/i.test(file)) return content.toString().split('\n')
  if (!/(?:^|\/)(?:runs\/|preferences\.json)/i.test(file)) return []
  // The preferences hold each lab's last run, and they are read even if they are damaged.
  return [JSON.stringify(decodeLooseJson(Buffer.from(content)).value ?? null)]
}

export const findStoredInputs = (file: string, content: string | Buffer): UserInput[] =>
  listJsonTexts(file, content).flatMap(findInputsInJson)

export const findStoredCredentialNames = (file: string, content: Buffer): string[] =>
  listJsonTexts(file, content).flatMap((text) => {
    try {
      return listCredentialNames(JSON.parse(text.trim()))
    } catch {
      // No reader accepts this text either.
      return []
    }
  })
