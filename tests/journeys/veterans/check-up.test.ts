import type { Page } from "playwright-core"
import { expect, test } from "vitest"
import { openMoreFields } from "@/tests/journeys/steps/more"
import { pick } from "@/tests/journeys/steps/pick"
import { expectPageConsole, openPage, PHONE, useBrowser } from "@/tests/support/browser"
import { rows } from "../steps/database"
import { lookAt, lookInBoth, pressButton, readPaper, seeText, sendDialog } from "../steps/look"
import { signedIn } from "../steps/sign-in"

useBrowser()

const STREETS = ["和平街", "文昌路", "建设路", "滨河小区", "东关村", "干休所"]
const NAMES = [..."赵钱孙李周吴郑"].flatMap((family) =>
  ["德厚", "秀英", "守信", "桂芳", "长庚", "玉梅"].map((given) => family + given),
)
const LIST = [
  "姓名\t家庭住址\t联系电话\t配偶\t注意事项\t健康状况",
  ...NAMES.map((name, at) =>
    [
      name,
      `${STREETS[at % 6]}${at + 1}号`,
      `1390000${7100 + at}`,
      ...(at === 0 ? ["方玉兰", "请先打电话", "装有起搏器"] : []),
    ].join("\t"),
  ),
].join("\n")

const follow = (page: Page, name: string) =>
  page.locator("main").getByRole("link", { name, exact: true }).first().click()
/** Roll, attended, arranged, declined, missing. */
const counted = (page: Page, figures: string) =>
  expect.poll(async () => (await page.getByLabel("人数核对").locator("dd").allTextContents()).join(" ")).toBe(figures)
const requests = async (): Promise<Record<string, string>> => {
  const found = await rows<{ name: string; place: string }>(
    `select person.name, place.name as place from "CarRequest" request join "CarRider" on "requestId" = request.id
     join "Person" person on person.id = "personId" join "Place" place on place.id = "fromId" where state <> 'CANCELLED'`,
  )
  return Object.fromEntries(found.map(({ name, place }) => [name, place]))
}

/** What the dispatcher does on the board of the cars: one veteran gets a car for the way there. */
const giveCar = (name: string) =>
  rows(
    `with request as (select request.* from "CarRequest" request join "CarRider" on "requestId" = request.id
       join "Person" person on person.id = "personId" where name = $1),
     car as (insert into "Vehicle" (id, name, kind, seats, licence) values ('car', '3号车', 'SEDAN', 4, 'C1')),
     trip as (insert into "Trip" (id, year, number, "vehicleId", "startsAt", "endsAt", metres, state)
       select 'trip', 2000, 1, 'car', at - interval '30 minutes', at + interval '10 minutes', 9000, 'PLANNED' from request)
     insert into "TripStop" select 'trip', 0, id, 'OUT', 'PICK_UP', "fromId", at - interval '15 minutes' from request
       union all select 'trip', 1, id, 'OUT', 'DROP_OFF', "toId", at from request`,
    [name],
  )

test("42 veterans are fetched for their check-up, with one refusal, one move and one death in between", async () => {
  const page = await signedIn("zuzhi", "/veterans")
  await pressButton(page, "建立名册")
  await sendDialog(page)
  await pressButton(page, "指定查看人员")
  await page.getByRole("dialog").getByLabel("周海燕").press("Space")
  await sendDialog(page)
  await follow(page, "导入名单")
  await pressButton(page, "粘贴内容")
  await page.getByLabel("粘贴的内容").fill(LIST)
  await pressButton(page, /^读取$/)
  await pressButton(page, "确认导入 42 行")
  await follow(page, "查看名册")
  await seeText(page, "在册42人")
  await lookInBoth(page, "veterans-roll")

  await follow(page, "走访和体检")
  await pressButton(page, "新建走访或体检")
  await page.getByLabel("种类").selectOption("checkUp")
  await page.locator("select[name=repeat]").selectOption("quarter")
  await openMoreFields(page.getByRole("dialog"))
  await page.getByLabel("休息日也安排").check()
  await lookAt(page, "veterans-new-round")
  await sendDialog(page, {
    title: "第一季度体检",
    fromDay: "2026-12-08",
    untilDay: "2026-12-10",
    destination: "县人民医院",
  })
  await counted(page, "42 0 0 0 42")
  const address = page.url()
  await pressButton(page, "结束本轮")
  await sendDialog(page, {}, "仍有42人尚未完成")
  await page.keyboard.press("Escape")
  await pressButton(page, "添加小组")
  await pick(page.getByRole("dialog").getByRole("combobox"), "苏波")
  await sendDialog(page)
  await pressButton(page, "自动安排")
  await sendDialog(page)
  await counted(page, "42 0 0 0 42")
  await seeText(page, "42人的用车申请已交调度员，尚未派车")
  expect(Object.keys(await requests())).toHaveLength(42)
  await giveCar("孙秀英")
  const route = await readPaper(page, "打印全部路线单", "veterans-routes")
  expect([NAMES.filter((name) => !route.includes(name)), route.includes("3号车"), route.includes("起搏器")]).toEqual([
    [],
    true,
    false,
  ])

  await pressButton(page, "更多 · 钱守信")
  await page.getByRole("menuitem", { name: "其他结果" }).click()
  await sendDialog(page, { note: "在外地子女家" })
  await follow(page, "李桂芳")
  await pressButton(page, "修改资料")
  await lookAt(page, "veterans-change")
  await sendDialog(page, { address: "新华路5号" })
  await page.goto(address)
  await follow(page, "赵德厚")
  await pressButton(page, "查看健康情况")
  expect(await page.getByRole("dialog").getByRole("textbox").inputValue()).toBe("装有起搏器")
  await page.keyboard.press("Escape")
  await pressButton(page, "登记去世")
  await sendDialog(page)
  await seeText(page, "删除去世登记")
  await lookInBoth(page, "veterans-person")
  await page.goto(address)
  await counted(page, "41 0 0 1 40")
  await seeText(page, "请重新打印路线单：第1组")
  await seeText(page, /接 \d\d:\d\d 3号车/)
  const asked = await requests()
  expect([Object.keys(asked).length, asked.李桂芳, asked.赵德厚, asked.钱守信]).toEqual([
    40,
    "新华路",
    undefined,
    undefined,
  ])
  await pressButton(page, "生成链接 · 第1组")
  await pressButton(page, "查看链接 · 第1组")
  const link = await page.getByLabel("链接地址").inputValue()
  await page.keyboard.press("Escape")
  await lookInBoth(page, "veterans-round")

  const phone = await openPage({ viewport: PHONE })
  await phone.goto(link.replace(/\/teams\/.*/, ""))
  await phone.getByRole("link", { name: /第一季度体检 · 第1组/ }).click()
  await seeText(phone, "赵德厚已去世")
  await pressButton(phone, "孙秀英")
  await pressButton(phone, "记一条意见")
  await phone.getByLabel("意见或需求").fill("希望报纸送到家里")
  await phone.reload()
  await seeText(phone, "赵德厚已去世")
  expectPageConsole(/ERR_INTERNET_DISCONNECTED/)
  await phone.context().setOffline(true)
  await pressButton(phone, "孙秀英")
  await pressButton(phone, "记一条意见")
  expect(await phone.getByLabel("意见或需求").inputValue()).toBe("希望报纸送到家里")
  await phone.getByLabel("意见或需求").press("Enter")
  await seeText(phone, "1 条记录待上传")
  await lookAt(phone, "veterans-phone")
  await pressButton(phone, /^已体检$/)
  await seeText(phone, "2 条记录待上传")
  await phone.context().setOffline(false)
  await phone.getByText("待上传").first().waitFor({ state: "detached" })

  await page.reload()
  await counted(page, "41 1 0 1 39")
  // She was examined before her day, so she needs no car.
  await seeText(page, "39人的用车申请已交调度员")
  await seeText(page, "希望报纸送到家里")
  await rows(
    `update "RoundStop" set result = 'visited', "ownWay" = true where result <> 'declined' and "personId" not in (select "personId" from "Death")`,
  )
  await pressButton(page, "结束本轮")
  await sendDialog(page)
  await counted(page, "41 40 0 1 0")
  expect(await readPaper(page, "打印名单", "veterans-list")).toContain("应到41人")
  await follow(page, "走访和体检")
  await seeText(page, "第二季度体检")
  await lookAt(page, "veterans-rounds")
})
