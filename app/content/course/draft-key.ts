import { hashText } from '../../analysis/formats/text-hash.ts'

export const draftKinds = ['written', 'applied'] as const

/** Identifies a draft of the experiment in the section that has this address. */
export const getDraftKey = (address: string, kind: (typeof draftKinds)[number]): string =>
  hashText(`${address}/${kind}`)
