import "@/tests/support/readers/as-reader"
import { expect, test, vi } from "vitest"
import DeskPage from "@/app/(office)/events/[eventId]/desk/page"
import ReplyFormPage from "@/app/(office)/events/[eventId]/people/form/page"
import PeoplePage from "@/app/(office)/events/[eventId]/people/page"
import { GET as ownReply } from "@/app/p/[link]/reply/route"
import { db } from "@/lib/platform/db"
import { makeSessionToken, nowSeconds, SESSION_COOKIE } from "@/lib/platform/session-token"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { registering, withMailAndClock } from "@/tests/store/workflows/registration/visitor"
import { freshDatabase } from "@/tests/support/database"
import { jar } from "@/tests/support/framework/headers"
import { pageSource } from "@/tests/support/readers/page-source"
import { makeUser } from "@/tests/support/users"

vi.hoisted(() => vi.resetModules())
freshDatabase()
withMailAndClock()

const SECRETS = ["Ann Young", "ann@example.org", "no walnuts", "tom@example.org"]
const secretsIn = (text) => SECRETS.filter((secret) => text.includes(secret))

test("each reader of an ordinary event's pages gets only what they may see", async () => {
  const { eventId, send, confirm, request, path, linkIn, addPeople, linkOf } = await registering({
    needsApproval: true,
  })
  accepted(await addPeople("Name,Email\nEve Hill,eve@example.org"))
  await send("Tom Reed", "tom@example.org")
  await confirm("tom@example.org")
  async function seenBy(role, isMember, component) {
    const { id } = await makeUser(`user${await db().user.count()}`, role, {
      eventId: isMember ? eventId : null,
      mustChangePassword: false,
    })
    await db().session.create({ data: { id, userId: id } })
    jar.set(SESSION_COOKIE, await makeSessionToken({ userId: id, sessionId: id, since: nowSeconds() }))
    return secretsIn((await pageSource({ component }, { eventId }, {})).text)
  }
  expect(await seenBy("ORGANISER", true, ReplyFormPage)).toEqual(["tom@example.org"])
  expect(await seenBy("DOOR", true, DeskPage)).toEqual(["Ann Young"])
  for (const role of ["DOOR", "CHECKER", "CLERK"]) {
    expect(await seenBy(role, true, ReplyFormPage), role).toEqual([])
    expect(
      (await seenBy(role, true, PeoplePage)).filter((secret) => secret !== "Ann Young"),
      role,
    ).toEqual([])
  }
  for (const page of [ReplyFormPage, DeskPage, PeoplePage]) expect(await seenBy("ORGANISER", false, page)).toEqual([])

  jar.clear()
  const replyOf = async (name) =>
    (await ownReply(new Request("http://localhost/"), { params: Promise.resolve({ link: await linkOf(name) }) })).text()
  expect(secretsIn(await replyOf("Ann Young"))).toEqual(["Ann Young", "no walnuts"])
  expect(secretsIn(await replyOf("Eve Hill"))).toEqual([])
  for (const address of [path, await linkIn("tom@example.org")])
    expect(secretsIn((await request(address)).text)).toEqual([])
})
