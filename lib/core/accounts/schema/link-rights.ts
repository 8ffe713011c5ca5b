/** What a secret URL can open. docs/design/access.md describes each. */
export const LINK_TOPICS = [
  "entry",
  "home",
  "calendar",
  "reply",
  "channels",
  "ownData",
  "checkIn",
  "papers",
  "tasks",
  "desk",
  "duty",
  "bus",
  "bulletins",
  "cars",
  "driving",
  "allowance",
  "rounds",
  "followUp",
  "record",
  "suggestions",
  "suggestionReplies",
  "handling",
  "unit",
  "places",
  "programme",
  "door",
  "lobby",
  "nameCards",
  "busyTimes",
  "timeRequest",
  "registration",
  "confirmation",
  "deliveryReports",
  "password",
] as const
export type LinkTopic = (typeof LINK_TOPICS)[number]

/** "write" includes "read". */
export const LINK_MODES = ["read", "write"] as const
export type LinkMode = (typeof LINK_MODES)[number]

type Rights = Readonly<Partial<Record<LinkTopic, LinkMode>>>

type KindOfLink = {
  /** What stands before the secret in the URL. */
  readonly address: string
  /** Whether the holder can be asked for the digits of their phone number before a write. */
  readonly canProveIdentity?: true
  readonly may: Rights
}

const ON_EVENT_LIST: Rights = {
  entry: "write",
  home: "write",
  calendar: "read",
  reply: "write",
  channels: "write",
  ownData: "write",
  checkIn: "write",
  papers: "write",
  tasks: "write",
  unit: "write",
  places: "write",
}

const OF_PERSON: Rights = {
  cars: "write",
  followUp: "write",
  record: "write",
  suggestions: "write",
  suggestionReplies: "write",
}

const STANDING: Rights = { entry: "write", home: "read", calendar: "read", allowance: "read", unit: "write" }

/**
 * The most that each kind of secret URL may read and do. The stores then decide which rows are the holder's own: only a driver's
 * standing link finds trips under `driving`.
 */
export const LINK_RIGHTS = {
  personal: {
    address: "/p/",
    canProveIdentity: true,
    may: { ...ON_EVENT_LIST, ...OF_PERSON, desk: "write", duty: "write", bus: "write", bulletins: "write" },
  },
  /** Somebody who has tasks or shifts, and does not attend. */
  helper: { address: "/p/", canProveIdentity: true, may: { entry: "write", tasks: "write", desk: "write" } },
  /** A unit's place that has no name yet. */
  placeholder: { address: "/p/", canProveIdentity: true, may: ON_EVENT_LIST },
  /** What a placeholder's link becomes when its unit has given the last name. */
  unitPlaces: { address: "/p/", may: { places: "write" } },
  /** The same, for a link that was handed out as a receipt that can only be read. */
  unitReceipt: { address: "/p/", may: { places: "read" } },
  standing: {
    address: "/s/",
    canProveIdentity: true,
    may: { ...STANDING, ...OF_PERSON, driving: "write", rounds: "write" },
  },
  unit: { address: "/s/", canProveIdentity: true, may: { ...STANDING, followUp: "write", handling: "write" } },
  calendar: { address: "/feeds/", may: { calendar: "read" } },
  accountCalendar: { address: "/feeds/", may: { calendar: "read" } },
  programme: { address: "/feeds/", may: { programme: "read", calendar: "read" } },
  neighbour: { address: "/feeds/", may: { busyTimes: "read" } },
  door: { address: "/door/", may: { door: "write" } },
  lobbyScreen: { address: "/screen/", may: { lobby: "read" } },
  nameCards: { address: "/screen/", may: { nameCards: "read" } },
  timeRequest: { address: "/n/", may: { timeRequest: "write" } },
  registration: { address: "/r/", may: { registration: "write" } },
  /** The link of the mail that confirms a registration. It stands below the registration's address. */
  confirmation: { address: "/r/", may: { confirmation: "write" } },
  deliveryReports: { address: "/api/channels/", may: { deliveryReports: "write" } },
  password: { address: "/set-password?token=", may: { password: "write" } },
} as const satisfies Record<string, KindOfLink>

export type LinkKind = keyof typeof LINK_RIGHTS

const rowOf = (kind: string | undefined): KindOfLink | undefined =>
  kind !== undefined && Object.hasOwn(LINK_RIGHTS, kind) ? LINK_RIGHTS[kind as LinkKind] : undefined

/** An unknown kind may do nothing. */
export function linkMay(kind: string | undefined, topic: LinkTopic, mode: LinkMode = "read"): boolean {
  const granted = rowOf(kind)?.may[topic]
  return granted === "write" || (granted === "read" && mode === "read")
}

export const canProveIdentity = (kind: LinkKind): boolean => rowOf(kind)?.canProveIdentity ?? false

/** The kind of link for each `FeedLink.kind`. */
const FEED_LINK_KINDS = new Map<string, LinkKind>([
  ["ROOM", "calendar"],
  ["PERSON", "calendar"],
  ["EVENT", "calendar"],
  ["ACCOUNT", "accountCalendar"],
  ["PROGRAMME", "programme"],
  ["DOOR", "door"],
  ["UNIT_PLACES", "unitPlaces"],
  ["UNIT_RECEIPT", "unitReceipt"],
])

export const kindOfFeedLink = (stored: string): LinkKind | undefined => FEED_LINK_KINDS.get(stored)
