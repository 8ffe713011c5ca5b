import { AsyncLocalStorage } from "node:async_hooks"

const inJob = new AsyncLocalStorage<true>()

/** Runs work that the server repeats by itself, and that nobody has asked for. */
export const asJob = <T>(work: () => Promise<T>): Promise<T> => inJob.run(true, work)

export const isInJob = (): boolean => inJob.getStore() === true
