/** The simulation thread of a lab process: one run, sweep or description at a time. */
import { parentPort, workerData } from 'node:worker_threads'
import { variantsOf } from '../app/lab/lab-files.ts'
import type { Command, Report } from '../app/protocol/messages.ts'
import { definitionOf, isProblem } from './simulation/compile-lab.ts'
import { judge } from './simulation/grade-exercise.ts'
import type { ThreadData, ThreadMessage } from './simulation/messages.ts'
import { simulate } from './simulation/run.ts'
import { Host } from './simulation/simulation-runner.ts'
import { sweep } from './simulation/sweep/run-sweep.ts'
import { Readiness } from './simulation/warm-up.ts'
import { runOnThreads } from './threads/run.ts'

const port = parentPort!
const tell = (message: ThreadMessage): void => port.postMessage(message)
const report = (one: Report): void => tell({ type: 'report', report: one })
const { isWarm, ...files } = workerData as ThreadData
const host = new Host(files)

/** What was last asked to stop: it may not have begun. */
let stopped = 0

async function obey(command: Exclude<Command, { type: 'stop' }>): Promise<void> {
  host.stopping = command.run === stopped
  switch (command.type) {
    case 'run':
      await (command.spec.host === 'threads' ? runOnThreads : simulate)(
        host,
        command.run,
        command.spec,
        tell,
      )
      break
    case 'sweep':
      await sweep(host, command.run, command.spec, tell)
      break
    case 'judge':
      await judge(host, command.run, command.spec, tell)
      break
    case 'describe': {
      const { run, lab } = command
      const definition = definitionOf(host.realm, lab)
      if (isProblem(definition)) report({ type: 'described', run, lab: null, error: definition })
      else {
        const description = host.realm.api.describeLab(definition, variantsOf(lab.files))
        const solutions = definition.exercises.map(({ id, solution, answer = '' }) => {
          return { exercise: id, edits: solution, answer }
        })
        report({ type: 'described', run, lab: description, solutions, error: null })
      }
      break
    }
  }
}

let working: Promise<void> = Promise.resolve()
/**
 * Does this once all before it is done. What fails here is our own mistake and ends the process,
 * which tells of it: while a session is current, it would pass for a learner's lost promise.
 */
function inTurn(task: () => Promise<void>): Promise<void> {
  working = working.then(task).catch((error) => {
    host.current = null
    throw error
  })
  return working
}
const readiness = isWarm ? new Readiness(host, inTurn) : null
port.on('message', (command: Command) => {
  if (command.type === 'stop') {
    stopped = command.run
    host.stopping = true
    return
  }
  void inTurn(() => obey(command))
  void readiness?.asked()
})

report({ type: 'ready' })
void readiness?.asked()
