import type { ClocksData } from '../../../../app/sdk/orrery.d.ts'
import type { FigureKind } from '../../frame.ts'

export const clocks: FigureKind<ClocksData> = { Drawing: () => null, describe: () => '' }
