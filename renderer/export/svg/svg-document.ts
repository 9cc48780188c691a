/** What a picture is gathered on while panes are read: markup, definitions, letters used. */

/** A sheet; places are px from the top left of what is pictured. */
export class Sheet {
  readonly left: number
  readonly top: number
  readonly body: string[] = []
  readonly definitions: string[] = []
  /** Families by their first name, with `italic` behind it where they lean. */
  readonly letters = new Set<string>()
  #ids = 0

  /** `left` and `top` are where the window has what is pictured. */
  constructor(left: number, top: number) {
    this.left = left
    this.top = top
  }

  /** An id that nothing else on the sheet has. */
  id(): string {
    this.#ids++
    return `p${this.#ids}`
  }
}
