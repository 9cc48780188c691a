import type { Databases } from '../engine/database-port.ts'

/**
 * A no-op implementation for the threads host, where statements bypass the engine and go directly
 * to the database thread.
 */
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
