/** Databases as the engine sees them where no statement passes through it. */
import type { Databases } from '../engine/database-port.ts'

/** On threads statements go from an instance to its database, past the engine. */
export class Unasked implements Databases {
  onStatement(): boolean {
    return false
  }
  onFinished(): boolean {
    return false
  }
  onAnswer(): boolean {
    return false
  }
  onGone(): boolean {
    return false
  }
  disconnect(): void {}
  healthOf(): undefined {}
  breakOff(): void {}
  wipe(): void {}
  blockedBy(): string {
    return ''
  }
  standsBy(): boolean {
    return false
  }
  remarks(): [] {
    return []
  }
}
