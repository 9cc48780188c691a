declare module 'virtual:sdk-reference' {
  /** The build derives these entries in `scripts/build/sdk-reference.ts`. */
  export const entries: readonly import('./reference-entry.ts').ReferenceEntry[]
}
