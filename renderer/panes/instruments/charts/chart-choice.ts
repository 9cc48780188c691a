import { createContext } from 'react'
import type { NotePanes } from '../../../../app/content/course/note-panes.ts'

/** The charts of a course note, and the variant of its run. */
export type ChartChoice = Pick<NotePanes, 'charts' | 'compare'> & { readonly variant: string }

/** Replaces the charts and the overlay that the scenario would open on. */
export const ChartChoiceContext = createContext<ChartChoice | null>(null)
