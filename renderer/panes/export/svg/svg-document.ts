/**
 * Collects the markup, definitions, and fonts of an image. Coordinates are pixels from the top left
 * of the captured element.
 */
export class SvgDocument {
  readonly left: number
  readonly top: number
  readonly body: string[] = []
  readonly definitions: string[] = []
  /** The primary names of the font families in use, with ` italic` appended for italic faces. */
  readonly fontFamilies = new Set<string>()
  #lastId = 0

  /** `left` and `top` are the viewport position of the captured element. */
  constructor(left: number, top: number) {
    this.left = left
    this.top = top
  }

  /** Returns an ID that is unique in this document. */
  nextId(): string {
    this.#lastId++
    return `p${this.#lastId}`
  }
}
