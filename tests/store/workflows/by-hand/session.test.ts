import { expect, test } from "vitest"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { untoldFor } from "@/lib/workflows/by-hand/queries/list"
import { groupTextOf } from "@/lib/workflows/by-hand/queries/texts"
import { personText, sayTo } from "@/lib/workflows/by-hand/rules/texts"
import { tickInput } from "@/lib/workflows/by-hand/schema"
import { tickLines } from "@/lib/workflows/by-hand/store/tick"
import { freshDatabase } from "@/tests/support/database"
import { addBus, lodge, move, session } from "../coverage/ground"
import { ontoRostrum } from "../coverage/steps"
import { later } from "../late-change/desk"
import { accepted, published } from "../publishing/flow"

freshDatabase()

/** A published session without a channel. Two deputies ride a bus, which a member of the staff leads. */
async function announced() {
  const s = await session()
  await db().person.updateMany({ data: { email: "" } })
  await lodge(s)
  await addBus(s, ["王伟", "张三"])
  await db().bus.updateMany({ where: { eventId: s.eventId }, data: { leaderId: s.people.周海燕 } })
  await published(s)
  const matters = async () => (await untoldFor(s.organiser, later(30), s.eventId)).matters
  const newest = async () => (await matters()).toSorted((a, b) => +b.createdAt - +a.createdAt)[0]
  return { s, newest }
}

test.each([true, false])(
  "a moved meeting is one line for all, above the buses (first notice told: %s)",
  async (told) => {
    const { s, newest } = await announced()
    const { round } = await newest()
    if (told) accepted(await tickLines(s.organiser, tickInput.parse({ round, how: "group" }), later(1)))
    await move(s, s.opening, "2027-01-13", "09:30")
    await published(s, later(2))
    const matter = await newest()
    const { text, covers } = await groupTextOf(matter)
    expect(text).toMatch(/如下：\n1月13日[^\n]*→ 09:30[^\n]*\n乘车改为：[^\n]*08:45 1号车/)
    expect(text).not.toMatch(/王伟|赵四|301|座位|另行告知/)
    expect(text.includes("会期")).toBe(!told)
    expect([covers.length, matter.open.length]).toEqual([5, 5])
  },
)

test("whoever has missed the first notice hears each seat and ride once, as it is now", async () => {
  const { s, newest } = await announced()
  await ontoRostrum(s)
  await move(s, s.opening, "2027-01-13", "09:30")
  await published(s, later(2))
  const { open } = await newest()
  const said = (name: string) =>
    sayTo(
      open.find((line) => line.name === name),
      wordsFor("zh-CN", "byHand"),
    )
  expect.soft(said("王伟").match(/座位/g)).toHaveLength(1)
  expect.soft(said("王伟").match(/1号车/g)).toHaveLength(2)
  expect.soft(said("赵四")).toMatch(/您的座位：.*（第一次全体会议）/)
})

test.each([
  ["another meeting", "debate", "2027-01-14", /定于1月13日[^\n]*08:30在[^\n]+召开/],
  ["the opening", "opening", "2027-01-13", /定于1月13日[^\n]*09:30在[^\n]+召开/],
])(
  "whoever has missed the first notice hears when and where it opens, after %s has moved",
  async (_, key, day, opens) => {
    const { s, newest } = await announced()
    await db().notice.updateMany({
      where: { eventId: s.eventId },
      data: { answerBy: new Date("2027-01-12T17:00+08:00") },
    })
    for (const [at, time] of ["09:15", "09:30"].entries()) {
      await move(s, s[key], day, time)
      await published(s, later(2 + at))
    }
    const matter = await newest()
    const own = matter.open.map((line) => personText(line, null, wordsFor("zh-CN", "byHand")))
    for (const text of [(await groupTextOf(matter)).text, ...own]) {
      expect.soft(text).toMatch(opens)
      expect.soft(text).toMatch(/请于 1月12日[^\n]*17:00 前/)
      expect.soft(text.match(/定于|会期/g)).toEqual(["定于", "会期"])
    }
  },
)
