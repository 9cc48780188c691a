/** The simulation thread of a lab process. It handles one command at a time. */

import { parentPort, workerData } from 'node:worker_threads'
import type {
  LabProcessCommand,
  LabProcessReport,
} from '../app/model/protocol/lab-process-messages.ts'
import { runOnServers } from './servers/coordinator/run-on-servers.ts'
import { describeLab } from './simulation/describe-lab.ts'
import { executeTask } from './simulation/execute-task.ts'
import { executeLiveRun } from './simulation/live/execute-live-run.ts'
import type { SimulationThreadData, SimulationThreadMessage } from './simulation/messages.ts'
import { SimulationRunner } from './simulation/simulation-runner.ts'
import { executeSingleRun } from './simulation/single-run.ts'
import { recordSteps } from './simulation/steps/record-steps.ts'
import { executeSweep } from './simulation/sweep/run-sweep.ts'
import { WarmUpScheduler } from './simulation/warm-up.ts'
import { runOnThreads } from './threads/run-on-threads.ts'

const port = parentPort!
const report = (payload: LabProcessReport): void => post({ type: 'report', report: payload })
const { isWarm, ...files } = workerData as SimulationThreadData
const runner = new SimulationRunner(files)

/** These tasks precede the result of a job, because the process can be killed right after it. */
export const beforeResult: (() => void)[] = [runner.realm.saveCodeCache]

function post(message: SimulationThreadMessage): void {
  if (message.type === 'report' && /^(done|sweep-done|task-done)$/.test(message.report.type))
    for (const task of beforeResult) task()
  port.postMessage(message)
}

const runFunctions = { simulation: executeSingleRun, threads: runOnThreads, servers: runOnServers }

/** The last run that received a stop command, which may not have started yet. */
let stoppedRun = 0

async function handleCommand(command: Exclude<LabProcessCommand, { type: 'stop' }>): Promise<void> {
  runner.stopping = command.run === stoppedRun
  switch (command.type) {
    case 'run':
      if (command.spec.steps) await recordSteps(runner, command.run, command.spec, post)
      else if (command.spec.live) await executeLiveRun(runner, command.run, command.spec, post)
      else
        await runFunctions[command.spec.host ?? 'simulation'](
          runner,
          command.run,
          command.spec,
          post,
        )
      break
    case 'sweep':
      await executeSweep(runner, command.run, command.spec, post)
      break
    case 'task':
      await executeTask(runner, command.run, command.spec, post)
      break
    case 'describe':
      report({
        type: 'described',
        run: command.run,
        ...describeLab(runner.realm, command.lab, command.settings),
      })
      break
  }
}

let queue: Promise<void> = Promise.resolve()
/**
 * Runs a task after all earlier tasks. A failure here is an internal error and must end the
 * process. The current session is cleared first, or the failure would be reported as an unhandled
 * rejection in the user's code.
 */
function enqueue(task: () => Promise<void>): Promise<void> {
  queue = queue.then(task).catch((error) => {
    runner.current = null
    throw error
  })
  return queue
}
const warmUp = isWarm ? new WarmUpScheduler(runner, enqueue) : null
port.on('message', (command: LabProcessCommand) => {
  if (command.type === 'live') return runner.onLiveCommand?.(command)
  if (command.type === 'stop') {
    stoppedRun = command.run
    runner.stopping = true
    return
  }
  void enqueue(() => handleCommand(command))
  void warmUp?.notifyActivity()
})

report({ type: 'ready' })
void warmUp?.notifyActivity()
