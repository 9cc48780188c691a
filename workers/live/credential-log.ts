/** Tells the credentials that a lab has issued in this run from those that come from outside. */
import { findCredentials } from '../../app/analysis/inputs/inspect-inputs.ts'

export class CredentialLog {
  /** The names under which inputs have carried an outside credential. */
  readonly outsideNames = new Set<string>()
  readonly #issued = new Set<string>()
  /** As `name=value`. A browser shares cookies among ports, so all services use one set. */
  readonly #cookies = new Set<string>()

  /** Notes the credentials in a text that the lab sends to a client. */
  addResponse(text: string): void {
    for (const { value } of findCredentials(text)) if (value !== '') this.#issued.add(value)
  }

  addCookie(setCookie: string): void {
    const pair = setCookie.split(';')[0]!.trim()
    this.#cookies.add(pair)
    this.addResponse(pair)
  }

  hasCookie(pair: string): boolean {
    return this.#cookies.has(pair)
  }

  /** Returns the names of the outside credentials in an input. */
  addInput(json: string): string[] {
    const isIssued = (part: string): boolean => this.#issued.has(part) || this.hasCookie(part)
    const names = findCredentials(json).flatMap(({ name, value }) =>
      value.split('; ').every(isIssued) ? [] : name,
    )
    for (const name of names) this.outsideNames.add(name)
    return names
  }
}
