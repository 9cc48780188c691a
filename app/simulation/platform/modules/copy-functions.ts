type Task = (...args: never[]) => unknown

/** Copies stateless functions for one instance, so that no other sees a property that it sets. */
export function copyFunctions<Functions extends Record<string, Task>>(
  functions: Functions,
): Functions {
  const entries = Object.entries(functions).map(([name, task]) => [name, task.bind(undefined)])
  return Object.fromEntries(entries)
}
