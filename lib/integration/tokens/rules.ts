import { createHash } from "node:crypto"

/** Every token begins so, which lets a scanner for leaked secrets find it. */
export const TOKEN_PREFIX = "hw_"

/** A token has 256 random bits, so a fast hash is enough. */
export const tokenHash = (token: string): string => createHash("sha256").update(token).digest("hex")

export const hasExpired = ({ expiresAt }: { expiresAt: Date | null }, now: Date): boolean =>
  expiresAt !== null && expiresAt <= now
