/**
 * A step of `npm run package` that judges the shipped boards, so that the app never waits for them.
 * Its arguments can name challenges. The verdicts of the same engine are kept from an earlier call.
 */

import path from 'node:path'
import { fileURLToPath } from 'node:url'
import type { VerdictSubject } from '../../app/design/challenge/collect-findings.ts'
import { DesignError } from '../../app/design/challenge/design-error.ts'
import { DesignRunGroup } from '../../app/design/challenge/design-run.ts'
import type { BoardDesign } from '../../app/design/diagnosis/board-design.ts'
import { buildBoardDesign } from '../../app/design/diagnosis/board-design.ts'
import type { Board } from '../../app/design/whiteboard/board-types.ts'
import { listNamedBoards } from '../../app/design/whiteboard/named-boards.ts'
import { createSupervisor } from '../../app/judge/create-supervisor.ts'
import { countJudgingProcesses } from '../../workers/count-judging-processes.ts'
import { createLabProcessForker, systemClock } from '../../workers/fork-lab-process.ts'
import { resolveInstallPaths } from '../storage/paths.ts'
import { BoardVerdicts, judgeAndExplain } from './board-verdicts.ts'
import { createChallengeRunner } from './design-service.ts'
import { LabRepository } from './lab-repository.ts'
import { loadKitLibrary } from './load-kit-library.ts'
import { buildNamedBoard, listStageBoards } from './shipped-boards.ts'

const paths = resolveInstallPaths(path.dirname(fileURLToPath(import.meta.url)))
const supervisor = createSupervisor({
  fork: createLabProcessForker(paths.labProcess, 'cold'),
  clock: systemClock,
  spares: 0,
  keep: countJudgingProcesses(),
})
const catalogue = new LabRepository(paths.patterns, paths.descriptions, (lab) =>
  supervisor.describe(lab),
)
const verdicts = new BoardVerdicts(paths.engine, [paths.recordedVerdicts])
const { getKit } = await loadKitLibrary()

async function record(subject: VerdictSubject, board: Board): Promise<void> {
  const { challenge, stage } = subject
  let drawn: BoardDesign
  try {
    drawn = buildBoardDesign(getKit(challenge), board, stage)
  } catch (error) {
    // The app refuses an incomplete board at once.
    if (error instanceof DesignError) return
    throw error
  }
  const request = { ...subject, files: drawn.files, drawn }
  if (verdicts.find(request)) return
  const run = createChallengeRunner(challenge, new DesignRunGroup(supervisor))
  const verdict = await judgeAndExplain(request, { run, processes: countJudgingProcesses() })
  verdicts.keep(request, verdict)
}

const selected = process.argv.slice(2)
for (const challenge of catalogue.challenges.list()) {
  if (selected.length > 0 && !selected.includes(challenge.id)) continue
  for (const named of listNamedBoards(challenge)) {
    const { stage, trials, board } = await buildNamedBoard(challenge, named)
    await record({ challenge, stage, practice: { trials, seed: 1 } }, board)
  }
  for (let stage = 1; stage <= challenge.spec.stages.length; stage++)
    for (const board of await listStageBoards(challenge, stage))
      await record({ challenge, stage }, board)
}
supervisor.close()
