/**
 * A Postgres for simulations: made from the image, prepared, put back to a snapshot, replaced when
 * it dies.
 */

import { Wire } from '../../../app/postgres/wire/message-writer.ts'
import { Answer } from '../../../app/postgres/wire/response-parser.ts'
import { Surroundings } from './deterministic-env.ts'
import { unpackExtension } from './extensions.ts'
import { copyOnWrite } from './file-tracking.ts'
import { thaw } from './image-format.ts'
import { bareInstance, type Instance } from './pglite-module.ts'
import { PglitePort } from './port.ts'
import { type State, States } from './snapshots.ts'

/** Memory never shrinks: above this a fresh instance is cheaper to keep than the old one. */
const maxMemoryBytes = 256 << 20
const seedSteps = 2 ** 31

/** What happened between start and snapshot, so that a fresh instance can be brought there. */
export type Step =
  | { readonly timeUs: number; readonly bytes: Uint8Array }
  | { readonly seed: number }
  | { readonly extension: string }

/** A state of the whole, with what of it lies outside Postgres. */
interface Moment {
  readonly state: State
  readonly random: Uint32Array
  readonly timeUs: number
  /** Loaded by then: those loaded since cannot be taken back. */
  readonly libraries: number
}

/** Makes a database out of an image, which `buildImage` has made. */
export async function bootPostgres(image: Uint8Array): Promise<Database> {
  const outside = new Surroundings()
  return new Database(image, await bareInstance(outside), outside)
}

/** Databases share what they have in common with the image, memory and files. */
function thawed(image: Uint8Array, bare: Instance, outside: Surroundings): States {
  const states = new States(bare.module, bare.breakAt, thaw(image, bare, outside))
  // Last, so that it comes first: states must not take the image's bytes for changed.
  copyOnWrite(bare.module, image.buffer)
  return states
}

/** One database. Everything but the start and {@link rebuild} happens at once. */
export class Database {
  readonly port: PglitePort
  readonly #image: Uint8Array
  readonly #outside: Surroundings
  #instance: Instance | null
  #states: States
  /** As it is in the image, to begin with another lab. */
  #fresh: Moment
  /** Where runs begin. */
  #snapshot: Moment | null = null
  /** What chance follows in this run. */
  #chance = 0
  #steps: Step[] = []

  constructor(image: Uint8Array, bare: Instance, outside: Surroundings) {
    this.#image = image
    this.#outside = outside
    this.#instance = bare
    this.#states = thawed(image, bare, outside)
    this.port = new PglitePort(bare.module, outside)
    this.port.rewind = (timeUs) => this.#rewind(timeUs)
    this.#fresh = this.#take(this.#states.first)
    this.#record()
  }

  /** Writes down what leads to the snapshot. */
  #record(): void {
    const steps: Step[] = []
    this.#steps = steps
    this.port.watch = (timeUs, bytes) => steps.push({ timeUs, bytes: bytes.slice() })
  }

  /** What runs at present; null once closed. For comparing memories, not for use. */
  get instance(): Instance | null {
    return this.#instance
  }

  /** States of what runs at present, for whoever keeps more than the snapshot. */
  get states(): States {
    return this.#states
  }

  /** What led from the image to the snapshot, for another instance to repeat. */
  get steps(): readonly Step[] {
    return this.#steps
  }

  /** Why the backend ended; null while it lives. */
  get fatal(): string | null {
    return this.port.ended
  }

  /** Makes a bundle of extensions ready to be created: before the snapshot. */
  addExtension(bundle: string): void {
    this.#steps.push({ extension: bundle })
    this.#unwatched(() => this.#addExtension(bundle))
  }

  /** Takes the snapshot {@link restore} goes back to: once, between statements. */
  snapshot(): void {
    if (this.#snapshot !== null) throw new Error('a database has one snapshot')
    this.port.watch = null
    this.#snapshot = this.#takeSeeded()
  }

  /**
   * Puts the database back to its snapshot, byte for byte. False if that cannot be done, since a
   * library was loaded or memory grew too much: then {@link rebuild}.
   */
  restore(): boolean {
    if (this.#snapshot === null) throw new Error('there is no snapshot to restore')
    return this.#goTo(this.#snapshot)
  }

  /** The same in the middle of a run. Whoever writes down what it is sent sees an empty message. */
  #rewind(timeUs: number): boolean {
    const chance = this.#chance
    if (this.#snapshot === null || !this.restore()) return false
    this.port.watch?.(timeUs, new Uint8Array(0), true)
    this.reseed(chance + timeUs)
    this.#chance = chance
    return true
  }

  /**
   * Puts it back to where its start had left it, as a new database: quicker than another start.
   * False if that cannot be done, as with {@link restore}.
   */
  renew(): boolean {
    if (!this.#goTo(this.#fresh)) return false
    this.#snapshot = null
    this.#record()
    return true
  }

  /**
   * Brings a fresh instance to the snapshot by repeating what led there. The port stays the same.
   */
  async rebuild(): Promise<void> {
    if (this.#snapshot === null) throw new Error('there is no snapshot to rebuild')
    this.#outside.restart()
    const bare = await bareInstance(this.#outside)
    this.#instance = bare
    this.#states = thawed(this.#image, bare, this.#outside)
    this.port.attach(bare.module)
    this.#fresh = this.#take(this.#states.first)
    this.#repeat(this.#steps)
    this.#snapshot = this.#takeSeeded()
  }

  /**
   * Brings a fresh instance to where another stood at its snapshot, and takes none: whoever asks
   * keeps states of its own.
   */
  follow(steps: readonly Step[]): void {
    this.port.watch = null
    this.#repeat(steps)
    this.#seed(0)
  }

  #repeat(steps: readonly Step[]): void {
    for (const step of steps) {
      if ('seed' in step) this.#seed(step.seed)
      else if ('extension' in step) this.#addExtension(step.extension)
      else this.port.repeat(step.timeUs, step.bytes)
    }
  }

  /** Has `random()`, `gen_random_uuid()` and their like follow this seed. */
  reseed(seed: number): void {
    if (this.#snapshot === null) this.#steps.push({ seed })
    this.#chance = seed
    this.#unwatched(() => this.#seed(seed))
  }

  /** For what is a step of its own, or none. */
  #unwatched(act: () => void): void {
    const { watch } = this.port
    this.port.watch = null
    act()
    this.port.watch = watch
  }

  /** Gives the memory back; nothing may be asked of the database afterwards. */
  close(): void {
    this.port.ended = 'closed'
    this.port.detach()
    this.#instance = null
    this.#snapshot = null
  }

  #take(state = this.#states.take()): Moment {
    const { timeUs, libraries } = this.#outside
    const random = this.#outside.takeRandom()
    return { state, random, timeUs, libraries: libraries.length }
  }

  #goTo({ state, random, timeUs, libraries }: Moment): boolean {
    if (this.#outside.libraries.length !== libraries) return false
    if (this.#instance!.module.HEAPU8.length > maxMemoryBytes) return false
    this.#states.restore(state)
    this.#outside.putRandom(random)
    this.#outside.setClock(timeUs)
    this.port.ended = null
    return true
  }

  /** Seeds in advance, so that the snapshot holds what each run's reseed looks up. */
  #takeSeeded(): Moment {
    this.#seed(0)
    return this.#take()
  }

  #seed(seed: number): void {
    this.#outside.seed(seed)
    // `random()` draws from a generator of its own, which is part of the snapshot.
    const share = (seed % seedSteps) / seedSteps
    this.#command(`select setseed(${share})`)
  }

  #addExtension(bundle: string): void {
    const libraries = unpackExtension(this.#instance!.module, bundle)
    for (const name of libraries) this.#command(`load '${name}'`)
  }

  #command(sql: string): void {
    const wire = new Wire(this.port)
    const answer = new Answer(this.port, Date)
    wire.query(sql)
    answer.read(wire.send(), { columns: [], cells: [], types: [] })
    if (answer.error !== null) throw new Error(`Postgres refused "${sql}": ${answer.error.message}`)
  }
}
