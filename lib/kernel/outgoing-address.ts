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
/** Alibaba Cloud, Volcano Engine, Oracle Cloud and Azure. The others use link-local addresses. */
const METADATA_IPV4 = ["100.100.100.200", "100.96.0.96", "192.0.0.192", "168.63.129.16"]

/** Also refuses "this network", multicast and broadcast, where nobody listens. */
function isRefusedIpv4(bytes: readonly number[]): boolean {
  const [first = 0, second] = bytes
  return first === 0 || first >= 224 || (first === 169 && second === 254) || METADATA_IPV4.includes(bytes.join("."))
}

/** The eight groups of an IPv6 address as a URL writes it. */
function groupsOf(address: string): number[] {
  const [head = [], tail = []] = address.split("::").map((part) => part.split(":").filter(Boolean))
  const zeros = Array.from({ length: 8 - head.length - tail.length }, () => "0")
  return [...head, ...zeros, ...tail].map((group) => Number.parseInt(group, 16))
}

function isRefusedIpv6(address: string): boolean {
  if (address === "::1") return false
  const groups = groupsOf(address)
  const [first = 0, second = 0] = groups
  const ipv4At = (at: number): number[] => groups.slice(at, at + 2).flatMap((group) => [group >> 8, group & 255])
  // Mapped, compatible, translated and NAT64 addresses end in an IPv4 address; 6to4 has one after its prefix.
  if (groups.slice(0, 4).every((group) => group === 0) || (first === 0x64 && second === 0xff9b))
    return isRefusedIpv4(ipv4At(6))
  if (first === 0x2002) return isRefusedIpv4(ipv4At(1))
  const isMetadata = (first === 0xfd00 && second === 0xec2) || (first === 0xfd20 && second === 0xce)
  return isMetadata || (first & 0xffc0) === 0xfe80 || first >= 0xff00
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
  if (name.startsWith("[")) return isRefusedIpv6(name.slice(1, -1))
  return /^[\d.]+$/.test(name) ? isRefusedIpv4(name.split(".").map(Number)) : METADATA_NAMES.includes(name)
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
