import { gradeQuestion } from '../../app/content/guide/grade-question.ts'
import { formatGuideUrlHash } from '../../app/content/guide/guide-url.ts'
import { findGuideHeading } from '../../app/content/guide/parse-guide.ts'
import { blocksToPlainText } from '../../app/content/lesson/plain-text.ts'
import { formatAttempts } from '../../app/contract/compared-texts.ts'
import type { ApiHandlers } from '../../app/contract/dispatcher.ts'
import { createOrreryError } from '../../app/contract/errors.ts'
import type {
  GuideAnswer,
  GuideRecord,
  GuideSummary,
  guideMethods,
} from '../../app/contract/guides.ts'
import { ExampleDatabases } from '../../app/simulation/supervisor/example-databases.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import type { LabRepository } from '../labs/lab-repository.ts'
import type { LoadedGuide } from '../labs/read-guides.ts'
import type { StudyStore } from '../storage/flashcard-store.ts'
import type { JsonLinesFile } from '../storage/jsonl-file.ts'

const wordsPerMinute = 150
const minutesPerQuestion = 1.5
const maxQueryRows = 200

export function listGuideSummaries(
  guides: readonly LoadedGuide[],
  file: JsonLinesFile<GuideRecord>,
): GuideSummary[] {
  let records: GuideRecord[] = []
  try {
    records = file.all()
  } catch {
    // An unreadable file must not hide the catalog. Opening a guide reports the error.
  }
  return guides.map((guide) => summarizeGuide(guide, records))
}

function summarizeGuide(guide: LoadedGuide, all: readonly GuideRecord[]): GuideSummary {
  const { id, lab, title, summary, questions, blocks } = guide
  const records = all.filter((record) => record.guide === id)
  const answers = records.filter((record) => record.kind === 'answer')
  const answered = questions.flatMap((question) => {
    const answer = answers.findLast((record) => record.question === question.id)
    const grade = [answer?.attempts, answer?.previous]
      .map((attempts) => gradeQuestion(question, attempts))
      .find(({ isComplete }) => isComplete)
    return grade ? { ...question, isMissed: grade.isMissed } : []
  })
  const core = blocks.slice(0, findGuideHeading(guide, 'summary')).map(({ block }) => block)
  const words = blocksToPlainText(core).split(/\s+/).length
  const minutes = words / wordsPerMinute + questions.length * minutesPerQuestion
  return {
    id,
    lab,
    title,
    summary,
    minutes: Math.round(minutes / 5) * 5,
    hasPractice: guide.markdown.includes(formatGuideUrlHash({ guide: id, tab: 'practice' })),
    questions: questions.length,
    answered: answered.length,
    isDone: answered.length === questions.length,
    missed: answered.filter(({ isMissed }) => isMissed).map(({ id, text }) => ({ id, text })),
    lastActiveAt:
      records
        .map(({ at }) => at)
        .sort()
        .at(-1) ?? null,
  }
}

/** An unfinished answer never erases a complete one, which may come from another window. */
function keepCompleteAnswer(
  guide: LoadedGuide,
  answer: GuideAnswer,
  stored: GuideAnswer | undefined,
): GuideAnswer {
  const question = guide.questions.find(({ id }) => id === answer.question)
  if (question === undefined || stored === undefined) return answer
  const isComplete = (attempts?: string[]) => gradeQuestion(question, attempts).isComplete
  if (isComplete(answer.attempts)) return answer
  return {
    ...answer,
    previous: [stored.attempts, stored.previous, answer.previous].find(isComplete),
  }
}

export function createGuideHandlers(
  catalogue: LabRepository,
  { guides: file, conflicts }: StudyStore,
  supervisor: Supervisor,
): Pick<ApiHandlers, keyof typeof guideMethods> {
  const databases = new ExampleDatabases(supervisor)
  const findGuide = (id: string): LoadedGuide => {
    const guide = catalogue.guides.find((other) => other.id === id)
    if (guide === undefined) throw createOrreryError('not-found', `There is no guide named ${id}.`)
    return guide
  }
  const saveAnswer = (guide: LoadedGuide, answer: GuideAnswer, baseHash?: string | null) => {
    const found = file.find(`${answer.guide} ${answer.question}`)
    const stored = found?.kind === 'answer' ? found : undefined
    const copied = conflicts.keepIfUnseen({
      subject: { lab: guide.lab, file: 'guides.jsonl', kind: 'answer' },
      baseHash,
      stored: formatAttempts(stored),
      changed: formatAttempts(answer),
      record: stored,
    })
    return Promise.all([copied, file.add(keepCompleteAnswer(guide, answer, stored))])
  }
  return {
    openGuide: ({ guide }) => ({
      markdown: findGuide(guide).markdown,
      records: file.all().filter((record) => record.guide === guide),
    }),
    saveGuideRecord: async ({ record, baseHash }) => {
      const guide = findGuide(record.guide)
      await (record.kind === 'answer' ? saveAnswer(guide, record, baseHash) : file.add(record))
      return summarizeGuide(guide, file.all())
    },
    queryGuide: async ({ guide, sql }) => {
      const { lab, schema } = findGuide(guide)
      if (schema === null) throw createOrreryError('invalid', `The guide ${guide} has no database.`)
      return databases.query(lab, schema, { sql, rows: maxQueryRows })
    },
    executeSqlScript: ({ sql, earlierScripts }) => databases.executeScript(sql, earlierScripts),
  }
}
