import path from 'node:path'
import { DesignRunGroup } from '../../app/design/challenge/design-run.ts'
import { prepareModelTest } from '../../app/design/model/prepare-test.ts'
import type { Board } from '../../app/design/whiteboard/board-types.ts'
import { testModel } from '../../app/judge/plan-own-design.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { createRealSupervisor } from '../support/build.ts'
import { repositoryRoot } from '../support/source-files.ts'

export const { library } = readChallenges(path.join(repositoryRoot, 'patterns'))[0]!

export function createBoardTester() {
  const supervisor = createRealSupervisor(0, 1)
  const { run } = new DesignRunGroup(supervisor)
  return {
    run,
    testBoard: (board: Board, trials?: string[]) =>
      testModel({ ...prepareModelTest(library, board), trials }, { run }),
    close: () => supervisor.close(),
  }
}
