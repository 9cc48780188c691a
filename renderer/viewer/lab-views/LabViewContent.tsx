import type { LabView } from '../../../app/protocol/lab-views.ts'
import { FigurePane } from '../../figure/FigurePane.tsx'

export const LabViewContent = (_props: { title: string; view: LabView | null }) => <FigurePane />
