import type { SplitData } from '../../../../app/sdk/orrery.d.ts'
import type { FigureKind } from '../../frame.ts'

export const split: FigureKind<SplitData> = { Drawing: () => null, describe: () => '' }
