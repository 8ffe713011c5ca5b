import { textIn } from "@/lib/kernel/worded"
import { db } from "@/lib/platform/db"
import { type ChangeInput, changeInput } from "@/lib/workflows/late-change/schema"
import type { AnswerPart } from "@/lib/workflows/late-change/schema/lines"
import { cachedFixture } from "@/tests/support/cached-fixture"
import { makeChange, tryChange } from "@/tests/support/late-change"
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
  const desk = (input: ChangeInput, actor = organiser) => tryChange(actor, input, later(5))
  const confirm = (input: ChangeInput, more = {}, actor = organiser) =>
    makeChange(actor, { ...input, ...more }, later(5))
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

/** What a review says that publishing does besides its decisions, in Chinese. */
export const workOf = ({ consequences }): string =>
  consequences.flatMap(({ lines }) => lines.map((line) => textIn(line, "zh-CN"))).join("\n")
