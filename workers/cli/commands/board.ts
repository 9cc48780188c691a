/** The `board` command creates and tests a system of the user's own. */

import { stringifyLosslessJson } from '../../../app/analysis/formats/lossless-json.ts'
import { DesignError } from '../../../app/design/challenge/design-error.ts'
import { DesignRunGroup } from '../../../app/design/challenge/design-run.ts'
import { createBlankBoard } from '../../../app/design/model/edit-model.ts'
import { exampleNames, readExample } from '../../../app/design/model/examples.ts'
import { prepareModelTest } from '../../../app/design/model/prepare-test.ts'
import type { ModelTestRequest } from '../../../app/design/model/test-types.ts'
import { boardFile, formatBoard, parseBoard } from '../../../app/design/whiteboard/parse-board.ts'
import { testModel } from '../../../app/judge/plan-own-design.ts'
import type { LabFileMap } from '../../../app/model/lab/lab-files.ts'
import type { JudgeProgress } from '../../../app/model/protocol/task-types.ts'
import { countJudgingProcesses } from '../../count-judging-processes.ts'
import { readChallenges } from '../../read-challenges.ts'
import type { BoardArgs } from '../args/board.ts'
import { UsageError } from '../args/usage-error.ts'
import { formatProgress } from '../output/format-verdict.ts'
import { formatPromiseReport, summarizeModelTest } from '../output/promise-report.ts'
import { formatProblemLine } from '../output/run-report.ts'
import { cliCommandPrefix } from '../program-name.ts'
import { readBoardFile } from '../read-design-folder.ts'
import { assertKnownName, type CliCommandContext } from '../resolve-run-arguments.ts'
import { quoteShellArg } from '../shell-quoting.ts'
import { writeStartingCode } from '../write-starting-code.ts'

/** Returns the exit code. With `--no-fail-on-violation`, it is 0 for a broken promise. */
export async function executeBoardCommand(
  context: CliCommandContext,
  args: BoardArgs,
): Promise<number> {
  const challenges = readChallenges(context.folder)
  const { library } = challenges[0]!
  const { action, example, folder, json } = args
  if (action === 'test') return testFolder(context, library, args)
  if (example !== null) assertKnownName('example', example, exampleNames)
  const board = example === null ? createBlankBoard('New design') : readExample(library, example)
  writeStartingCode(folder, { [boardFile]: formatBoard(board) })
  const next = example === null ? 'Add tables and operations, and then run:' : 'To test it, run:'
  const lines = [
    `Wrote ${boardFile} to ${folder}. ${next}`,
    `  ${cliCommandPrefix} board test ${quoteShellArg(folder)}`,
  ]
  if (challenges.some(({ id }) => id === example)) {
    lines.push(
      'A challenge asks the same question with more requirements. To read it, run:',
      `  ${cliCommandPrefix} challenge show ${example}`,
    )
  }
  const summary = stringifyLosslessJson({ folder, example, files: [boardFile] })
  await context.terminal.print(...(json ? [summary] : lines))
  return 0
}

function readRequest(library: LabFileMap, folder: string): ModelTestRequest {
  const text = readBoardFile(folder)
  if (text === null) {
    throw new UsageError(
      `${folder} is not a folder with a ${boardFile}. To create one, use board new DIR --example ${exampleNames[0]}.`,
    )
  }
  return prepareModelTest(library, parseBoard(text))
}

async function testFolder(
  context: CliCommandContext,
  library: LabFileMap,
  { folder, json, failOnViolation }: BoardArgs,
): Promise<number> {
  const { terminal } = context
  let request: ModelTestRequest
  try {
    request = readRequest(library, folder)
  } catch (error) {
    if (!(error instanceof DesignError)) throw error
    const refusal = { passed: false, promises: [], error: error.problem }
    if (json) await terminal.print(stringifyLosslessJson(refusal))
    terminal.printError(terminal.style('red', formatProblemLine(error.problem)))
    return 1
  }
  let progress: JudgeProgress | null = null
  const end = terminal.progress(() => formatProgress('Testing', progress), json ? 'never' : 'once')
  const group = new DesignRunGroup(context.supervisor)
  const done = testModel(request, {
    run: group.run,
    processes: countJudgingProcesses(),
    onProgress: (latest) => {
      progress = latest
    },
  })
  context.setActiveJob({ id: 0, stop: () => group.stop(), done })
  const result = await done
  end()
  if (json) await terminal.print(stringifyLosslessJson(summarizeModelTest(request.model, result)))
  else if (!result.error)
    await terminal.print(...formatPromiseReport(terminal, request.model, result))
  if (result.error === undefined) return failOnViolation && !result.passed ? 3 : 0
  terminal.printError(terminal.style('red', formatProblemLine(result.error)))
  return 1
}
