import { createNanoEvents } from 'nanoevents'
import { useSyncExternalStore } from 'react'

/** Observable state that several panes share. Each change replaces the state object. */
export interface Store<State extends object> {
  get(): State
  /** Merges keys into the state. Listeners are notified only if a value changed. */
  set(change: Partial<State> | ((state: State) => Partial<State>)): void
  /** Calls `listener` after each change until the returned function is called. */
  subscribe(listener: () => void): () => void
}

export function createStore<State extends object>(initial: State): Store<State> {
  let state = initial
  const events = createNanoEvents<{ change: () => void }>()
  return {
    get: () => state,
    set: (change) => {
      const next = typeof change === 'function' ? change(state) : change
      const keys = Object.keys(next) as (keyof State)[]
      if (keys.every((key) => Object.is(state[key], next[key]))) return
      state = { ...state, ...next }
      events.emit('change')
    },
    subscribe: (listener) => events.on('change', listener),
  }
}

/**
 * Subscribes a component to part of a store. `select` must return a primitive or an object that is
 * already in the state, because a new object on every call would cause an endless render loop.
 */
export function useStore<State extends object, Part>(
  store: Store<State>,
  select: (state: State) => Part,
): Part {
  return useSyncExternalStore(store.subscribe, () => select(store.get()))
}
