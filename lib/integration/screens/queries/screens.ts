import { linkToken, linkTokenHash, looksLikeLinkToken } from "@/lib/core/accounts/rules/link-token"
import { type LinkTopic, linkMay } from "@/lib/core/accounts/schema/link-rights"
import { noteKnownLinks, noteLinkUse } from "@/lib/core/accounts/store/known-links"
import { mayEditOffice } from "@/lib/core/office/policy"
import type { Screen } from "@/lib/generated/prisma/client"
import type { Actor } from "@/lib/kernel/actor"
import { db } from "@/lib/platform/db"
import { derivedKey } from "@/lib/platform/secret"

const tokenOf = (id: string): string => linkToken(id, derivedKey("screen-link"))

export const hashOfScreen = (id: string): string => linkTokenHash(tokenOf(id))

export type ScreenHead = Omit<Screen, "tokenHash">
/** `path` is null when the link was made with an earlier secret: it still works, but cannot be shown again. */
export type ScreenDto = ScreenHead & { path: string | null }

/** All screens, and the places that one can be for. A link shows what is published in every event, so only administrators get them. */
export async function screensFor(actor: Actor) {
  if (!mayEditOffice(actor)) return null
  const named = { select: { id: true, name: true }, orderBy: { id: "asc" } } as const
  const [rows, venues] = await Promise.all([
    db().screen.findMany({ orderBy: { id: "asc" } }),
    db().venue.findMany({ ...named, select: { ...named.select, rooms: named } }),
  ])
  const screens = rows.map(
    ({ tokenHash, ...screen }): ScreenDto => ({
      ...screen,
      path: hashOfScreen(screen.id) === tokenHash ? `/screen/${tokenOf(screen.id)}` : null,
    }),
  )
  await noteKnownLinks(
    db(),
    actor,
    rows.map(({ id }) => id),
  )
  return { screens, venues }
}

/** The screen behind a link, if its kind may read `topic`. */
export async function screenByToken(token: string, topic: LinkTopic = "lobby"): Promise<ScreenHead | null> {
  if (!looksLikeLinkToken(token)) return null
  const screen = await db().screen.findUnique({ where: { tokenHash: linkTokenHash(token) } })
  if (!screen || !linkMay(screen.roomId ? "nameCards" : "lobbyScreen", topic)) return null
  await noteLinkUse(screen.id)
  return screen
}
