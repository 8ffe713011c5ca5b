import { textIn } from "@/lib/kernel/worded"
import { db } from "@/lib/platform/db"
import { changePageData } from "@/lib/workflows/late-change/queries/page-data"
import { type ChangeInput, type ConfirmChange, changeInput } from "@/lib/workflows/late-change/schema"
import type { AnswerPart } from "@/lib/workflows/late-change/schema/lines"
import { confirmChange } from "@/lib/workflows/late-change/store/confirm"
import { cachedFixture } from "@/tests/support/cached-fixture"
import { NOW, published } from "../publishing/flow"
import { type SmallSession, smallSession } from "../publishing/session"

let count = 0
export const later = (minutes: number): Date => new Date(NOW.getTime() + minutes * 60_000)

/** A published session whose name cards are printed, with a late-change desk for its organiser. */
export const lateDesk = cachedFixture(async (prepare?: (session: SmallSession) => Promise<unknown>) => {
  const session = await smallSession(`late${count++}`)
  await prepare?.(session)
  await published(session)
  const { eventId, organiser, people } = session
  const printed = { eventId, meetingId: session.opening, kind: "name-cards", versionNumber: 1 }
  await db().printRecord.create({ data: { ...printed, userId: organiser.id, userName: organiser.name } })
  const idOf = (name: string): string => people[name] ?? ""
  const asked = (happened: object, more: object = {}): ChangeInput => changeInput.parse({ eventId, happened, ...more })
  const desk = async (input: ChangeInput, actor = organiser) => {
    const found = await changePageData(actor, eventId, input, null, later(5))
    if (!found?.preview) throw new Error("nothing worked out")
    return found.preview
  }
  const confirm = async (input: ChangeInput, more: Partial<ConfirmChange> = {}, actor = organiser) =>
    confirmChange(actor, { ...input, shown: (await desk(input)).shown, publish: true, ahead: "", ...more }, later(5))
  /** Seat ids by name. */
  const seats = async (): Promise<Record<string, string>> => {
    const rows = await db().seatAssignment.findMany({
      where: { plan: { eventId } },
      select: { seatId: true, participation: { select: { person: { select: { name: true } } } } },
      orderBy: { seatId: "asc" },
    })
    return Object.fromEntries(rows.map(({ seatId, participation }) => [participation.person.name, seatId]))
  }
  /** The choice of who chairs the opening instead; "" leaves it open. */
  const chairedBy = (name: string) => ({ [`meetings:CHAIR ${session.opening}`]: idOf(name) })
  return { session, idOf, asked, desk, confirm, seats, chairedBy }
})
export type LateDesk = Awaited<ReturnType<typeof lateDesk>>

/** What a responder says, in Chinese. */
export const saidBy = ({ answers }: { answers: readonly AnswerPart[] }, by: string): string[] =>
  answers.filter((part) => part.by === by).flatMap(({ lines }) => lines.map(({ words }) => textIn(words, "zh-CN")))
