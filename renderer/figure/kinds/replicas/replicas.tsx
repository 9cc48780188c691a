import type { ReplicasData } from '../../../../app/sdk/orrery.d.ts'
import type { FigureKind } from '../../frame.ts'

export const replicas: FigureKind<ReplicasData> = { Drawing: () => null, describe: () => '' }
