/** How to join a meeting online. All four have one audience: its invitees and its organisers. */
export const JOIN_FIELDS = ["joinUrl", "joinNumber", "joinPasscode", "joinDialIn"] as const
export type JoinField = (typeof JOIN_FIELDS)[number]
/** "" for one that the meeting lacks. */
export type JoinDetails = Record<JoinField, string>
export type SomeJoinDetails = Readonly<Partial<JoinDetails>>

export const JOIN_LIMITS = {
  joinUrl: 2000,
  joinNumber: 40,
  joinPasscode: 100,
  joinDialIn: 300,
} as const satisfies Record<JoinField, number>

export const digitsOf = (text: string): string => text.replace(/\D/g, "")

export const pickJoinDetails = (source: SomeJoinDetails | null | undefined): JoinDetails => ({
  joinUrl: source?.joinUrl ?? "",
  joinNumber: source?.joinNumber ?? "",
  joinPasscode: source?.joinPasscode ?? "",
  joinDialIn: source?.joinDialIn ?? "",
})

/** Only the details that are not empty, as published plans store them. */
export function filledJoinDetails(source: SomeJoinDetails): Partial<JoinDetails> {
  const filled: Partial<JoinDetails> = {}
  for (const field of JOIN_FIELDS) if (source[field]) filled[field] = source[field]
  return filled
}

export const hasJoinDetails = (source: SomeJoinDetails): boolean => JOIN_FIELDS.some((field) => source[field])

/** A meeting number is enough to join by, as with 腾讯会议. */
export const canJoinOnline = (source: SomeJoinDetails | null | undefined): boolean =>
  Boolean(source?.joinUrl || source?.joinNumber)

export const hasSameJoinDetails = (a: SomeJoinDetails | undefined, b: SomeJoinDetails | undefined): boolean =>
  JOIN_FIELDS.every((field) => (a?.[field] ?? "") === (b?.[field] ?? ""))

export function withoutJoinDetails<T extends SomeJoinDetails>(source: T): Omit<T, JoinField> {
  const { joinUrl: _url, joinNumber: _number, joinPasscode: _passcode, joinDialIn: _dialIn, ...rest } = source
  return rest
}

/** A link may have the passcode in a form that only the service can write. Without that, the service asks for it. */
export const withoutLinkPasscode = (joinUrl: string): string =>
  joinUrl.replace(/([?&])(?:pwd|p)=[^&#]*&?/, "$1").replace(/[?&](?=#|$)/, "")

/** The passcode that a phone dials after the meeting number. */
const DIALLED_PASSCODE = /(,,\d+#)([,*]*)\d+#/

/** A passcode of digits where a typed line gives it, perhaps in groups. Beside further digits it is part of another number. */
const writtenPasscode = (passcode: string): RegExp => new RegExp(`(?<!\\d ?)${[...passcode].join(" ?")}(?! ?\\d)`)

/** A phone can dial only digits. For any other passcode the service makes a code that we cannot know, so the line is of no use. */
function withDialledPasscode(line: string, former: string, passcode: string): string {
  const written = /^\d+$/.test(former) && !DIALLED_PASSCODE.test(line) ? writtenPasscode(former) : null
  if (written?.test(line)) return /^\d+$/.test(passcode) ? line.replace(written, passcode) : ""
  if (!/^\d*$/.test(passcode)) return DIALLED_PASSCODE.test(line) ? "" : line
  return line.replace(DIALLED_PASSCODE, (_, number, pause) => (passcode ? `${number}${pause}${passcode}#` : number))
}

/** A detail that the edit leaves out stays, unless the link that it belonged to is replaced or removed. A new passcode takes the old one out of the others. */
function withEdit(before: SomeJoinDetails | null | undefined, edit: SomeJoinDetails): JoinDetails {
  const isRelinked = Boolean(before?.joinUrl) && edit.joinUrl !== undefined && edit.joinUrl !== before?.joinUrl
  const details = pickJoinDetails(isRelinked ? null : before)
  for (const field of JOIN_FIELDS) details[field] = edit[field] ?? details[field]
  const isNewPasscode = Boolean(before?.joinPasscode) && details.joinPasscode !== before?.joinPasscode
  if (!isNewPasscode || isRelinked) return details
  if (details.joinDialIn === before?.joinDialIn)
    details.joinDialIn = withDialledPasscode(details.joinDialIn, before.joinPasscode ?? "", details.joinPasscode)
  return { ...details, joinUrl: withoutLinkPasscode(details.joinUrl) }
}

/** Another number is another meeting. A link or a dial-in line that has the old number gets the new one, and any other is dropped. */
function withNumber(before: JoinDetails, joinNumber: string): JoinDetails {
  const was = digitsOf(before.joinNumber)
  const is = digitsOf(joinNumber)
  if (!was || !is || was === is) return { ...before, joinNumber }
  const find = (digits: string): RegExp => new RegExp(`(?<!\\d)${digits}(?!\\d)`)
  const renumbered = (text: string): string => (find(was).test(text) ? text.replace(find(was), is) : "")
  const joinUrl = find(is).test(before.joinUrl) ? before.joinUrl : withoutLinkPasscode(renumbered(before.joinUrl))
  const joinDialIn = find(is).test(before.joinDialIn) ? before.joinDialIn : renumbered(before.joinDialIn)
  return { ...before, joinNumber, joinUrl, joinDialIn }
}

/** The details after an edit. A new meeting ID without a link also changes the link and the dial-in line. */
export function editJoinDetails(before: SomeJoinDetails | null | undefined, edit: SomeJoinDetails): JoinDetails {
  const { joinUrl, joinNumber } = edit
  const isRenumbered = joinUrl === undefined && joinNumber !== undefined
  return withEdit(isRenumbered ? withNumber(pickJoinDetails(before), joinNumber) : before, edit)
}

/** What a notice says of different details: the meeting can now be joined online, no longer can, or is joined in another way. */
export const joinNews = (before: SomeJoinDetails, after: SomeJoinDetails): "given" | "withdrawn" | "changed" =>
  !hasJoinDetails(before) ? "given" : hasJoinDetails(after) ? "changed" : "withdrawn"
