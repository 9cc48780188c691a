/** Gives every property test a fixed seed, so that one commit always has the same result. */
import * as fc from 'fast-check'

fc.configureGlobal({ seed: 1 })
