/** Passes each value to all listeners, and keeps none. */
export interface Emitter<T> {
  readonly emit: (value: T) => void;
  /** @returns a function that unsubscribes */
  readonly subscribe: (listener: (value: T) => void) => () => void;
}

export function createEmitter<T>(): Emitter<T> {
  const listeners = new Set<(value: T) => void>();
  return {
    emit: (value) => {
      for (const listener of listeners) listener(value);
    },
    subscribe: (listener) => {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
  };
}
