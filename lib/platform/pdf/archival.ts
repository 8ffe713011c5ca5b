import { AsyncLocalStorage } from "node:async_hooks"

const wanted = new AsyncLocalStorage<true>()

/**
 * Whatever Typst renders during `work` is PDF/A-2b (ISO 19005-2), so that every print can serve the archive as it is. This does not
 * reach into another process: call it in work that runs beside the server.
 */
export const asPdfA = <T>(work: () => T): T => wanted.run(true, work)

export const isPdfAWanted = (): boolean => wanted.getStore() === true

/** Whether a PDF says that it is PDF/A. The standard keeps that statement readable without unpacking. */
export const declaresPdfA = (bytes: Buffer): boolean => bytes.includes("pdfaid:part")
