import {
  formatShellCommand,
  listGrpcCommands,
} from '../../../app/analysis/inputs/shell-commands.ts'
import type { LiveAccess, LiveActivity } from '../../../app/model/protocol/live-types.ts'
import { escapeControls } from '../../../app/model/trace/remove-terminal-codes.ts'
import { escapeControlCharacters } from './input-report.ts'
import type { Terminal } from './terminal.ts'

/** On Windows, Electron gives the installed command an empty standard input. */
const canReadKeyboard = process.platform !== 'win32' || process.versions.electron === undefined

export const controlHelp = canReadKeyboard
  ? 'Type crash NAME, restart NAME, traffic, pause, or resume here. Ctrl+C stops the run.'
  : 'To crash or restart a service, choose Go live in the window instead. Ctrl+C stops the run.'

export function formatLiveAccess(terminal: Terminal, access: LiveAccess): string[] {
  const { addresses, steps } = access
  const { http, postgres, redis, amqp, kafka, page } = addresses
  const rows = [
    http,
    postgres,
    redis,
    { broker: amqp, kafka },
    page ? { storefront: page } : {},
  ].flatMap((urls) => Object.entries(urls))
  const width = Math.max(...rows.map(([name]) => name.length))
  const shell = process.platform === 'win32' ? 'powershell' : 'bash'
  const examples = steps.flatMap(({ title, text = '', input, crash, restart }) => {
    const place = canReadKeyboard ? 'Type this here' : 'This step needs Go live in the window'
    const command = input
      ? formatShellCommand(input, addresses, shell)
      : `# ${place}: ${crash ? `crash ${crash}` : `restart ${restart}`}`
    return command === null ? [] : [`  # ${title}. ${text}`.trimEnd(), `  ${command}`, '']
  })
  return [
    '',
    terminal.style('bold', 'Addresses'),
    ...rows.map(([name, url]) => `  ${name.padEnd(width)}  ${url}`),
    '  Only this computer can connect. Kafka clients log in with SASL/PLAIN. WebSockets are refused.',
    '',
    terminal.style('bold', 'Try this in another terminal'),
    ...examples.map(escapeControlCharacters),
    ...listGrpcCommands(access).flatMap((it) => ['  # List the gRPC methods.', `  ${it}`, '']),
    controlHelp,
  ]
}

/** Returns null for an input that has no response yet. */
export function formatLiveActivity(entry: LiveActivity): string | null {
  const { atMs, kind, to, title } = entry
  const status = entry.rpcStatus ?? entry.status
  const sentences: Partial<Record<typeof kind, string>> = {
    crash: `You crashed ${to}.`,
    restart: `You restarted ${to}.`,
    traffic: "You added the scenario's traffic.",
    notice: title,
  }
  const text = sentences[kind] ?? (status === undefined ? null : `${to}  ${title}  → ${status}`)
  return text && `${(atMs / 1000).toFixed(1).padStart(7)} s  ${escapeControlCharacters(text)}`
}

/** JSON leaves some of the characters that can control a terminal unescaped. */
export const formatJsonLine = (value: object): string => escapeControls(JSON.stringify(value))
