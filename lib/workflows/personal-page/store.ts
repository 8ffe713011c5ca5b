import { linkMay } from "@/lib/core/accounts/schema/link-rights"
import { delegateByToken, noteLinksOpened } from "@/lib/core/accounts/store/delegates"
import { actorOfLink, type OpenedLink, standingLinkByToken } from "@/lib/core/directory/queries/standing-links"
import { type LinkedPlace, personalLinksOf } from "@/lib/core/directory/store/standing-addresses"
import { isSmallMeeting, OFFICE_ID } from "@/lib/core/events/schema"
import { noteHomeSeen } from "@/lib/core/notices/store/by-hand"
import { markKnown } from "@/lib/core/notices/store/known"
import { db } from "@/lib/platform/db"
import { STILL_TO_DO } from "@/lib/session/tasks/queries/tasks"
import { answerableBy } from "@/lib/session/unit-receipts/queries/units"
import { currentEventIds } from "./queries"

/** Whose home an address opens. Without a standing link it is that of one event. A unit has no places. */
export type Holder = {
  /** The address: "/s/…" or "/p/…". */
  readonly home: string
  readonly name: string
  readonly standing: OpenedLink | null
  readonly places: readonly LinkedPlace[]
  /** Places of which only the tasks are shown, because the holder does not attend or the event is not announced yet. */
  readonly taskPlaces: readonly LinkedPlace[]
  readonly isPlaceholder?: boolean
}

/** Null for an address that opens nothing. A visit may store that it was read, and its language. `eventId`: a standing link's place in this event alone. */
export async function holderAt(home: string, now: Date, eventId?: string): Promise<Holder | null> {
  const token = home.slice("/p/".length)
  if (home.startsWith("/p/")) {
    const delegate = await delegateByToken(token, "entry", "write")
    if (!delegate) return null
    const { name, participationId } = delegate
    const own = [{ link: token, eventId: delegate.eventId, participationId }]
    const hasHome = linkMay(delegate.linkKind, "home")
    return {
      home,
      name,
      standing: null,
      isPlaceholder: delegate.isPlaceholder,
      places: hasHome ? own : [],
      taskPlaces: hasHome ? [] : own,
    }
  }
  const standing = await standingLinkByToken(token, "entry", "write")
  if (!standing) return null
  const { personId, name } = standing
  const eventIds = personId === null ? [] : eventId ? [eventId] : await currentEventIds(personId, now)
  const places = eventIds.length > 0 ? await personalLinksOf(standing, eventIds) : []
  const others = eventIds.filter((id) => id !== OFFICE_ID && !places.some((place) => place.eventId === id))
  const onSheet = { OR: [STILL_TO_DO, { status: "DONE" as const }] }
  const withTasks = {
    event: { archivedAt: null },
    OR: [
      { ownedTasks: { some: onSheet } },
      { helpedTasks: { some: { task: onSheet } } },
      {
        event: { rota: { sentAt: { not: null } } },
        OR: [{ shiftPlaces: { some: {} } }, { shiftHelper: { isNot: null } }],
      },
    ],
  }
  const taskPlaces = others.length > 0 ? await personalLinksOf(standing, others, withTasks) : []
  return { home, name, standing, places, taskPlaces }
}

/** `viewer`: the account that is signed in on that browser. `isHome`: the page was the first tab, which says the waiting messages. */
type Reading = {
  readonly viewer: { readonly personId: string | null } | null
  readonly shownAt: Date
  readonly isHome?: boolean
}

/** Records that the holder of these places has read their page. Returns false, and writes nothing, if a colleague is looking at it. */
export async function recordReading(
  places: readonly Pick<LinkedPlace, "link" | "participationId">[],
  { viewer, shownAt, isHome }: Reading,
): Promise<boolean> {
  const ids = places.map(({ participationId }) => participationId)
  if (viewer) {
    const { personId } = viewer
    if (!personId || (await db().participation.count({ where: { id: { in: ids }, personId } })) === 0) return false
  }
  await noteLinksOpened(
    places.map(({ link }) => link),
    shownAt,
  )
  if (isHome) await noteHomeSeen(ids, shownAt)
  return true
}

/** The owners of these places have read their list of tasks. It does not say which ones they have lost. */
export async function recordTasksRead(places: readonly LinkedPlace[], shownAt: Date): Promise<void> {
  const owners = await db().participation.findMany({
    where: { id: { in: places.map(({ participationId }) => participationId) } },
    select: {
      personId: true,
      ownedTasks: { where: STILL_TO_DO, select: { id: true } },
      helpedTasks: { where: { task: STILL_TO_DO } },
    },
  })
  const facts = owners.flatMap(({ personId, ownedTasks, helpedTasks }) =>
    [...ownedTasks.map(({ id }) => id), ...helpedTasks.map(({ taskId }) => taskId)].map((key) => ({
      personId,
      part: "tasks",
      key,
    })),
  )
  await markKnown(db(), facts, shownAt)
  // The list also has the answers to their problems, so nobody has to pass these on.
  await db().handMessage.updateMany({
    where: {
      participationId: { in: places.map(({ participationId }) => participationId) },
      kind: "problem",
      toldAt: null,
      createdAt: { lte: shownAt },
    },
    data: { toldAt: shownAt, how: "page" },
  })
}

/** A unit has read the notice for its places without a name. Its page shows later changes only of a small meeting. */
export async function recordUnitRead({ standing, places }: Holder, eventId: string, shownAt: Date): Promise<void> {
  const actor = standing
    ? actorOfLink(standing)
    : await delegateByToken(places.find((place) => place.eventId === eventId)?.link ?? "")
  const own = actor && (await answerableBy(actor, eventId))
  if (!own) return
  const copies = await db().noticeRecipient.findMany({
    where: {
      participationId: { in: own.members.filter(({ awaitsName }) => awaitsName).map(({ id }) => id) },
      notice: { kind: "PUBLISHED", createdAt: { lte: shownAt } },
    },
    orderBy: { noticeId: "asc" },
    distinct: isSmallMeeting(own.event) ? "id" : "participationId",
  })
  await db().noticeRecipient.updateMany({
    where: { id: { in: copies.map(({ id }) => id) }, readAt: null },
    data: { readAt: shownAt },
  })
}
