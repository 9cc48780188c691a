import type { ComponentType, ReactNode } from 'react'
import { createStore, useStore } from '../../create-store.ts'
import { LoadingState } from './LoadingState.tsx'

/** A component whose code is loaded separately from the main bundle. */
export interface LazyComponent<Props> {
  /** Renders `fallback` until the code has loaded, and throws if loading fails. */
  (props: Props & { fallback?: ReactNode }): ReactNode
  /** Loads the code before the first render, and resolves when it has loaded or failed. */
  fetch(): Promise<void>
}

/**
 * Replaces React's `lazy`, whose fallback stays for 300 ms no matter how quickly the code loads.
 * That delay would occur twice: once for the simulation view and again for the editor inside it.
 */
export function createLazyComponent<Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  usualFallback: ReactNode = null,
): LazyComponent<Props> {
  const store = createStore<{ Come: ComponentType<Props> | null; error: unknown }>({
    Come: null,
    error: null,
  })
  let loading: Promise<void> | undefined
  const fetch = () => {
    loading ??= load().then(
      (Loaded) => store.set({ Come: Loaded }),
      (error: unknown) => store.set({ error }),
    )
    return loading
  }
  function LazyWrapper({
    fallback = usualFallback,
    ...props
  }: Props & { fallback?: ReactNode }): ReactNode {
    void fetch()
    const { Come: Loaded, error } = useStore(store, (state) => state)
    if (error !== null) throw error
    return Loaded === null ? fallback : <Loaded {...(props as Props)} />
  }
  return Object.assign(LazyWrapper, { fetch })
}

/** A component that fills the window says that it is loading, so that the window is never blank. */
export const createLazyPage = <Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): LazyComponent<Props> => createLazyComponent(load, <LoadingState />)
