import type { RunResult } from '../../../app/model/protocol/run-types.ts'
import {
  formatInputTitle,
  type InputResponse,
  type MovedFault,
} from '../../../app/model/protocol/user-inputs.ts'
import { formatHttpStatus } from '../../../app/model/trace/http-message-payloads.ts'
import type { Terminal } from './terminal.ts'

const maxBodyCharacters = 400

/** Keeps text from outside on one line, and keeps it from controlling the terminal. */
export const escapeControlCharacters = (text: string): string =>
  text.replace(/\p{Cc}/gu, (character) =>
    character === '\n' ? ' ' : `\\x${character.charCodeAt(0).toString(16).padStart(2, '0')}`,
  )

function formatResponse({ status, rpcStatus, body }: InputResponse): string {
  const text = body.length > maxBodyCharacters ? `${body.slice(0, maxBodyCharacters)}…` : body
  return `${rpcStatus ?? (typeof status === 'number' ? formatHttpStatus(status) : status)}  ${text}`.trimEnd()
}

function formatMovedFault({ kind, target, fromMs, toMs }: MovedFault): string {
  const fault = `the ${kind} fault of ${target}`
  if (fromMs === null) return `Your inputs triggered ${fault} at ${toMs} ms.`
  if (toMs === null) return `Your inputs prevented ${fault} at ${fromMs} ms.`
  return `Your inputs moved ${fault} from ${fromMs} ms to ${toMs} ms.`
}

export function formatInputsSection(
  terminal: Terminal,
  { inputs, movedFaults = [] }: RunResult,
): string[] {
  if (inputs === undefined) return []
  const lines = inputs.flatMap((input) => {
    const texts = (input.responses ?? [input.response]).map(formatResponse)
    const counted = [...new Set(texts)].map((text) =>
      input.responses ? `  ${texts.filter((it) => it === text).length} × ${text}` : `  ${text}`,
    )
    return [`${formatInputTitle(input)} to ${input.to} at ${input.atMs} ms`, ...counted]
  })
  lines.push(...movedFaults.map(formatMovedFault))
  return [
    '',
    terminal.style('bold', 'Inputs'),
    ...lines.map((line) => `  ${escapeControlCharacters(line)}`),
  ]
}
