/** The page object for the browser tests. */
import { expect, type Locator, type Page } from '@playwright/test'
import { answerFileChooser, type FileChoice } from './choose-file.ts'

/** Locates the panes of the UI, mostly by their accessible names, and performs common actions. */
export class AppPageObject {
  readonly page: Page
  readonly pages: Locator
  readonly labs: Locator
  readonly note: Locator
  readonly code: Locator
  /** The simulation view, with the Run button, scenario, map, tabs, and timeline. */
  readonly bar: Locator
  readonly timeBar: Locator
  readonly steps: Locator
  readonly tables: Locator
  readonly checks: Locator
  readonly status: Locator
  /** The editor's lines. In a diff, these are the lines of the right side. */
  readonly lines: Locator
  /** Matches exactly one element while the simulation view shows a finished run. */
  readonly ended: Locator

  constructor(page: Page) {
    this.page = page
    this.pages = page.getByRole('navigation', { name: 'Pages' })
    this.labs = page.getByRole('navigation', { name: 'Labs' })
    this.note = page.locator('[data-pane=note]')
    this.code = page.getByRole('region', { name: 'Code' })
    this.bar = page.locator('[data-pane=run]')
    this.timeBar = page.getByRole('slider', { name: 'Time', exact: true })
    this.steps = page.getByRole('listbox', { name: 'Steps of the run' })
    this.tables = page.getByRole('region', { name: 'Data', exact: true })
    this.checks = page.getByRole('region', { name: 'Requirements' })
    this.status = page.locator('.code-place')
    this.lines = this.code.locator('.view-lines').last()
    this.ended = this.bar.getByRole('status').filter({ hasText: 'The run has ended.' })
  }

  /** Returns whether the page background is dark. */
  async isDark(): Promise<boolean> {
    const background = await this.page.evaluate(
      () => getComputedStyle(document.body).backgroundColor,
    )
    const [red = 255] = (background.match(/[\d.]+/g) ?? []).map(Number)
    return red < 128
  }

  /** Opens the tab whose name starts with `tab`. */
  async show(tab: string): Promise<void> {
    const name = new RegExp(`^${tab}\\b`)
    const shown = this.page.getByRole('tab', { name })
    const more = this.page.getByRole('button', { name: 'Tools', exact: true })
    await expect(shown.or(more).first()).toBeVisible()
    if (!['Log', 'Compare'].includes(tab) || (await shown.isVisible())) await shown.click()
    else {
      await more.click()
      await this.page.getByRole('menuitem', { name }).click()
    }
    await expect(this.page.getByRole('tabpanel', { name }).last()).not.toBeEmpty()
  }

  /** Chooses an item in one of Explore's menus. */
  async chooseIn(menu: 'Tools' | 'Actions' | RegExp, item: string | RegExp): Promise<void> {
    await this.page.getByRole('button', { name: menu, exact: true }).click()
    await this.page.locator('[role^=menuitem]', { hasText: item }).first().click()
    await expect(this.page.getByRole('menu', { name: menu, exact: true })).toHaveCount(0)
  }

  async expectRunCount(count: number): Promise<void> {
    await this.page.getByRole('button', { name: 'Tools' }).click()
    await expect(this.page.getByRole('menuitemcheckbox', { name: `Runs ${count}` })).toBeVisible()
    await this.page.keyboard.press('Escape')
    await expect(this.page.getByRole('menu')).toHaveCount(0)
  }

  /** The editor has a menu of files or, if it is alone in the window, tabs. */
  async showFile(file: string): Promise<void> {
    const tab = this.page.getByRole('tab', { name: file })
    await expect(tab.or(this.page.getByRole('button', { name: /^File: / })).first()).toBeVisible()
    if (await tab.isVisible()) await tab.click()
    else await this.chooseIn(/^File: /, new RegExp(`^${file}`))
  }

  /** Opens the sequence diagram of all requests, and leaves the arrow keys to the playhead. */
  async showSequence(): Promise<void> {
    await this.show('Trace')
    await this.page.getByRole('button', { name: 'Sequence', exact: true }).click()
    const wholeRun = this.page.getByRole('button', { name: 'Whole run', exact: true })
    await wholeRun.click()
    await this.clearFocus()
  }

  async showLayout(name: 'Read' | 'Solve' | 'Explore' | 'Cards'): Promise<void> {
    await this.page.getByRole('tablist', { name: 'Layout' }).getByRole('tab', { name }).click()
  }

  /** Chooses an item, such as "My note", in the menu of the lab's title. */
  async chooseInLabMenu(name: string): Promise<void> {
    await this.page.getByRole('navigation', { name: 'Current item' }).getByRole('button').click()
    await this.page.getByRole('menuitem', { name }).click()
  }

  /** Waits for the current run to finish. */
  async waitForRunEnd(): Promise<void> {
    await expect(this.ended).toHaveCount(1)
  }

  /** Starts a run with its shortcut and waits for it to finish. */
  async run(): Promise<void> {
    await this.page.keyboard.press('ControlOrMeta+Enter')
    await this.waitForRunEnd()
  }

  /** Returns the number of the selected event and the total. Both are 0 if there is no run. */
  async event(): Promise<{ at: number; of: number }> {
    const [text = ''] = await this.page.locator('.transport .readout').allInnerTexts()
    const [, at, of] = /event ([\d,]+) of ([\d,]+)/.exec(text) ?? []
    const number = (digits = '0') => Number(digits.replaceAll(',', ''))
    return { at: number(at), of: number(of) }
  }

  /** Locates a table's section in the Data pane. */
  table(name: string): Locator {
    return this.tables.locator('section.table-at', {
      has: this.page.getByText(name, { exact: true }),
    })
  }

  /** Returns the number of rows in a table. */
  async countRows(name: string): Promise<number> {
    const [rows = 'none'] = (await this.table(name).innerText()).match(/\d+(?= rows?)/) ?? []
    return Number(rows)
  }

  /** Selects a variant. */
  async variant(name: string): Promise<void> {
    await this.bar.getByRole('button', { name: /^Variant to run/ }).click()
    await this.page.locator(`[role=menuitemradio] [data-variant="${name}"]`).click()
  }

  async scenario(title: string): Promise<void> {
    await this.bar.getByRole('button', { name: /^Scenario:/ }).click()
    await this.page.getByRole('menuitemradio', { name: title }).click()
  }

  /** Zooms the timeline out to show the whole run. */
  async zoomToWholeRun(): Promise<void> {
    if ((await this.timeBar.getAttribute('data-whole')) === 'false') {
      await this.clearFocus()
      await this.page.keyboard.press('z')
    }
    await expect(this.timeBar).toHaveAttribute('data-whole', 'true')
  }

  /** Drags the timeline cursor to a fraction of the run. */
  async dragTo(fraction: number): Promise<void> {
    await this.zoomToWholeRun()
    const box = (await this.timeBar.boundingBox())!
    const y = box.y + box.height / 2
    // The lane names occupy the left edge of the timeline.
    const x = (at: number) => box.x + 112 + at * (box.width - 128)
    await this.page.mouse.move(x(0.9), y)
    await this.page.mouse.down()
    await this.page.mouse.move(x(fraction), y, { steps: 8 })
    await this.page.mouse.up()
    await this.waitForRender()
  }

  /** Steps through the visible changes until the condition is true. */
  async stepUntil(condition: () => Promise<boolean>): Promise<void> {
    for (let steps = 0; steps < 60; steps++) {
      if (await condition()) return
      await this.page.keyboard.press('Shift+ArrowRight')
      await this.waitForRender()
    }
    throw new Error('60 visible changes later it is still not so')
  }

  /** Waits two frames so that the effect of an input has been rendered. */
  async waitForRender(): Promise<void> {
    await this.page.evaluate(async () => {
      for (let frames = 0; frames < 2; frames++) await new Promise(requestAnimationFrame)
    })
  }

  /** Removes the focus from the editor and all controls. */
  async clearFocus(): Promise<void> {
    // A click closer to the corner would hit the fault button or focus a separator.
    await this.page
      .locator('.map')
      .first()
      .click({ position: { x: 44, y: 12 } })
  }

  /** Opens one of the main pages, also from inside a lab. */
  async showPage(name: string): Promise<void> {
    const tab = this.pages.getByRole('link', { name })
    const start = name === 'Study' ? '#/' : `#/${name.toLowerCase()}`
    // A tab first returns to the item that was left, and then to its page.
    await expect(async () => {
      await tab.click()
      await expect(tab).toHaveAttribute('aria-current', 'page', { timeout: 1_000 })
      expect(new URL(this.page.url()).hash || '#/').toBe(start)
    }).toPass()
  }

  /** Returns a lab's link in the list. Its address can name the place at which the lab resumes. */
  getLabLink(lab: string): Locator {
    return this.labs.locator(`a[href="#${lab}"], a[href^="#${lab}?"]`)
  }

  /** Clicks a lab in the list, which it opens if necessary. */
  async pick(lab: string): Promise<void> {
    await expect(this.labs.or(this.pages).first()).toBeVisible()
    if (!(await this.labs.isVisible())) await this.showPage('Labs')
    await this.getLabLink(lab).click()
  }

  /** Opens a lab from the home page or from the lab list. */
  async open(lab: string): Promise<void> {
    const where = this.page.getByRole('navigation', { name: 'Current item' })
    // The current page is unknown until the UI has rendered.
    await expect(this.labs.or(this.pages).or(this.note).or(this.bar).first()).toBeVisible()
    const before = (await where.allTextContents()).join()
    if (await where.isVisible()) await this.page.keyboard.press('ControlOrMeta+b')
    await this.pick(lab)
    await expect.poll(async () => (await where.allTextContents()).join()).not.toBe(before)
    await this.waitForLab()
  }

  /**
   * Waits for a lab's code, and until either the user controls the view or the lesson's first run
   * has finished. The next run inherits that run's settings. On the first start, the lab must be
   * evaluated first.
   */
  async waitForLab(): Promise<void> {
    const followButton = this.page.getByRole('button', { name: 'Follow lesson', exact: true })
    await expect(followButton.or(this.ended).first()).toBeAttached()
    // The lesson might have switched to another tab.
    const code = this.page.getByRole('tab', { name: /^Code\b/, selected: false })
    if (await code.isVisible()) await code.click()
    await expect(this.lines).not.toBeEmpty()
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

  /**
   * Clicks into the editor. The click misses if Monaco redraws at that moment, so it is repeated
   * until the editor has the focus.
   */
  async focusEditor(): Promise<void> {
    await expect(async () => {
      await this.code.locator('.code-view').click()
      await this.waitForRender()
      await expect(this.page.locator('.monaco-editor:focus-within')).not.toHaveCount(0, {
        timeout: 2_000,
      })
    }).toPass()
  }

  /** Replaces the contents of the open file. */
  async replaceCode(text: string): Promise<void> {
    await this.focusEditor()
    await this.page.keyboard.press('ControlOrMeta+a')
    await this.page.keyboard.insertText(text)
    await this.expectCode(text.trim().split('\n').at(-1)!)
    await expect(this.status).toContainText('Saved')
  }

  /** Replaces the file in the focused editor, which would indent typed text again. */
  async pasteFile(text: string): Promise<void> {
    await this.page.keyboard.press('ControlOrMeta+a')
    await this.page.evaluate((code) => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', code)
      document.activeElement?.dispatchEvent(new ClipboardEvent('paste', { clipboardData }))
    }, text)
  }

  /** Calls `openChooser` and selects the file in the file chooser that opens. */
  chooseFile(file: FileChoice, openChooser: () => Promise<void>): Promise<void> {
    return answerFileChooser(this.page, file, openChooser)
  }

  /** Searches for the query and opens the first result. */
  async choose(query: string): Promise<void> {
    await this.page.keyboard.press('ControlOrMeta+k')
    const search = this.page.getByRole('dialog')
    await search.getByRole('combobox').fill(query)
    const first = search.getByRole('option').first()
    for (const word of query.split(' '))
      await expect(first).toContainText(word, { ignoreCase: true })
    await this.page.keyboard.press('Enter')
    await expect(search).toHaveCount(0)
  }

  /** Moves the caret to the end of the line that contains the given code. */
  async caretAfter(line: string): Promise<void> {
    await this.choose(line)
    await expect(this.status).toContainText('to exit')
    // In a wrapped line, the first key only reaches the wrap.
    await this.page.keyboard.press('End')
    await this.page.keyboard.press('End')
  }
}
