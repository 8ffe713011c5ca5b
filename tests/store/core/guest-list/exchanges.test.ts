// @module-tag long
import { expect, onTestFinished, test, vi } from "vitest"
import { loadQuestions } from "@/lib/core/guest-list/queries/questions"
import { changeSignUp } from "@/lib/core/guest-list/store/change-sign-up"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { reportingReplyChanges } from "@/lib/workflows/links/store/reply-changes"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { conference, FRIDAY, NOW } from "./conference"

freshDatabase({ forEachTest: true })

const PEOPLE = `Name,Email,Workshop
Ann Young,ann@example.org,Maps
Tom Reed,tom@example.org,Coins
Eve Hill,eve@example.org,Coins
Ida Moss,ida@example.org,`

/** Each workshop has one place. Ann has that of Maps, Tom that of Coins, and Eve waits for Coins. */
async function full() {
  const forum = await conference()
  await forum.addProgramme(1)
  accepted(await forum.addPeople(PEOPLE))
  await db().questionOption.updateMany({ data: { places: 1 } })
  await db().questionAnswer.updateMany({
    where: { participationId: await forum.idOf("Eve Hill") },
    data: { isWaiting: true },
  })
  await forum.publish()
  await forum.openForm()
  const workshopsOf = async (name) => (await forum.schedule(name)).filter((title) => /Maps|Coins/.test(title)).join()
  const everybody = () => Promise.all(["Ann Young", "Tom Reed", "Eve Hill", "Ida Moss"].map(workshopsOf))
  const choose = async (name, Workshop, now = NOW) => accepted(await forum.answer(name, { answers: { Workshop } }, now))
  return { ...forum, everybody, choose }
}

const WAYS = {
  "the reply form": ({ answer }) => answer("Tom Reed", { answers: { Workshop: "Maps" } }),
  "the table": ({ setCell }) => setCell("Tom Reed", "Workshop", "Maps"),
  "an import": ({ addPeople }) => addPeople(PEOPLE.replace("tom@example.org,Coins", "tom@example.org,Maps")),
  "an exchange of sign-ups": async ({ actor, eventId, idOf }) => {
    const [optionId, newOptionId] = await loadQuestions(db(), eventId).then(([{ options }]) =>
      ["Coins", "Maps"].map((label) => options.find((option) => option.label === label).id),
    )
    return editPlan(changeSignUp)(
      actor,
      { eventId, participationId: await idOf("Tom Reed"), optionId, newOptionId },
      NOW,
    )
  },
}

test.each(Object.entries(WAYS))("asking for a full session by %s keeps the present one until then", async (_, ask) => {
  const forum = await full()
  accepted(await ask(forum))
  expect(await forum.everybody()).toEqual(["Maps", "Coins", "", ""])
  expect((await forum.table())["Tom Reed"].Workshop).toBe("Maps (waiting, no. 1; has Coins until then)")
  accepted(await forum.answer("Ann Young", { reply: "DECLINED" }))
  expect(await forum.everybody()).toEqual(["", "Maps", "Coins", ""])
  expect((await forum.table())["Tom Reed"].Workshop).toBe("Maps")
})

test("two people who wait for each other's places exchange them, whoever else waits", async () => {
  const { choose, everybody } = await full()
  await choose("Ida Moss", "Maps")
  await choose("Tom Reed", "Maps")
  await choose("Ann Young", "Coins", new Date("2027-01-05T09:00:00Z"))
  expect(await everybody()).toEqual(["Coins", "Maps", "", ""])
})

test("saving again keeps both the place and the wait, and choosing the held session ends the wait", async () => {
  const { choose, everybody, table } = await full()
  await choose("Tom Reed", "Maps")
  await choose("Ida Moss", "Maps", new Date("2027-01-05T09:00:00Z"))
  await choose("Tom Reed", "Maps", new Date("2027-01-06T09:00:00Z"))
  expect((await table())["Tom Reed"].Workshop).toBe("Maps (waiting, no. 1; has Coins until then)")
  await choose("Tom Reed", "Coins")
  await choose("Ann Young", [])
  expect(await everybody()).toEqual(["", "Coins", "", "Maps"])
})

test.each([
  ["no workshop", ({ choose }) => choose("Tom Reed", [])],
  ["another day", ({ setCell }) => setCell("Tom Reed", "days", FRIDAY)],
])("choosing %s gives up the held place too", async (_, giveUp) => {
  const forum = await full()
  await forum.choose("Tom Reed", "Maps")
  await giveUp(forum)
  expect(await forum.everybody()).toEqual(["Maps", "", "Coins", ""])
})

test("the owner of a link is not told that she has a place for which she waits, and is told of her no once", async () => {
  vi.stubEnv("SMTP_URL", "smtp://mail.invalid")
  const stopped = vi.spyOn(clock, "now").mockReturnValue(NOW)
  onTestFinished(() => {
    stopped.mockRestore()
    vi.unstubAllEnvs()
  })
  const { eventId, idOf, answer, choose } = await full()
  const mailsFor = async (name, work) => {
    await db().outboxMessage.deleteMany()
    await reportingReplyChanges({ kind: "delegate", eventId, participationId: await idOf(name), name }, work)
    const mails = await db().outboxMessage.findMany()
    return mails.filter(({ payload }) => payload.name === name).map(({ payload }) => payload.text)
  }
  expect((await mailsFor("Tom Reed", () => choose("Tom Reed", "Maps"))).join()).not.toContain("Coins →")
  expect(await mailsFor("Ida Moss", () => answer("Ida Moss", { reply: "DECLINED" }))).toHaveLength(1)
  const toChooser = await mailsFor("Ann Young", () => answer("Ann Young", { reply: "DECLINED" }))
  expect(toChooser).toEqual([expect.not.stringContaining("waiting list")])
})
