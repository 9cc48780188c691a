/** The main process adds at most 500 ms, so a keystroke is on disk within a second. */
const saveDelayMs = 300

/** Delays a save to combine keystrokes. Further typing does not postpone it. */
export class SaveTimer {
  readonly #save: () => void
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(save: () => void) {
    this.#save = save
  }

  start(): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined
      this.#save()
    }, saveDelayMs)
  }

  cancel(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
  }
}
