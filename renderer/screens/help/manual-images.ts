/** Bundles the images in `docs/images`, and finds them in the pages of the manual. */
import type { ManualPage } from './manual-pages.ts'

/** The URL of each bundled image, by its path relative to this file. */
const bundledImages = import.meta.glob<string>('../../../docs/images/**/*.{jpg,png,svg,webp}', {
  query: '?url',
  import: 'default',
  eager: true,
})

/** Some text of a page, and the image that follows it. */
export interface ManualPart {
  readonly markdown: string
  /** `file` is a path in the repository. `url` is undefined unless the image is bundled. */
  readonly image?: { readonly file: string; readonly url: string | undefined; readonly alt: string }
}

const codeOrImage = /^(`{3,})[\s\S]*?^\1|^!\[(.*)\]\(([^)\s]+)\)$/gm

/** Splits a page at each image that is alone on its line. */
export function splitPageAtImages(
  { id, markdown }: Pick<ManualPage, 'id' | 'markdown'>,
  images: Readonly<Record<string, string>> = bundledImages,
): ManualPart[] {
  const parts: ManualPart[] = []
  let start = 0
  for (const { 0: match, 2: alt = '', 3: target, index } of markdown.matchAll(codeOrImage)) {
    if (target === undefined) continue
    const file = new URL(target, `file:///${id}.md`).pathname.slice(1)
    const image = { file, url: images[`../../../${file}`], alt }
    parts.push({ markdown: markdown.slice(start, index), image })
    start = index + match.length
  }
  return [...parts, { markdown: markdown.slice(start) }]
}
