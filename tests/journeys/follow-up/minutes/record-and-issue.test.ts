import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { THE_PROGRAM } from "@/lib/kernel/actor"
import { closeDb } from "@/lib/platform/db"
import { rows, sample } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, openTab, pressButton, readPaper, seeText, sendDialog } from "@/tests/journeys/steps/look"
import { pick } from "@/tests/journeys/steps/pick"
import { fillSignIn, passwordOf, signedIn } from "@/tests/journeys/steps/sign-in"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { expectPageConsole, openPage, PHONE, useBrowser } from "@/tests/support/browser"
import { product } from "@/tests/support/product"
import { editorOf, PATIENT, stored } from "./editor"

useBrowser()

/** Types words as an input method does: the letters one by one, and then the characters in their place. */
async function compose(page: Page, words: Record<string, string>, meanwhile?: () => Promise<unknown>): Promise<void> {
  const input = await page.context().newCDPSession(page)
  for (const [letters, characters] of Object.entries(words)) {
    for (let end = 1; end <= letters.length; end++)
      await input.send("Input.imeSetComposition", {
        text: letters.slice(0, end),
        selectionStart: end,
        selectionEnd: end,
      })
    await meanwhile?.()
    await input.send("Input.insertText", { text: characters })
  }
}

test("a meeting is recorded while the network drops and the sign-in expires, and its minutes are signed and issued", async () => {
  expectPageConsole(/ERR_INTERNET_DISCONNECTED|401/)
  const meetingId =
    (await rows<{ id: string }>(`select id from "Meeting" where title like '%第一次全体会议%'`))[0]?.id ?? ""
  const path = `/meetings/${meetingId}/minutes`
  const page = await signedIn("zuzhi", `/meetings/${meetingId}`)
  await pressButton(page, "开始记录")
  await seeText(page, "会议概况")
  await editorOf(page).click()
  await compose(page, { huiyi: "会议", tongyi: "同意报告。" })
  await expect.poll(() => stored(meetingId), PATIENT).toEqual(["会议同意报告。"])

  // A second writer's paragraph arrives in the middle of a composition, and waits for its end.
  const colleague = await signedIn("admin", path)
  await compose(page, { qing: "请交通局" }, async () => {
    await editorOf(colleague).click()
    await colleague.keyboard.press("Control+End")
    await colleague.keyboard.press("Enter")
    await colleague.keyboard.insertText("周海燕：道路要先修。")
    await expect.poll(() => stored(meetingId), PATIENT).toEqual(["会议同意报告。", "周海燕：道路要先修。"])
    await Promise.all([page.waitForResponse(/sync$/), page.evaluate(() => dispatchEvent(new Event("online")))])
  })
  await colleague.close()

  await page.context().setOffline(true)
  await compose(page, { xiulu: "修通南坪公路。" })
  await page.keyboard.press("Control+Enter")
  await seeText(page, "未保存的内容已存在本机")
  await lookAt(page, "minutes-offline")
  await rows(`delete from "Session"`)
  await page.context().setOffline(false)
  await seeText(page, "登录已过期")
  await page.reload()
  await fillSignIn(page, "zuzhi", passwordOf("zuzhi"))
  await page.waitForURL((url) => !url.pathname.startsWith("/sign-in"))
  await page.goto(path)
  await expect
    .poll(async () => (await stored(meetingId)).sort(), PATIENT)
    .toEqual(["会议同意报告。", "周海燕：道路要先修。", "请交通局修通南坪公路。"])
  await page.getByText(/待填写：(责任单位、)?完成时限/).waitFor()

  await editorOf(page).click()
  await page.keyboard.press("Control+a")
  await page.keyboard.press("Backspace")
  await page.getByRole("link", { name: "历史版本" }).click()
  await page.locator("del", { hasText: "道路要先修" }).waitFor()
  await lookInBoth(page, "minutes-versions")
  await pressButton(page, /^恢复/)
  await seeText(page, "恢复自第")
  await page.getByRole("link", { name: "签发和印发" }).click()
  await page.getByRole("link", { name: /的责任单位、督办人、完成时限尚未确定/ }).click()
  await pressButton(page, "责任和时限")
  const [supervisor] = await rows<{ id: string }>(`select id from "User" where "loginName" = 'jingban'`)
  await sendDialog(page, { owner: "何建军", unit: "县交通局", supervisorId: supervisor?.id ?? "", due: "15个工作日" })
  await seeText(page, "督办人 苏波")
  const dueOf = async () =>
    (
      await page
        .getByText(/督办人 苏波 · 时限/)
        .first()
        .textContent()
    )?.split("时限")[1]
  const entered = await dueOf()
  await editorOf(page).getByText("请交通局修通南坪公路。").click()
  await page.keyboard.press("End")
  await page.keyboard.press("ArrowLeft")
  await page.keyboard.insertText("，3个月内完成")
  await seeText(page, "以文字为准")
  await lookAt(page, "minutes-differs")
  await pressButton(page, "以文字为准")
  await expect.poll(dueOf, PATIENT).not.toBe(entered)
  await editorOf(page).click()
  await page.keyboard.press("Control+End")
  await pressButton(page, "发言人")
  await pick(page.getByRole("combobox", { name: "姓名" }), "苏波")
  await editorOf(page).getByText("苏波：").waitFor()
  await page.keyboard.insertText("同意。")
  await expect.poll(() => stored(meetingId), PATIENT).toContain("苏波：同意。")
  await lookInBoth(page, "minutes-record", "[contenteditable=true]")

  await page.getByRole("link", { name: "下一步：签发" }).click()
  await page.waitForURL(/issue$/)
  await pressButton(page, "修改版头和名单")
  await sendDialog(page, { "head.issuer": "云溪县人大常委会办公室", "head.series": "云人常纪" })
  await pressButton(page, "送审")
  await sendDialog(page)
  await seeText(page, "已列入签发人的待办事项")

  const checker = await signedIn("shenhe", "/today")
  await checker.locator(`a[href="${path}/issue"]`).first().click()
  await checker.waitForURL(/issue$/)
  await pressButton(checker, "签发")
  await checker.getByRole("dialog").getByRole("checkbox").check()
  await sendDialog(checker)
  await page.reload()
  await pressButton(page, "发出")
  await sendDialog(page)
  await seeText(page, "纪要已印发")
  await lookInBoth(page, "minutes-issued")
  expect(await readPaper(page, "PDF", "minutes")).toMatch(
    /云人常纪〔\d{4}〕1号.*请交通局修通南坪公路，3个月内完成。此项工作由何建军负责.*出席：/,
  )
  expect(await rows(`select title from "FollowUpItem" where "sourceKind" = 'decision'`)).toEqual([
    { title: "请交通局修通南坪公路，3个月内完成。" },
  ])
})

test("a recorder sends the day's bulletin by link, and the head confirms it", async () => {
  const eventId = await sample.eventId()
  const page = await signedIn("zuzhi", `/events/${eventId}/bulletins`)
  const [head] = await rows<{ id: string; name: string; group: string }>(
    `select p.id, q.name, g.name as "group" from "Participation" p join "Person" q on q.id = p."personId" join "Group" g on g.id = p."groupId"
     where p."eventId" = $1 and p.duty = '团长' order by g.position limit 1`,
    [eventId],
  )
  const recorderId = await sample.participationId(eventId, "苏波")
  await pressButton(page, `指定记录员 · ${head?.group}`)
  await sendDialog(page, { participationId: recorderId })
  process.env.DATABASE_URL = product().databaseUrl
  const links = accepted(await linkTokensFor(THE_PROGRAM, eventId, [recorderId, head?.id ?? ""]).finally(closeDb))
  const linkOf = (id: string): string => links.find(({ participationId }) => participationId === id)?.path ?? ""
  const phone = await openPage({ viewport: PHONE })
  await phone.goto(linkOf(recorderId))
  await openTab(phone, "我的")
  await phone.getByRole("link", { name: /每日简报/ }).click()
  await phone.getByLabel("正文").first().fill(`${head?.name}代表说，要修路。\n查无此代表建议，修桥。`)
  await pressButton(phone, "提交")
  await seeText(phone, "名单中没有或有同名的发言人：查无此")
  await lookAt(phone, "bulletin-recorder")
  await phone.goto(linkOf(head?.id ?? ""))
  await phone.getByRole("link", { name: /1 份待您确认/ }).click()
  await lookAt(phone, "bulletin-head")
  await pressButton(phone, "已审阅，确认无误")
  await seeText(phone, "团长已确认")
  await page.reload()
  await lookInBoth(page, "bulletins")
  expect(await readPaper(page, "PDF", "bulletin")).toContain(`记录：苏波审核：${head?.name}`)
})
