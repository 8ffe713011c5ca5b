// What connects the office with others. Nothing here calls an address, and a server on the back-up has none to call.

import { must } from "@/lib/cli/demo/must"
import { registerWebhook, switchWebhook, testWebhook } from "@/lib/core/webhooks/store/addresses"
import { shownToken } from "@/lib/integration/neighbours/queries/links"
import { requestsFor } from "@/lib/integration/neighbours/queries/requests"
import { screensFor } from "@/lib/integration/screens/queries/screens"
import { channelSettings } from "@/lib/kernel/channels"
import { memberBook } from "@/lib/platform/channels/members"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { personIdOf } from "./make-directory"
import { type SmallSession, tokenIn } from "./make-plan"
import { act, get, post } from "./visitor"

/** A neighbour with shared busy times in both directions, a joint meeting and a request for a leader's time. */
export async function makeNeighbour({ admin }: SmallSession) {
  await act("saveNeighbour", { name: "县政府办" })
  const { id: neighbourId } = await db().neighbour.findFirstOrThrow()
  await act("shareBusyTimes", { neighbourId, personIds: [await personIdOf("崔毅")] })
  await act("setShareLink", { neighbourId, open: true })
  // The office's own file stands in for one that the neighbour's installation has made.
  const busy = await (await get(`/neighbours/settings/file?neighbour=${neighbourId}`)).blob()
  await act("importBusyFile", { neighbourId, file: new File([busy], "忙闲.ics") })
  const { id: meetingId } = await db().meeting.findFirstOrThrow({ where: { code: "4" } })
  const liaison = { liaisonName: "林晓岚", liaisonPhone: "19900002102" }
  await act("saveJointMeeting", { meetingId, liaisonName: "苏波", units: [{ neighbourId, joins: true, ...liaison }] })
  await act("saveTimeRequest", { meetingId, neighbourId, leaderName: "贺振华", matter: "列席第二次全体会议" })
  const [request] = await requestsFor(admin, { meetingId })
  const { linkId, tokenHash } = await db().neighbour.findFirstOrThrow()
  return { neighbourId, busyFeed: String(shownToken(String(linkId), tokenHash)), requestLink: tokenIn(request?.path) }
}

/** The lobby's screen and the name cards of the hall. */
export async function makeScreens({ admin, ids: { roomId } }: SmallSession) {
  await act("saveScreen", { name: "今日会议", withBookings: true })
  await act("saveScreen", { name: "电子桌牌", roomId })
  const [lobby, cards] = (await screensFor(admin))?.screens ?? []
  return { lobbyScreen: tokenIn(lobby?.path), cardScreen: tokenIn(cards?.path) }
}

/** A token that has written once, a webhook that is switched off, and a messenger's member that was looked up. */
export async function makeApiUse({ admin }: SmallSession) {
  const { token } = await act("createToken", { name: "办公系统", writes: true, privateFields: true })
  const headers = { authorization: `Bearer ${token}`, "idempotency-key": "first" }
  const answer = await post("/api/v1/people", headers, { name: "罗文", externalId: "oa-17" })
  if (!answer.ok) throw new Error(await answer.text())

  const address = { url: "https://oa.example.invalid/huiwu", name: "办公系统", kinds: [] }
  const { id: webhookId } = must("webhook", await registerWebhook(admin, address, clock.now()))
  must("test", await testWebhook(admin, { webhookId }, clock.now()))
  must("switch", await switchWebhook(admin, { webhookId, on: false }, clock.now()))

  const book = memberBook("feishu", channelSettings.parse({ account: "app" }), clock.now, async () => "member-1")
  await book.memberOf("19900001007", false)
  return { webhookId, apiToken: String(token) }
}
