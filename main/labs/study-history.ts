/**
 * Resolves stored reviews, answers, and custom cards against the current text of their labs.
 * Reading never changes the user's files.
 */

import { parseMarkdownBlocks } from '../../app/content/lesson/parse-markdown-blocks.ts'
import type { LessonAnswer, ReviewMaterial, StudyCard } from '../../app/contract/study.ts'
import { addReleasedQuestions, createReviewResolver } from '../../app/progress/ids/card-history.ts'
import { SavedAnswerResolver } from '../../app/progress/ids/saved-answers.ts'
import { isWrongAnswer, listMissedPredictions } from '../../app/progress/study/lesson-highlights.ts'
import type { ReviewedCard } from '../../app/progress/study/review-table.ts'
import { stripQuestionLinks } from '../../app/progress/study/spaced-repetition.ts'
import type { ProgressFiles } from '../storage/progress.ts'
import type { LabRepository } from './lab-repository.ts'

type LessonSource = { id: string; note: { markdown: string } }

export class StudyHistory {
  readonly #catalogue: LabRepository
  readonly #progress: ProgressFiles

  constructor(catalogue: LabRepository, progress: ProgressFiles) {
    this.#catalogue = catalogue
    this.#progress = progress
  }

  /** Returns the cards of all labs and guides in reading order. */
  async listCards(): Promise<StudyCard[]> {
    const { labs } = await this.#catalogue.listLabs()
    const all = labs.flatMap(({ id, cards }) =>
      addReleasedQuestions(cards, this.#catalogue.getReleasedIds(id).cards).map(
        (card): StudyCard => ({ lab: id, ...card }),
      ),
    )
    // A copied lab has the same cards as its original, or an earlier wording of them, so duplicates
    // are removed.
    const first = new Map(all.toReversed().map((card) => [card.question, card]))
    const released = new Set(all.map(({ releasedQuestion }) => releasedQuestion))
    const customLabs = new Set(labs.filter(({ own }) => own).map(({ id }) => id))
    const isOldCopy = ({ lab, question }: StudyCard) =>
      customLabs.has(lab) && released.has(stripQuestionLinks(question))
    return [
      ...all.filter((card) => first.get(card.question) === card && !isOldCopy(card)),
      ...this.#catalogue.guides.flatMap(({ lab, cards }) =>
        cards.map((card) => ({ lab, ...card })),
      ),
    ]
  }

  /** Returns the current texts of labs for the review page. Unknown IDs are skipped. */
  async readReviewMaterial(ids: readonly string[]): Promise<ReviewMaterial> {
    const labs = await Promise.all(ids.map((id) => this.#readTexts(id)))
    const glossary = await this.#catalogue.glossary()
    return {
      labs: labs
        .filter((lab) => lab !== null)
        .map(({ id, note: { title, summary, markdown }, cards }) => ({
          id,
          title,
          summary,
          markdown,
          cards: cards.map(({ question, answer }) => ({ question, answer })),
        })),
      glossary: glossary.map(({ term, meaning, labs = [], synonyms }) => ({
        ...(synonyms && { synonyms: [...synonyms] }),
        term,
        meaning,
        labs: [...labs],
      })),
    }
  }

  /** Gives each review the current question of its card. */
  async resolveReviews(reviews: readonly ReviewedCard[]): Promise<ReviewedCard[]> {
    const resolvers = new Map<string, ReturnType<typeof createReviewResolver>>()
    for (const id of new Set(reviews.map(({ lab }) => lab))) {
      const cards = (await this.#readTexts(id))?.cards ?? []
      resolvers.set(id, createReviewResolver(cards, this.#catalogue.getReleasedIds(id).cards))
    }
    return reviews.map((review) => resolvers.get(review.lab)!(review))
  }

  /** Adds the ID of the check to a custom card that refers to it only by a released name. */
  addCheckId(card: StudyCard): StudyCard {
    const { lab, run } = card
    if (run === undefined) return card
    const released = this.#catalogue.getReleasedIds(lab).checks
    const checkId = released.find(({ text }) => text === run.check)?.id
    return checkId === undefined ? card : { ...card, run: { ...run, checkId } }
  }

  /** Returns the user's answers by the current text of their questions. */
  readAnswers(lab: LessonSource): Record<string, LessonAnswer> {
    const stored = this.#progress.answers(lab.id)
    // Parsing the lesson would needlessly delay the first visit to a lab.
    return Object.keys(stored).length === 0 ? stored : this.#createResolver(lab).resolve(stored)
  }

  /** Returns the answers to predictions that their lessons no longer have, by lab. */
  async listEarlierAnswers(onlyLab?: string): Promise<Map<string, Record<string, LessonAnswer>>> {
    const ids = this.#progress.listAnsweredLabs().filter((id) => id === (onlyLab ?? id))
    const labs = ids.length === 0 ? [] : (await this.#catalogue.listLabs()).labs
    const entries = ids.map((id) => {
      const lab = labs.find((other) => other.id === id) ?? { id, note: { markdown: '' } }
      return [id, this.#createResolver(lab).selectUnused(this.#progress.answers(id))] as const
    })
    return new Map(entries.filter(([, answers]) => Object.keys(answers).length > 0))
  }

  async listMissedPredictions(): Promise<{ lab: string; question: string; correct: string }[]> {
    const { labs } = await this.#catalogue.listLabs()
    return labs
      .filter(({ id }) => Object.values(this.#progress.answers(id)).some(isWrongAnswer))
      .flatMap((lab) =>
        listMissedPredictions(parseMarkdownBlocks(lab.note.markdown), this.readAnswers(lab)).map(
          (missed) => ({ lab: lab.id, ...missed }),
        ),
      )
  }

  /** Saves an answer in place of any answer to an earlier wording. Null removes them all. */
  saveAnswer(lab: LessonSource, question: string, answer: LessonAnswer | null): void {
    const stored = this.#progress.answers(lab.id)
    const { key, replaced } = this.#createResolver(lab).planSave(question, stored)
    this.#progress.saveAnswer(lab.id, key, answer)
    for (const oldKey of replaced) this.#progress.saveAnswer(lab.id, oldKey, null)
  }

  /** Returns the text and the cards of a lab, or of the guide that has this lab ID. */
  async #readTexts(id: string) {
    const guide = this.#catalogue.guides.find(({ lab }) => lab === id)
    if (guide === undefined) return this.#catalogue.lab(id)
    const markdown = guide.markdown.replace(/^---[\s\S]*?^---/m, '')
    return { id, note: { ...guide, markdown }, cards: guide.cards }
  }

  #createResolver({ id, note }: LessonSource): SavedAnswerResolver {
    const { predictions } = this.#catalogue.getReleasedIds(id)
    return new SavedAnswerResolver(note.markdown, predictions)
  }
}
