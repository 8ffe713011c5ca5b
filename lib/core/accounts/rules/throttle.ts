import ipaddr from "ipaddr.js"

/** So long counts last, and so long an attempt waits after too many. */
export const WINDOW_MINUTES = 15

/**
 * Wrong passwords until the next attempt has to wait. `place`: for one account from one address or known device. `account`: for one
 * account from all unknown devices. `address`: for all accounts from one address, without known devices. So strangers keep
 * nobody from signing in where they have signed in before.
 */
export const LIMITS = { place: 5, account: 50, address: 100 } as const
export type Level = keyof typeof LIMITS

/** What an attempt is counted under; "" stands for any. */
export type Counter = { readonly level: Level; readonly account: string; readonly place: string }

/** The counters of an attempt, in order: one that is over its limit keeps the attempt from the others. */
export const countersOf = (account: string, network: string, device: string | null): Counter[] =>
  device === null
    ? [
        { level: "place", account, place: network },
        { level: "address", account: "", place: network },
        { level: "account", account, place: "" },
      ]
    : [{ level: "place", account, place: `device ${device}` }]

/** The limit of a stored counter. */
export const limitOf = ({ account, place }: { account: string; place: string }): number =>
  LIMITS[account === "" ? "address" : place === "" ? "account" : "place"]

export const waitsUntil = (now: Date): Date => new Date(now.getTime() + WINDOW_MINUTES * 60_000)

/** Who shares an address: an IPv4 address itself, or the /64 of an IPv6 address, which belongs to one customer. */
export function networkOf(address: string | null): string {
  if (address === null || !ipaddr.IPv6.isValid(address)) return address ?? "unknown"
  const network = ipaddr.IPv6.parse(address).parts.slice(0, 4)
  return `${network.map((group) => group.toString(16)).join(":")}::/64`
}

/** Failures of one kind are recorded one by one up to so many in a window, then only at 10, 100, 1000 …, with their number. */
export const isRecorded = (failures: number, upTo: number): boolean =>
  failures <= upTo || /^10+$/.test(String(failures))
