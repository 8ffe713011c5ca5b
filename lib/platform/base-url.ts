/** The address at which the office, its doors and its screens open the product, without a trailing slash. Checked at boot (env.ts). */
export function baseUrl(): string {
  const given = process.env.HUIWU_URL || process.env.NEXTAUTH_URL || `http://localhost:${process.env.PORT ?? "3000"}`
  return given.replace(/\/+$/, "")
}

/** The same if the operator has set it, and null for the default. */
export const configuredUrl = (): string | null => (process.env.HUIWU_URL ? baseUrl() : null)

/** Whether browsers may send our cookies over https only: when the public address uses it. */
export const secureCookies = (): boolean => baseUrl().startsWith("https://")
