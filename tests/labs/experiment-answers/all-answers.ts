/**
 * Lists wrong and alternative answers to every experiment of the courses. A wrong answer does the
 * opposite of the task, or it is the simplest code that omits one of its conditions.
 */
import { readCourseChapters } from '../../../workers/read-courses.ts'
import { labsFolder } from '../../support/test-scope.ts'
import { cloudPatternAnswers } from './cloud-patterns.ts'
import { largeScaleAnswers } from './large-scale-systems.ts'
import { microservicesAnswers } from './microservices-patterns.ts'
import { shorterCourseAnswers } from './shorter-courses.ts'

export const experimentAnswers = {
  ...cloudPatternAnswers,
  ...largeScaleAnswers,
  ...microservicesAnswers,
  ...shorterCourseAnswers,
}

/** The learner writes no code for an experiment that only moves a slider or offers a diff. */
export const experiments = readCourseChapters(labsFolder)
  .flatMap(({ id, notes }) => notes.map((note) => ({ address: `${id}/${note.id}`, note })))
  .filter(({ note }) => /^(write:|-) /m.test(note.panes ?? ''))
