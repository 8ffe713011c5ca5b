import { onDatabase } from "./database"

/**
 * A one-time link for creating the administrator's account, valid for 24 hours; null when there are accounts already.
 */
export const claimLink = (databaseUrl: string, base: string): Promise<string | null> =>
  onDatabase(databaseUrl, async () => {
    const { issueClaim } = await import("@/lib/core/accounts/store/claim")
    const made = await issueClaim()
    return made && `${base}/claim?token=${made.token}`
  })
