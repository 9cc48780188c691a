/** The page object for an exercise in the Solve layout. */
import { expect, type Locator } from '@playwright/test'
import type { AppPageObject } from './panes.ts'

/** Opens, edits, and grades the answer to one exercise of the open lab. */
export class ExercisePageObject {
  readonly task: Locator
  readonly result: Locator
  /** The bar that names the exercise while Explore shows its answer. */
  readonly bar: Locator
  readonly #app: AppPageObject

  constructor(app: AppPageObject, id: string) {
    this.#app = app
    this.task = app.page.locator(`[data-exercise=${JSON.stringify(id)}]`)
    this.result = app.page.getByRole('region', { name: 'Result', exact: true })
    this.bar = app.page.getByRole('region', { name: 'Exercise answer' })
  }

  /** Opens Solve, moves to the exercise, and waits for its code. */
  async enter(): Promise<void> {
    const { page, lines } = this.#app
    // An incident has no tabs of a lab.
    const solve = page.getByRole('tab', { name: 'Solve' })
    await expect(this.task.or(solve).first()).toBeVisible()
    if (!(await this.task.isVisible())) await solve.click()
    await expect(page.locator('[data-exercise]')).toBeVisible()
    for (const name of ['Next exercise', 'Previous exercise']) {
      const button = page.getByRole('button', { name })
      while (!(await this.task.isVisible()) && (await button.isEnabled())) await button.click()
    }
    // The editor moves to the line to change when the size of the solution appears.
    await expect(this.task.getByRole('navigation')).toContainText(/line|solved|incident/i)
    // An incident opens on its charts.
    const incidentViews = page.getByRole('tablist', { name: 'Views of the incident' })
    if (await incidentViews.isVisible())
      await incidentViews.getByRole('tab', { name: 'Code' }).click()
    await expect(lines).not.toBeEmpty()
  }

  /** Replaces the text of `file`, or of the open file, and waits until it is saved. */
  async typeAnswer(text: string, file?: string): Promise<void> {
    if (file !== undefined) await this.#app.page.getByRole('tab', { name: file }).click()
    await this.#app.replaceCode(text)
  }

  /** Chooses "Check my solution" and returns the result. A pass starts with "Solved". */
  async grade(): Promise<string> {
    const button = this.#app.page.getByRole('button', { name: 'Check my solution' })
    await button.press('Enter')
    // The button has another name during grading.
    await expect(button).toBeVisible()
    return this.result.innerText()
  }

  /** Returns the state of each requirement. */
  listMarks(): Promise<(string | null)[]> {
    const marks = this.task.getByRole('listitem').getByRole('img')
    return marks.evaluateAll((all) => all.map((mark) => mark.ariaLabel))
  }

  /** Returns to the lab's own code in Explore. */
  async leave(): Promise<void> {
    await this.#app.showLayout('Explore')
    await this.bar.getByRole('button', { name: 'Back to the lab’s code' }).click()
    await expect(this.bar).toHaveCount(0)
  }
}
