import { unstable_isUnrecognizedActionError } from "next/navigation"

/** True for what goes wrong because the server was upgraded under an open page: its actions and its scripts are gone. */
export const isFromUpgrade = (error: unknown): boolean =>
  unstable_isUnrecognizedActionError(error) || (error instanceof Error && error.name === "ChunkLoadError")
