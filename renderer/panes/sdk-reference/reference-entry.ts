/** A page of the SDK reference: an export of the SDK, or a section of a manual. */
export interface ReferenceEntry {
  /** Other entries link to this one as `#<id>`. */
  readonly id: string
  readonly kind: 'api' | 'guide'
  readonly title: string
  /** The section of the declarations or the title of the manual. */
  readonly group: string
  readonly markdown: string
}
