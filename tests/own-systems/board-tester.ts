import path from 'node:path'
import { DesignRunGroup } from '../../app/design/challenge/design-run.ts'
import { prepareModelTest } from '../../app/design/model/prepare-test.ts'
import type { Board } from '../../app/design/whiteboard/board-types.ts'
import { testModel } from '../../app/judge/plan-own-design.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'

export const { library } = readChallenges(path.join(repositoryRoot, 'patterns'))[0]!
export const { run } = new DesignRunGroup(supervisor)

export const testBoard = (board: Board, trials?: string[]) =>
  testModel({ ...prepareModelTest(library, board), trials }, { run })
