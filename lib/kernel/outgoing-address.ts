import ipaddr from "ipaddr.js"
import { accept, type Outcome, refuse } from "./outcome"

// Which addresses the server may call for a user. The office's own network and this machine are allowed, because that is where
// an OA system stands. Link-local addresses and the metadata services of clouds are not: they hand out the server's credentials.

export const LONGEST_ADDRESS = 2000

const METADATA_NAMES = [
  "metadata",
  "metadata.goog",
  "metadata.google.internal",
  "metadata.tencentyun.com",
  "instance-data",
  "instance-data.ec2.internal",
]
const ranges = (...written: string[]): [ipaddr.IPv4 | ipaddr.IPv6, number][] =>
  written.map((range) => ipaddr.parseCIDR(range))

const RANGES = {
  refused: ranges(
    // Link-local, where most clouds have their metadata.
    ...["169.254.0.0/16", "fe80::/10"],
    // Alibaba Cloud, Volcano Engine, Oracle Cloud, Azure, AWS and Google Cloud.
    ...["100.100.100.200/32", "100.96.0.96/32", "192.0.0.192/32", "168.63.129.16/32", "fd00:ec2::/32", "fd20:ce::/32"],
    // "This network", multicast and broadcast, where nobody listens.
    ...["0.0.0.0/8", "224.0.0.0/3", "ff00::/8"],
  ),
  loopback: ranges("::1/128"),
  // Mapped, compatible, translated and NAT64 addresses.
  endsInIpv4: ranges("::/64", "64:ff9b::/32"),
  sixToFour: ranges("2002::/16"),
}

function isRefusedAddress(address: ipaddr.IPv4 | ipaddr.IPv6): boolean {
  const range = ipaddr.subnetMatch(address, RANGES, "other")
  const ipv4At = (at: number): boolean =>
    isRefusedAddress(ipaddr.fromByteArray(address.toByteArray().slice(at, at + 4)))
  return range === "endsInIpv4" ? ipv4At(12) : range === "sixToFour" ? ipv4At(2) : range === "refused"
}

const parsed = (text: string): URL | null => {
  try {
    return new URL(text)
  } catch {
    return null
  }
}

/** Whether a name, or an address in any spelling, must not be called. What cannot be read is refused. */
function isRefusedHost(host: string): boolean {
  const bare = host.replace(/^\[|\]$/g, "")
  // A URL has one spelling for each address: decimal, octal, hexadecimal and full-width digits all become four numbers.
  const name = parsed(`http://${bare.includes(":") ? `[${bare}]` : bare}`)?.hostname.replace(/\.$/, "")
  if (!name) return true
  const address = name.replace(/^\[|\]$/g, "")
  return ipaddr.isValid(address) ? isRefusedAddress(ipaddr.parse(address)) : METADATA_NAMES.includes(name)
}

/** Whether a name that resolves to these addresses must not be called. One refused address is enough. */
export const resolvesToRefused = (addresses: readonly { readonly address: string }[]): boolean =>
  addresses.some(({ address }) => isRefusedHost(address))

type AddressRefusal = {
  readonly code: "address_unreadable" | "address_with_password" | "address_refused"
  readonly input: "url"
}

/** Reads the address of another server, and returns it in its one spelling. */
export function outgoingAddress(text: string): Outcome<string, AddressRefusal> {
  const url = parsed(text.trim())
  if (!url || !["http:", "https:"].includes(url.protocol) || url.href.length > LONGEST_ADDRESS)
    return refuse({ code: "address_unreadable", input: "url" })
  if (isRefusedHost(url.hostname)) return refuse({ code: "address_refused", input: "url" })
  if (url.username !== "" || url.password !== "") return refuse({ code: "address_with_password", input: "url" })
  url.hash = ""
  return accept(url.href)
}

/** Why a call brought no answer. */
const CALL_FAULTS = ["refused", "unreachable", "certificate", "slow", "huge"] as const
export type CallFault = (typeof CALL_FAULTS)[number]
