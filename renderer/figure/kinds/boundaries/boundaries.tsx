import type { BoundariesData } from '../../../../app/sdk/orrery.d.ts'
import type { FigureKind } from '../../frame.ts'

export const boundaries: FigureKind<BoundariesData> = { Drawing: () => null, describe: () => '' }
