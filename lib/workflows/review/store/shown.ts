import { createHmac, timingSafeEqual } from "node:crypto"
import type { Addressees } from "@/lib/core/notices/store/tell-people"
import { fingerprint } from "@/lib/kernel/fingerprint"
import { derivedKey } from "@/lib/platform/secret"
import type { Shown } from "../schema"
import type { Prepared } from "./prepare"

type Previewed = Pick<Prepared, "event" | "contents" | "enlistedIds">

// The browser keeps what was shown. It is signed, because it says that no problem blocked publishing.
const sign = (eventId: string, json: string): string =>
  createHmac("sha256", derivedKey("review")).update(`${eventId} ${json}`).digest("base64url")

/** Identifies who is told. */
export function fingerprintRecipients({ enlistedIds }: Previewed, { sent, toCall }: Addressees): string {
  const ids = [...sent.keys(), ...toCall.keys()].filter((id) => !enlistedIds.includes(id))
  return fingerprint(ids.sort().join())
}

/** What a preview has shown, as the text that confirms it. A submitted version has none. */
export function shownOf(previewed: Previewed, addressees: Addressees): string {
  if (!previewed.contents) return ""
  const shown: Shown = { ...previewed.contents, recipients: fingerprintRecipients(previewed, addressees) }
  const json = JSON.stringify(shown)
  return `${sign(previewed.event.id, json)} ${json}`
}

/** Null unless a preview of this event has written the text. */
export function readShown(eventId: string, text: string): Shown | null {
  const json = text.slice(text.indexOf(" ") + 1)
  const given = Buffer.from(text)
  const wanted = Buffer.from(`${sign(eventId, json)} ${json}`)
  return given.length === wanted.length && timingSafeEqual(given, wanted) ? JSON.parse(json) : null
}
