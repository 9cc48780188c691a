/** Maps the names in a lab to names on the broker, which all start with the ID of the run. */
export class BrokerNames {
  readonly #prefix: string

  constructor(runId: string) {
    this.#prefix = `${runId}.`
  }

  /** The direct exchange that routes a topic's name to the queues of its groups. */
  get topics(): string {
    return `${this.#prefix}topics`
  }

  /** A name that the broker has generated needs no prefix. */
  queue(name: string): string {
    return name.startsWith('amq.gen-') ? name : `${this.#prefix}queue.${name}`
  }

  exchange(name: string): string {
    return `${this.#prefix}exchange.${name}`
  }

  /** Restores the lab's names in a message from the broker. */
  removePrefixes(text: string): string {
    return text.replaceAll(this.queue(''), '').replaceAll(this.exchange(''), '')
  }
}
