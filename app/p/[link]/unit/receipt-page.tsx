import type { RefusedForm } from "@/app/_link/answer-form"
import { gonePage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import { ownWords, resultIn } from "@/app/_link/words"
import { linkMay } from "@/lib/core/accounts/schema/link-rights"
import type { ReceiptLink } from "@/lib/core/accounts/store/receipt-links"
import { clock } from "@/lib/platform/clock"
import { loadLinkPlaces } from "@/lib/workflows/placeholders/queries/link-places"
import { loadReceiptOccasion } from "@/lib/workflows/placeholders/queries/unit-link"
import type { UnitReader } from "./answers"
import { OccasionCard } from "./occasion-card"
import { PlacesForm } from "./places-form"

/** The page of a unit that has given all its names. A link that may write can change them until replies close. */
export async function receiptPage(
  at: ReceiptLink & UnitReader,
  request: Request,
  refused?: RefusedForm,
): Promise<Response> {
  const { actor, eventId, home, unit } = at
  const now = clock.now()
  const [words, occasion, all] = await Promise.all([
    ownWords(),
    loadReceiptOccasion(at, now),
    loadLinkPlaces(actor, eventId, now),
  ])
  if (!occasion) return gonePage()
  const mayWrite = linkMay(at.linkKind, "places", "write")
  // Absences and seats are for whoever answers for the places.
  const places = mayWrite ? all : all.map((place) => ({ ...place, absence: null, seat: null }))
  const isClosed = occasion.isOver || !mayWrite
  const result = refused ? { refused: refused.words } : resultIn(new URL(request.url).searchParams, words)
  return linkPage(
    { home, eventId, title: unit, back: null, ...result },
    <>
      <OccasionCard words={words} occasion={occasion} />
      {occasion.isCalledOff ? null : <PlacesForm {...{ at, words, places, refused }} isClosed={isClosed} />}
    </>,
  )
}
