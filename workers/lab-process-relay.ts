/**
 * Connects to a lab process through the standard streams of another program. A sandbox needs this,
 * because Electron can start a lab process only as its own direct child.
 */
import { spawn } from 'node:child_process'
import { createInterface } from 'node:readline'
import type { Readable, Writable } from 'node:stream'
import { deserialize, serialize } from 'node:v8'
import type {
  LabProcessCommand,
  LabProcessReport,
} from '../app/model/protocol/lab-process-messages.ts'
import type {
  LabProcess,
  LabProcessExit,
} from '../app/simulation/supervisor/lab-process-interface.ts'
import { maxStderrTailLength } from './fork-lab-process.ts'

/** The internal command that makes the command line act as a relay. */
export const relayCommand = 'relay-lab-process'

type RelayMessage = LabProcessReport | { readonly type: 'exited'; readonly exit: LabProcessExit }

function send(stream: Writable, message: LabProcessCommand | RelayMessage): void {
  stream.write(`${serialize(message).toString('base64')}\n`)
}

function receive<Message>(input: Readable, listener: (message: Message) => void): void {
  createInterface({ input }).on('line', (line) => {
    let message: Message
    try {
      message = deserialize(Buffer.from(line, 'base64'))
    } catch {
      // A process that is killed can leave a part of a line.
      return
    }
    listener(message)
  })
}

/** Resolves when the lab process has exited. */
export function relayLabProcess(child: LabProcess): Promise<void> {
  const { stdin, stdout } = process
  receive<LabProcessCommand>(stdin, (command) => child.send(command))
  stdin.once('end', () => child.kill())
  child.onReport((report) => send(stdout, report))
  return new Promise((resolve) =>
    child.onExit((exit) => {
      send(stdout, { type: 'exited', exit })
      stdin.destroy()
      resolve()
    }),
  )
}

export function forkThroughRelay(
  program: string,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
): LabProcess {
  // The relay has its own process group, so that Ctrl-C reaches only this process.
  const relay = spawn(program, [...args, relayCommand], { env, detached: true })
  const listeners: ((report: LabProcessReport) => void)[] = []
  let stderr = ''
  relay.stderr.setEncoding('utf8').on('data', (text: string) => {
    stderr = (stderr + text).slice(-maxStderrTailLength)
  })
  // A relay that has just exited cannot receive commands. Its exit is reported separately.
  relay.stdin.on('error', () => {})
  const exited = new Promise<LabProcessExit>((resolve) => {
    relay.once('close', (code, signal) => resolve({ code, signal, stderr }))
    relay.once('error', ({ message }) => resolve({ code: null, signal: null, stderr: message }))
    receive<RelayMessage>(relay.stdout, (message) => {
      if (message.type === 'exited') resolve(message.exit)
      else for (const listener of listeners) listener(message)
    })
  })
  return {
    send: (command) => send(relay.stdin, command),
    onReport: (listener) => void listeners.push(listener),
    onExit: (listener) => void exited.then(listener),
    kill: () => void relay.kill('SIGKILL'),
  }
}
