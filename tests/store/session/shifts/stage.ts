import { vi } from "vitest"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { rotaFor } from "@/lib/session/shifts/queries/page"
import { saveRotaShiftInput } from "@/lib/session/shifts/schema"
import { addHelpers } from "@/lib/session/shifts/store/helpers"
import { addHolder } from "@/lib/session/shifts/store/holders"
import { saveShift, sendRota } from "@/lib/session/shifts/store/shifts"
import { accepted, NOW } from "@/tests/store/workflows/publishing/flow"
import { smallSession } from "@/tests/store/workflows/publishing/session"

/** The small session with three helpers who attend nothing. Hours are those of 13 January. */
export async function withHelpers() {
  vi.spyOn(clock, "now").mockReturnValue(NOW)
  vi.stubEnv("SMTP_URL", "smtp://mail.invalid")
  const session = await smallSession()
  const { eventId, organiser } = session
  const lines = "何苗 he@example.org\n苏波 su@example.org\n郭勇 guo@example.org"
  accepted(await addHelpers(organiser, { eventId, personIds: [], lines }, NOW))
  const page = () => rotaFor(organiser, eventId, NOW)
  const ids = { ...session.people, ...Object.fromEntries((await page()).people.map(({ name, id }) => [name, id])) }
  const form = (post: string, span: string, more = {}) => {
    const [from, to] = span.split("-").map((time) => `2027-01-13T${time}`)
    return saveRotaShiftInput.parse({ eventId, post, needed: 2, from, to, ...more })
  }
  const put = (shiftId: string, name: string, fromShiftId = null) =>
    addHolder(organiser, { eventId, shiftId, personId: ids[name], fromShiftId }, NOW)
  const linkOf = async (name: string) =>
    accepted(await linkTokensFor(THE_PROGRAM, eventId, [ids[name]]))[0].path.slice("/p/".length)
  return {
    ...session,
    session,
    ids,
    page,
    form,
    put,
    linkOf,
    as: async (name: string) => delegateByToken(await linkOf(name), "tasks"),
    send: async () => accepted(await sendRota(organiser, { eventId }, NOW)),
    async addShift(post: string, span: string, names: string[] = [], more = {}) {
      const [id] = accepted(await saveShift(organiser, form(post, span, more), NOW)).ids
      for (const name of names) accepted(await put(id, name))
      return id
    },
    /** The names on a shift, with a tick behind those who have confirmed. */
    async holders(shiftId: string) {
      const rows = await db().shiftHolder.findMany({ where: { shiftId } })
      const nameOf = (id: string) => Object.keys(ids).find((name) => ids[name] === id)
      return rows.map(({ participationId, confirmedAt }) => nameOf(participationId) + (confirmedAt ? "✓" : "")).sort()
    },
  }
}

/** The texts about shifts that are in the outbox, by name. It is emptied. */
export async function takeMails(): Promise<Record<string, string>> {
  const rows = await db().outboxMessage.findMany({ where: { kind: "shifts" }, orderBy: { id: "asc" } })
  await db().outboxMessage.deleteMany()
  await db().heardFact.deleteMany()
  const texts = {}
  for (const { payload } of rows) texts[payload.name] = (texts[payload.name] ?? "") + payload.text
  return texts
}
