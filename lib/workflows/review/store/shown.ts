import { createHmac, timingSafeEqual } from "node:crypto"
import { derivedKey } from "@/lib/platform/secret"
import type { Shown } from "../schema"

// The browser keeps what was shown. It is signed, because it says that no problem blocked publishing.
const sign = (eventId: string, json: string): string =>
  createHmac("sha256", derivedKey("review")).update(`${eventId} ${json}`).digest("base64url")

/** What a preview has shown, as the text that confirms it. */
export function signShown(eventId: string, shown: Shown): string {
  const json = JSON.stringify(shown)
  return `${sign(eventId, json)} ${json}`
}

/** Null unless a preview of this event has written the text. */
export function readShown(eventId: string, text: string): Shown | null {
  const json = text.slice(text.indexOf(" ") + 1)
  const given = Buffer.from(text)
  const wanted = Buffer.from(`${sign(eventId, json)} ${json}`)
  return given.length === wanted.length && timingSafeEqual(given, wanted) ? JSON.parse(json) : null
}
