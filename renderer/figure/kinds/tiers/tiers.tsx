import type { TiersData } from '../../../../app/sdk/orrery.d.ts'
import type { FigureKind } from '../../frame.ts'

export const tiers: FigureKind<TiersData> = { Drawing: () => null, describe: () => '' }
