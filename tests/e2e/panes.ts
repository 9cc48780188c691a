/** The window's parts as a reader finds them: by what they are called. */
import { expect, type FileChooser, type Locator, type Page } from '@playwright/test'

/** The window's parts. */
export class Panes {
  readonly page: Page
  readonly labs: Locator
  readonly note: Locator
  readonly code: Locator
  /** The stage: Run, scenario, map, views, and what winds. */
  readonly bar: Locator
  readonly timeBar: Locator
  readonly steps: Locator
  readonly tables: Locator
  readonly checks: Locator
  readonly status: Locator
  /** The editor's own lines: of a comparison, those of the right side. */
  readonly lines: Locator
  /** Is there once, while the stage shows a run that has ended. */
  readonly ended: Locator

  constructor(page: Page) {
    this.page = page
    this.labs = page.getByRole('navigation', { name: 'Labs' })
    this.note = page.locator('[data-pane=note]')
    this.code = page.getByRole('region', { name: 'Code' })
    this.bar = page.locator('[data-pane=run]')
    this.timeBar = page.getByRole('slider', { name: 'Time', exact: true })
    this.steps = page.getByRole('listbox', { name: 'Steps of the run' })
    this.tables = page.getByRole('region', { name: 'Tables' })
    this.checks = page.getByRole('region', { name: 'Checks' })
    this.status = page.locator('.code-place')
    this.lines = this.code.locator('.view-lines').last()
    this.ended = this.bar.getByRole('status').filter({ hasText: 'The run has ended.' })
  }

  /** Whether the window is dark, told by its ground. */
  async isDark(): Promise<boolean> {
    const ground = await this.page.evaluate(() => getComputedStyle(document.body).backgroundColor)
    const [red = 255] = (ground.match(/[\d.]+/g) ?? []).map(Number)
    return red < 128
  }

  /** Shows what a tab leads to; a tab may say more than its name. */
  async show(tab: string): Promise<void> {
    const name = new RegExp(`^${tab}\\b`)
    const shown = this.page.getByRole('tab', { name })
    const more = this.page.getByRole('button', { name: 'More', exact: true })
    await expect(shown.or(more).first()).toBeVisible({ timeout: 60_000 })
    if (await shown.isVisible()) await shown.click()
    else {
      await more.click()
      await this.page.getByRole('menuitem', { name }).click()
    }
    await expect(this.page.getByRole('tabpanel', { name }).last()).not.toBeEmpty()
  }

  /** Waits for the end of a run that was started. */
  async finished(): Promise<void> {
    await expect(this.ended).toHaveCount(1, { timeout: 90_000 })
  }

  /** Number of the shown event, and how many there are: both 0 while there is none. */
  async event(): Promise<{ at: number; of: number }> {
    const [text = ''] = await this.page.locator('.transport .readout').allInnerTexts()
    const [, at, of] = /event ([\d,]+) of ([\d,]+)/.exec(text) ?? []
    const number = (digits = '0') => Number(digits.replaceAll(',', ''))
    return { at: number(at), of: number(of) }
  }

  /** A table's rows as texts, from its section in Tables. */
  table(name: string): Locator {
    return this.tables.locator('section.table-at', {
      has: this.page.getByText(name, { exact: true }),
    })
  }

  /** How many rows a table has. */
  async rowsOf(name: string): Promise<number> {
    const [rows = 'none'] = (await this.table(name).innerText()).match(/\d+(?= rows?)/) ?? []
    return Number(rows)
  }

  /** Chooses the code of a variant. */
  async variant(name: string): Promise<void> {
    await this.page.getByRole('button', { name: /^Variant:/ }).click()
    const chosen = new RegExp(`^${name}\\b`)
    await this.page.getByRole('menuitemradio', { name: chosen }).click()
  }

  async scenario(title: string): Promise<void> {
    await this.bar.getByRole('button', { name: /^Scenario:/ }).click()
    await this.page.getByRole('menuitemradio', { name: title }).click()
  }

  /** Shows the run from end to end in the timeline, not only the part around the cursor. */
  async wholeTime(): Promise<void> {
    if ((await this.timeBar.getAttribute('data-whole')) === 'false') {
      await this.away()
      await this.page.keyboard.press('z')
    }
    await expect(this.timeBar).toHaveAttribute('data-whole', 'true')
  }

  /** Drags the time to a share of the run, as a mouse does. */
  async dragTo(share: number): Promise<void> {
    await this.wholeTime()
    const box = (await this.timeBar.boundingBox())!
    const y = box.y + box.height / 2
    // Names stand before the lanes.
    const x = (at: number) => box.x + 92 + at * (box.width - 108)
    await this.page.mouse.move(x(0.9), y)
    await this.page.mouse.down()
    await this.page.mouse.move(x(share), y, { steps: 8 })
    await this.page.mouse.up()
    await this.drawn()
  }

  /** Steps through what can be seen until something is so. */
  async stepUntil(so: () => Promise<boolean>): Promise<void> {
    for (let steps = 0; steps < 60; steps++) {
      if (await so()) return
      await this.page.keyboard.press('Shift+ArrowRight')
      await this.drawn()
    }
    throw new Error('60 visible changes later it is still not so')
  }

  /** Waits until what a key changed is drawn. */
  async drawn(): Promise<void> {
    await this.page.evaluate(async () => {
      for (let frames = 0; frames < 2; frames++) await new Promise(requestAnimationFrame)
    })
  }

  /** Takes the focus out of the editor and of every control. */
  async away(): Promise<void> {
    // Nearer to its edge the click takes hold of a separator, whose keys are its own.
    await this.page
      .locator('.map')
      .first()
      .click({ position: { x: 12, y: 12 } })
  }

  /** Presses a lab in the list of labs; at a first start its chapter before. */
  async pick(lab: string): Promise<void> {
    const has = this.page.locator(`a[href="#${lab}"]`)
    const link = this.labs.locator(has)
    await expect(link).toBeAttached()
    if (!(await link.isVisible())) await this.labs.locator('details', { has }).click()
    await link.click()
  }

  /** Opens a lab from the first page, or from the sheet of all labs. */
  async open(lab: string): Promise<void> {
    const where = this.page.getByRole('navigation', { name: 'Where you are' })
    // Until the window is drawn there is no telling which of the two it is.
    await expect(this.labs.or(this.note).or(this.bar).first()).toBeVisible({ timeout: 60_000 })
    const before = (await where.allTextContents()).join()
    if (!(await this.labs.isVisible())) await this.page.keyboard.press('ControlOrMeta+b')
    await this.pick(lab)
    await expect.poll(async () => (await where.allTextContents()).join()).not.toBe(before)
    await this.opened()
  }

  /**
   * Waits for the code of a lab, and for who has the stage: the reader, or the run that its text
   * begins with, whose settings the next run has. On a first start the lab is described before.
   */
  async opened(): Promise<void> {
    const taken = this.page.getByRole('button', { name: 'Follow', exact: true })
    await expect(taken.or(this.ended).first()).toBeAttached({ timeout: 90_000 })
    // The text may have brought another view to the front.
    const code = this.page.getByRole('tab', { name: /^Code\b/, selected: false })
    if (await code.isVisible()) await code.click()
    await expect(this.lines).not.toBeEmpty({ timeout: 60_000 })
  }

  /**
   * Waits until the editor shows the code, ignoring white space. Where a line wraps depends on the
   * browser's font metrics, and Monaco does not keep its rows in document order.
   */
  async expectCode(code: string): Promise<void> {
    const compact = (text: string) => text.replace(/\s/g, '')
    const readRows = () =>
      this.lines.locator('.view-line').evaluateAll((rows) =>
        rows
          .sort((a, b) => a.getBoundingClientRect().top - b.getBoundingClientRect().top)
          .map((row) => row.textContent)
          .join(''),
      )
    await expect.poll(async () => compact(await readRows())).toContain(compact(code))
  }

  /** Puts other code in place of all there is in the shown file. */
  async replaceCode(text: string): Promise<void> {
    await this.lines.click()
    await this.page.keyboard.press('ControlOrMeta+a')
    await this.page.keyboard.insertText(text)
    await this.expectCode(text.trim().split('\n').at(-1)!)
    await expect(this.status).toContainText('Saved')
  }

  /** Answers what asks for a file, as soon as `ask` has it do so. */
  async giveFile(file: Parameters<FileChooser['setFiles']>[0], ask: () => Promise<void>) {
    // While nobody listens Playwright leaves choosers to the browser, and is at times late to stop.
    this.page.on('filechooser', () => {})
    await expect(async () => {
      const choosing = this.page.waitForEvent('filechooser', { timeout: 5_000 })
      await Promise.all([choosing, ask()])
      await (await choosing).setFiles(file)
    }).toPass({ timeout: 60_000 })
  }

  /** Searches for words and takes the first answer. */
  async choose(words: string): Promise<void> {
    await this.page.keyboard.press('ControlOrMeta+k')
    const search = this.page.getByRole('dialog')
    await search.getByRole('combobox').fill(words)
    // The first search reads all labs, which may just be described.
    const first = search.getByRole('option').first()
    await expect(first).toContainText(words, { ignoreCase: true, timeout: 60_000 })
    await this.page.keyboard.press('Enter')
    await expect(search).toHaveCount(0)
  }

  /** Puts the editor's caret behind a line of the shown code, wherever it is. */
  async caretAfter(line: string): Promise<void> {
    await this.choose(line)
    await expect(this.status).toContainText('leaves')
    await this.page.keyboard.press('End')
  }
}
