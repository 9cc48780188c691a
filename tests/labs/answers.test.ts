/** Grades the recorded answers again, because a record cannot show that the grader has changed. */
import { afterAll, test } from 'vitest'
import { readLabFiles } from '../../workers/read-labs.ts'
import { canRunLabOnThisMachine } from '../fixtures/postgres-server.ts'
import { labsFolder, readSelection } from '../support/test-scope.ts'
import { gradeAnswers } from './verification/grade-answers.ts'
import { readLabRecords } from './verification/lab-records.mjs'
import { closeLabSessions, withLabSession } from './verification/lab-session.ts'

const selection = readSelection('ORRERY_EXERCISES')

afterAll(closeLabSessions)

for (const [id, { exercises = {} }] of Object.entries(readLabRecords())) {
  for (const [exercise, recorded] of Object.entries(exercises)) {
    if (selection !== undefined && !selection.includes(`${id}/${exercise}`)) continue
    const lab = readLabFiles(labsFolder, id)
    test.runIf(canRunLabOnThisMachine(lab))(
      `${id}/${exercise}: every answer has its recorded result`,
      { timeout: 900_000, concurrent: true },
      async ({ expect }) => {
        const { answers, problems } = await withLabSession(lab, (session) =>
          gradeAnswers(session, exercise),
        )
        expect(problems.join('\n')).toBe('')
        // Without a server, a verdict that needs race tests is provisional.
        const isFinal = (_: unknown, index: number) => answers[index]?.races !== 'no-server'
        const advice = `If you corrected the grader, run: npm run test:lab -- ${id} --regrade`
        expect(answers.filter(isFinal), advice).toEqual(recorded.answers.filter(isFinal))
      },
    )
  }
}
