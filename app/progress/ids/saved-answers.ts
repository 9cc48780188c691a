/** Connects the entries of `answers.json` to the current wording of a lesson's predictions. */

import { findPredictionQuestions } from '../../content/lesson/find-lesson-links.ts'
import { parseMarkdownBlocks } from '../../content/lesson/parse-markdown-blocks.ts'
import { inlinesToPlainText } from '../../content/lesson/parse-markdown-inline.ts'
import { getQuestionText } from '../../content/lesson/prediction-questions.ts'
import type { LessonAnswer } from '../../contract/study.ts'
import {
  findReleasedItem,
  findStoredItem,
  type LabItem,
  type ReleasedItem,
} from './released-ids.ts'

interface PredictionItem extends LabItem {
  readonly options: readonly string[]
  /** The only option that links to an event, or null if none or several do. */
  readonly correct: string | null
}

type AnswersByKey = Readonly<Record<string, LessonAnswer>>

export function listPredictionItems(markdown: string): PredictionItem[] {
  return findPredictionQuestions(parseMarkdownBlocks(markdown)).map((question) => {
    const options = question.answers.map(({ children }) => inlinesToPlainText(children))
    const linked = options.filter((_, index) => question.answers[index]!.at !== null)
    const correct = linked.length === 1 ? linked[0]! : null
    return { id: question.id, text: getQuestionText(question), options, correct }
  })
}

/** An answer is stored under `{#id}`, or under its question if the prediction has no ID. */
const getStorageKey = ({ id, text }: LabItem) => (id === undefined ? text : `{#${id}}`)

export class SavedAnswerResolver {
  readonly #items: readonly PredictionItem[]
  readonly #table: readonly ReleasedItem[]

  constructor(markdown: string, table: readonly ReleasedItem[]) {
    this.#items = listPredictionItems(markdown)
    this.#table = table
  }

  /** Returns the answers by current question. Answers to unknown questions keep their keys. */
  resolve(stored: AnswersByKey): AnswersByKey {
    const answers = new Map<string, LessonAnswer>()
    for (const [key, answer] of Object.entries(stored)) {
      const item = this.#find(key)
      if (item === undefined) {
        // The answer to a retired prediction must not pass for the answer to its replacement.
        if (this.#items.every(({ text }) => text !== key)) answers.set(key, answer)
      } else if (key === getStorageKey(item) || !answers.has(item.text)) {
        // An import can add an older key next to the current one, which takes precedence.
        answers.set(item.text, updateOptionText(this.#rewordOptions(answer, item), item))
      }
    }
    return Object.fromEntries(answers)
  }

  /** Returns the choices for predictions that the lesson lacks, by their text if it is known. */
  selectUnused(stored: AnswersByKey): AnswersByKey {
    const findText = (key: string): string =>
      this.#table
        .filter(({ id }) => `{#${id}}` === key)
        .map(({ question, text }) => question ?? text)
        .findLast((text) => text !== undefined) ?? key
    const unused = Object.entries(stored).filter(([key, { said }]) => said && !this.#find(key))
    return Object.fromEntries(unused.map(([key, answer]) => [findText(key), answer]))
  }

  /** Returns the key for a new answer, and the older keys of the answers that it replaces. */
  planSave(question: string, stored: AnswersByKey): { key: string; replaced: string[] } {
    const item = this.#items.find(({ text }) => text === question) ?? this.#find(question)
    if (item === undefined) return { key: question, replaced: [] }
    const key = getStorageKey(item)
    const replaced = Object.keys(stored).filter((old) => old !== key && this.#find(old) === item)
    return { key, replaced }
  }

  #rewordOptions({ said, shown }: LessonAnswer, item: PredictionItem): LessonAnswer {
    const pairs = this.#table
      .filter(({ id }) => id === item.id)
      .flatMap(({ options = {} }) => Object.entries(options))
    // A pair applies in both directions, because a lesson can return to its released text.
    const reword = (text: string | null) =>
      text === null || item.options.includes(text)
        ? text
        : (pairs.find((pair) => pair.includes(text))?.find((one) => item.options.includes(one)) ??
          text)
    return { said: reword(said), shown: reword(shown) }
  }

  #find(key: string): PredictionItem | undefined {
    // The answer can be stored under an ID that only the table has.
    const released = this.#table.find(({ id }) => `{#${id}}` === key)
    return (
      this.#items.find((item) => item.id !== undefined && getStorageKey(item) === key) ??
      (released && findReleasedItem(this.#items, this.#table, released)) ??
      findStoredItem(this.#items, this.#table, { text: key })
    )
  }
}

/**
 * Replaces the text of the correct option if it has been reworded. A wrong choice that the table
 * does not list keeps its text, because options have no IDs and their positions can change. An
 * answer is correct if `said` equals `shown`, and this function never changes whether it does.
 */
function updateOptionText(
  answer: LessonAnswer,
  { options, correct }: PredictionItem,
): LessonAnswer {
  const { said, shown } = answer
  if (shown === null || correct === null || options.includes(shown)) return answer
  if (said === shown) return { said: correct, shown: correct }
  return said === correct ? answer : { said, shown: correct }
}
