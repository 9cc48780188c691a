import type { ComponentType, ReactNode } from 'react'
import { createStore, useStore } from '../create-store.ts'

/** A component whose code is not part of the window's first file. */
export interface Later<Props> {
  /** Draws `meanwhile` until the code is there; throws if that can't be had. */
  (props: Props & { meanwhile?: ReactNode }): ReactNode
  /** Asks for the code before anything is drawn. */
  fetch(): void
}

/**
 * In place of React's `lazy`, whose fallback stays for 300 ms however soon the code comes: once for
 * the stage and again for the editor in it.
 */
export function later<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): Later<Props> {
  const store = createStore<{ Come: ComponentType<Props> | null; error: unknown }>({
    Come: null,
    error: null,
  })
  let isAsked = false
  const fetch = () => {
    if (isAsked) return
    isAsked = true
    load().then(
      (Come) => store.set({ Come }),
      (error: unknown) => store.set({ error }),
    )
  }
  function Awaited({ meanwhile = null, ...props }: Props & { meanwhile?: ReactNode }): ReactNode {
    fetch()
    const { Come, error } = useStore(store, (state) => state)
    if (error !== null) throw error
    return Come === null ? meanwhile : <Come {...(props as Props)} />
  }
  return Object.assign(Awaited, { fetch })
}
