/** This module contains a TypeScript parser, so it loads only for the user's own designs. */
import { compileModel } from '../../../../app/design/model/compile-model.ts'
import type { SystemModel } from '../../../../app/design/vocabulary/model-types.ts'
import { getKit } from '../../../../app/design/whiteboard/kit-library.ts'
import type { Kit } from '../../../../app/design/whiteboard/kit-types.ts'

const kits = new WeakMap<SystemModel, Kit>()

export function compileKit(model: SystemModel): Kit {
  const kit = kits.get(model) ?? getKit(compileModel({}, model))
  kits.set(model, kit)
  return kit
}
