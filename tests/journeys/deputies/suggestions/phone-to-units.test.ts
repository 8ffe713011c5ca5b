import type { Page } from "playwright-core"
import { expect, inject, test } from "vitest"
import { linkToken, linkTokenHash } from "@/lib/core/accounts/rules/link-token"
import { pinyinFull } from "@/lib/core/names/rules/search-key"
import { rows } from "@/tests/journeys/steps/database"
import { lookAt, lookInBoth, openTab, pressButton, readPaper, seeText, sendDialog } from "@/tests/journeys/steps/look"
import { pick } from "@/tests/journeys/steps/pick"
import { signedIn } from "@/tests/journeys/steps/sign-in"
import { openPage, PHONE, useBrowser } from "@/tests/support/browser"
import { wordFile } from "@/tests/support/word-file"

useBrowser()

const follow = (page: Page, name: string | RegExp) => page.locator("main").getByRole("link", { name }).first().click()
const MOTION = "关于保护云溪河的议案"
const ROAD = "关于拓宽通村公路的建议"
const AGAIN = "关于加宽河口村公路的建议"

/** Other deputies of 南坪 whose names nobody else has. */
const colleagues = () =>
  rows<{ id: string; personId: string; name: string }>(
    `select place.id, "personId", person.name from "Participation" place join "Person" person on person.id = "personId"
     join "Group" delegation on delegation.id = "groupId" where "shortName" = '南坪' and category = 'DEPUTY'
       and (select count(*) from "Person" other where other.name = person.name) = 1 order by "listNumber" desc limit 4`,
  )

/** A deputy's standing link, as the office would hand it out. */
async function standingLink(personId: string): Promise<string> {
  const token = linkToken(personId, Buffer.from("journey"))
  await rows(
    `insert into "StandingLink" (id, "personId", "tokenHash", "createdById", "createdAt") values (gen_random_uuid(), $1, $2, 'system', now())`,
    [personId, linkTokenHash(token)],
  )
  return `/s/${token}`
}

test("a suggestion and a motion go from the phone and from Word to the units; the motion falls short, and one item is sent back", async () => {
  const [signer, lead, second, third] = await colleagues()
  if (!signer || !lead || !second || !third) throw new Error("南坪 has too few deputies")
  const desk = await signedIn("zuzhi", "/suggestions")
  await pressButton(desk, "开始征集")
  await sendDialog(desk, { signersNeeded: 3, motionDeadline: "2098-01-14T12:00" })

  await follow(desk, /^代录$/)
  const file = wordFile([
    "代表建议纸",
    ["领衔代表", lead.name],
    ROAD,
    "通村公路只有三米五宽，会车困难。",
    "建议：加宽路面，增设错车道。",
  ])
  await desk
    .getByLabel("从 Word 文件导入")
    .setInputFiles({ name: "建议.docx", mimeType: "application/octet-stream", buffer: file })
  await expect.poll(() => desk.getByLabel("标题").inputValue()).toBe(ROAD)
  await lookAt(desk, "suggestions-entry")
  await pressButton(desk, /^保存$/)
  await seeText(desk, `刚才录入：${ROAD}`)
  await desk.getByLabel("类型").selectOption("motion")
  await pick(desk.getByRole("combobox", { name: "领衔代表" }), lead.name)
  const motion = {
    标题: MOTION,
    案由: "水质下降。",
    案据: "污水直排。",
    方案: "截污。",
    纸质签名的附议代表: `${second.name}、${third.name}`,
  }
  for (const [label, value] of Object.entries(motion)) await desk.getByLabel(label).fill(value)
  await pressButton(desk, /^保存$/)
  await seeText(desk, `刚才录入：${MOTION}`)
  await rows(
    `insert into "MandateChange" (id, "participationId", cause, at, basis) values ('resigned', $1, 'resigned', '2020-01-01', '')`,
    [third.id],
  )
  await follow(desk, "返回列表")
  await seeText(desk, `${third.name}的代表资格已终止`)
  await desk.getByLabel(`选择${ROAD}`).press("Space")
  await pressButton(desk, "审核通过（1）")
  await sendDialog(desk, { subject: "工业交通" })
  // A step clears the ticks.
  const tickAgain = (label: string) => desk.getByLabel(label).and(desk.locator(":not(:checked)")).press("Space")
  await tickAgain(`选择${ROAD}`)
  await pressButton(desk, "交办（1）")
  await sendDialog(desk, { unit: "县交通局" })
  await tickAgain(`选择${ROAD}`)
  await pressButton(desk, "向全体代表公开（1）")
  await sendDialog(desk)

  const phone = await openPage({ viewport: PHONE })
  await phone.goto(inject("demo").delegateLink ?? "")
  await openTab(phone, "建议")
  await follow(phone, "写建议")
  await phone.getByLabel("标题").fill(AGAIN)
  await phone.getByLabel("情况和问题").fill("村里的公路太窄，会车困难。")
  await seeText(phone, "自动保存")
  await phone.locator("#similar").getByText(ROAD).waitFor()
  await phone.reload()
  await phone.getByLabel("具体建议").fill("宽".repeat(5000))
  await pressButton(phone, "正式提交")
  await phone.getByRole("alert").getByText("请删减13字").waitFor()
  expect((await phone.getByLabel("具体建议").inputValue()).length).toBe(5000)
  await phone.getByLabel("具体建议").fill("加宽路面。")
  await phone.getByText("选择代表").press("Enter")
  const filter = phone.getByLabel("按姓名、拼音或单位筛选")
  await filter.fill("zzzz")
  await seeText(phone, "未找到此人")
  expect(await phone.getByRole("checkbox").count()).toBe(0)
  await filter.fill(pinyinFull(signer.name)[0])
  await phone.getByRole("checkbox", { name: new RegExp(`^${signer.name}( |$)`) }).press("Space")
  await lookAt(phone, "suggestions-write")
  await pressButton(phone, "保存草稿并邀请联名")
  await seeText(phone, "草稿已保存")

  const other = await openPage({ viewport: PHONE, locale: "en", javaScriptEnabled: false })
  await other.goto(await standingLink(signer.personId))
  await other.context().addCookies([{ name: "huiwu-locale", value: "en", url: other.url().split("/s/")[0] ?? "" }])
  await other.reload()
  await follow(other, "wait for your signature")
  await follow(other, AGAIN)
  await pressButton(other, "Sign this text")
  await seeText(other, "You have signed.")
  await pressButton(phone, "正式提交")
  await seeText(phone, "已签名（第1版）")
  await lookAt(phone, "suggestions-own-item")

  await desk.reload()
  await follow(desk, AGAIN)
  // The list names the earlier suggestion too.
  await desk.getByRole("heading", { level: 1, name: AGAIN }).waitFor()
  await seeText(desk, ROAD)
  await lookInBoth(desk, "suggestions-item")
  await pressButton(desk, /^退回$/)
  await sendDialog(desk, { reason: "请写明路段" })
  await follow(phone, "返回")
  await seeText(phone, "请写明路段")
  await lookAt(phone, "suggestions-own")
  await follow(phone, AGAIN)
  await follow(phone, "继续修改")
  await phone.getByLabel("具体建议").fill("加宽河口至南坪段路面。")
  await pressButton(phone, "正式提交")
  await seeText(phone, "须重新签名")

  await follow(desk, "返回列表")
  await desk.getByLabel("全选").waitFor()
  await desk.reload()
  await desk.getByLabel("全选").press("Space")
  await pressButton(desk, "转为建议（1）")
  await sendDialog(desk, { reason: "有效联名不足法定人数" })
  await tickAgain("全选")
  await pressButton(desk, "审核通过（1）")
  await sendDialog(desk)
  await follow(desk, "交办清单")
  const leadOf = (title: string) => desk.getByRole("combobox", { name: `主办单位 · ${title}` })
  await seeText(desk, `年“${ROAD}”`)
  await lookInBoth(desk, "suggestions-offers")
  await leadOf(MOTION).fill("县交通局")
  await desk.getByRole("option", { name: "县交通局" }).waitFor()
  await leadOf(MOTION).press("Shift+Enter")
  await desk.keyboard.insertText("县人民政府")
  await desk.getByRole("option", { name: "县人民政府" }).waitFor()
  await desk.keyboard.press("Enter")
  await desk.keyboard.press("Enter")
  expect(await leadOf(AGAIN).evaluate((field) => field === document.activeElement)).toBe(true)
  await desk.keyboard.press("1")
  await seeText(desk, "2 件已选定单位")
  await desk.reload()
  await lookInBoth(desk, "suggestions-hand-over")
  await seeText(desk, "未指定联络员")
  await pressButton(desk, "交办（2）")
  await sendDialog(desk)
  await seeText(desk, "没有待交办的件")
  await follow(desk, "返回列表")
  await seeText(desk, "已交办 3")
  await lookInBoth(desk, "suggestions-desk")
  const followed = await rows<{ title: string; name: string }>(
    `select title, name from "FollowUpItem" join "Unit" unit on unit.id = "unitId" where "sourceKind" = 'suggestion' order by number`,
  )
  expect(followed.map(({ title, name }) => `${title} ${name}`)).toEqual([
    `${ROAD} 县交通局`,
    `${MOTION} 县交通局`,
    `${MOTION} 县人民政府`,
    `${AGAIN} 县交通局`,
  ])
  expect(await readPaper(desk, "审查报告", "suggestions-report")).toContain("经审查，转为建议办理的1件")
  expect(await readPaper(desk, "议案建议目录", "suggestions-catalogue")).toContain("建议（3件）")
  expect(await readPaper(desk, "全部建议纸", "suggestions-sheets")).toContain("加宽河口至南坪段路面")
  await desk.goto("/suggestions/settings")
  await desk.getByLabel("正文最多字数").fill("3000")
  await pressButton(desk, /^保存$/)
  await seeText(desk, "已保存")
  await lookAt(desk, "suggestions-settings")
})
