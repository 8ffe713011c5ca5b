/** The office's answer that phones cannot reach the server. */
export const NO_LINKS = "none"

export const isLoopback = (host: string): boolean => /^(?:localhost|127\.[\d.]+|\[?::1\]?)$/i.test(host)

/** The origin that `text` names. Null if it says more than an origin, or names one that no other device can reach. */
export function parseLinkAddress(text: string): string | null {
  // Older browsers have no URL.canParse.
  try {
    const { protocol, hostname, origin, href } = new URL(text.normalize("NFKC"))
    const isLocal = isLoopback(hostname) || hostname === "0.0.0.0"
    return /^https?:$/.test(protocol) && href === `${origin}/` && !isLocal ? origin : null
  } catch {
    return null
  }
}
