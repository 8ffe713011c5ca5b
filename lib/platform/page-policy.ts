import { createHash, randomBytes } from "node:crypto"
import { baseUrl } from "./base-url"

/** How the policy names a fixed script that stands in a page. */
export const scriptHash = (text: string): string => `'sha256-${createHash("sha256").update(text).digest("base64")}'`

/**
 * The Content-Security-Policy of one answer: scripts are files of our own, those the framework writes into this very page
 * (by the nonce), and `fixed` ones. Styles may stand in the page: drawings and positions are made of them.
 */
export function pagePolicy(fixed: readonly string[]): string {
  const developing = process.env.NODE_ENV === "development"
  const scripts = ["'self'", `'nonce-${randomBytes(16).toString("base64")}'`, ...fixed]
  return [
    "default-src 'self'",
    // React's own development tools evaluate text.
    `script-src ${[...scripts, ...(developing ? ["'unsafe-eval'"] : [])].join(" ")}`,
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data: blob:",
    "font-src 'self' data:",
    `connect-src 'self'${developing ? " ws: wss:" : ""}`,
    "worker-src 'self' blob:",
    "object-src 'none'",
    "base-uri 'self'",
    "form-action 'self'",
    "frame-ancestors 'none'",
  ].join("; ")
}

/** The headers of a page: its policy, and a year of https only once the public address says so. */
export const policyHeaders = (policy: string): Record<string, string> => ({
  "Content-Security-Policy": policy,
  ...(baseUrl().startsWith("https://") ? { "Strict-Transport-Security": "max-age=31536000" } : {}),
})
