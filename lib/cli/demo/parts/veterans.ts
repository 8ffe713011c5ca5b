import { carRuleOf } from "@/lib/cars/cars/queries/rule"
import { dispatchRequests } from "@/lib/cars/cars/store/dispatch"
import { placeNamed, saveDistance } from "@/lib/cars/cars/store/places"
import { issueStandingLink } from "@/lib/core/directory/store/standing-links"
import { accept } from "@/lib/kernel/outcome"
import { dayAfter } from "@/lib/kernel/when/days"
import { db, inTransaction } from "@/lib/platform/db"
import { newId } from "@/lib/platform/new-id"
import { previewRoll } from "@/lib/veterans/queries/import"
import { veteransOf } from "@/lib/veterans/queries/roll"
import { RIDE_ORIGIN } from "@/lib/veterans/queries/round"
import { TEAM_ORIGIN } from "@/lib/veterans/queries/team-cars"
import type { StopResult } from "@/lib/veterans/schema/phone"
import { type RoundKind, roundInput, USUAL_ROUND } from "@/lib/veterans/schema/round"
import { veteranInput } from "@/lib/veterans/schema/veteran"
import { recordDeath } from "@/lib/veterans/store/deaths"
import { saveHealthReaders } from "@/lib/veterans/store/health"
import { importRoll } from "@/lib/veterans/store/import"
import { onRound } from "@/lib/veterans/store/open"
import { setUpRoll } from "@/lib/veterans/store/roll"
import { closeRound, saveRound } from "@/lib/veterans/store/rounds"
import { shareOutRound, writeResult } from "@/lib/veterans/store/stops"
import { saveTeam } from "@/lib/veterans/store/teams"
import { saveVeteran } from "@/lib/veterans/store/veterans"
import { finishWish, saveWish } from "@/lib/veterans/store/wishes"
import { at, workingDayAfter } from "../days"
import { must } from "../must"
import { type DemoOffice, type Listed, listedIn } from "../office"

const HOSPITAL = "县人民医院"
/** The streets in which they live, each with its minutes by car from the hospital. */
const STREETS = { 和平街: 8, 文昌路: 6, 干休所: 10, 滨河小区: 12, 建设路: 7, 东关村: 18 }
const NAMES =
  "赵德厚 钱秀英 李守信 周桂芳 吴长庚 郑玉梅 冯景山 陈淑珍 褚万年 卫国栋 蒋凤兰 沈克勤 韩树森 杨素琴 朱炳坤 秦兰英 尤宝田 许金凤 何振邦 吕桂枝 施仲良 张玉珍 " +
  "孔繁林 曹秀芝 严济民 华凤仙 金学礼 魏淑贤 陶景文 姜玉环 戚德胜 谢桂香 邹立本 喻秀荣 柏松龄 窦金花 章培元 云素芬 潘维周 葛春英 范崇德 彭月娥 鲁连科"
const SPOUSES: Readonly<Record<string, string>> = {
  赵德厚: "孙玉兰",
  吴长庚: "马秀云",
  韩树森: "方桂珍",
  鲁连科: "苗凤英",
}
const WISHES = [
  "门铃不响，请先打电话；说话请大声。",
  "",
  "",
  "请在上午上门。",
  "",
  "",
  "",
  "住五楼，无电梯，接送时须有人搀扶。",
]
const POSTS = ["副主任", "办公室主任", "工委主任", "调研员", "工委副主任"]

/** The office's list of 43, as a clerk would import it. */
function rollFile() {
  const streets = Object.keys(STREETS)
  const rows = NAMES.split(" ").map((name, index) => [
    name,
    `原${POSTS[index % POSTS.length]}`,
    `${1934 + ((index * 7) % 22)}-${1 + (index % 12)}`,
    `1000001${7100 + index}`,
    `城关镇${streets[index % streets.length]}${12 + index}号`,
    SPOUSES[name] ?? "",
    WISHES[index % WISHES.length],
    index % 3 === 0 ? "《云溪日报》" : "",
    index % 9 === 0 ? "高血压，每日服药" : "",
    index % 22 === 0 ? "离休" : "退休",
    index % 4 === 0 ? "县处级" : "",
  ])
  const text = [
    "姓名,原职务,出生年月,电话,住址,配偶,上门须知,订阅报刊,健康情况,离休或退休,享受待遇",
    ...rows.map(String),
  ].join("\n")
  return { file: { name: "老干部名册.csv", bytes: new TextEncoder().encode(text) }, answers: {} }
}

/** The travel times between the streets, the hospital and the cars' base. */
const enterPlaces = ({ organiser }: DemoOffice) =>
  inTransaction(async (tx) => {
    const { placeId: hospital } = must("hospital", await placeNamed(tx, organiser, HOSPITAL))
    const { baseId } = await carRuleOf(tx)
    for (const [street, minutes] of Object.entries(STREETS)) {
      const { placeId: fromId } = must(street, await placeNamed(tx, organiser, street, { home: true }))
      for (const toId of baseId ? [hospital, baseId] : [hospital])
        must(street, await saveDistance(tx, organiser, { fromId, toId, minutes, kilometres: minutes / 2 }))
    }
    return accept(null)
  })

type Made = {
  byCar?: boolean
  kind: RoundKind
  title: string
  fromDay: string
  untilDay: string
  bring: string
  repeat: string
}

async function makeRound(
  { organiser }: DemoOffice,
  { byCar, ...made }: Made,
  leaders: readonly Listed[],
  now: Date,
): Promise<string> {
  const input = roundInput.parse({
    ...USUAL_ROUND[made.kind],
    ...made,
    destination: made.kind === "checkUp" ? HOSPITAL : "",
  })
  const { roundId } = must(made.title, await saveRound(organiser, input, now))
  for (const [index, { personId }] of leaders.entries()) {
    const team = { roundId, teamId: "", name: `第${index + 1}组`, leaderIds: [personId], others: "", byCar }
    must("team", await saveTeam(organiser, team, now))
  }
  return roundId
}

/** Reports a result for each person of a round for whose place in the roll `resultOf` has one. */
const report = ({ clerk }: DemoOffice, roundId: string, resultOf: (index: number) => StopResult, now: Date) =>
  onRound(clerk, roundId, now, async (open, pageData) => {
    for (const [index, { stop }] of pageData.lines.entries()) {
      const result = resultOf(index)
      const note = result === "declined" ? "在外地子女家" : ""
      must("result", await writeResult(open, pageData, { personId: stop.personId, was: "", result, note }))
    }
    return accept(null)
  })

/** 42 veterans and a surviving spouse, a closed round of visits, a check-up that is under way, and visits to come by car. */
export async function veterans(office: DemoOffice): Promise<void> {
  const { organiser, clerk, today, now } = office
  const long = at(dayAfter(today, -60), "08:00")
  must("roll", await setUpRoll(organiser, { bodyId: "", keeperIds: [clerk.id] }))
  must("readers", await saveHealthReaders(organiser, { userIds: [clerk.id] }, long))
  const { digest } = must("preview", await previewRoll(clerk, rollFile(), long))
  must("import", await importRoll(clerk, { ...rollFile(), digest }, long))
  must("places", await enterPlaces(office))
  const roll = await veteransOf(db())
  const inWheelchair = veteranInput.parse({ ...roll[7], wheelchair: true, escort: true })
  must("needs", await saveVeteran(clerk, inWheelchair, long))
  const death = { day: dayAfter(today, -70), spouseName: "苗凤英", spousePhone: "", asked: [], goAhead: [] }
  must("death", await recordDeath(clerk, { ...death, personId: must("veteran", roll.at(-1)).personId }, long))

  const leaders = (await listedIn(office.session.eventId, "STAFF")).slice(4, 6)
  for (const { personId } of leaders) must("link", await issueStandingLink(organiser, { personId }, long))
  const lastDay = workingDayAfter(today, -25)
  const visits = {
    title: "老干部走访慰问",
    fromDay: workingDayAfter(lastDay, -1),
    untilDay: lastDay,
    bring: "慰问信、慰问品",
  }
  const visitsId = await makeRound(office, { ...visits, kind: "festival", repeat: "none" }, leaders, long)
  must("tours", await shareOutRound(organiser, { roundId: visitsId, anew: false }, long))
  must("visits", await report(office, visitsId, (index) => (index === 17 ? "declined" : "visited"), long))
  const wishIds = [newId(), newId()]
  for (const [index, text] of ["希望报纸送到家里", "请协助办理异地就医备案"].entries()) {
    const people = {
      personId: must("veteran", roll[index]).personId,
      ownerIds: [must("owner", leaders[index]).personId],
    }
    const wish = {
      ...people,
      wishId: wishIds[index] ?? "",
      roundId: visitsId,
      text,
      dueDay: index === 0 ? lastDay : dayAfter(today, 6),
    }
    must("wish", await saveWish(clerk, wish, long))
  }
  must(
    "wish done",
    await finishWish(clerk, { wishId: wishIds[0] ?? "", done: true, result: "已改为每周送报上门" }, long),
  )
  must("closed", await closeRound(organiser, { roundId: visitsId }, at(lastDay, "17:00")))

  const days = { fromDay: workingDayAfter(today, -1), untilDay: workingDayAfter(today, 4) }
  const checkUp = {
    ...days,
    kind: "checkUp",
    title: "老干部季度体检",
    bring: "身份证、医保卡",
    repeat: "quarter",
  } as const
  const roundId = await makeRound(office, checkUp, leaders, now)
  must(
    "check-up",
    await report(office, roundId, (index) => (index === 17 ? "declined" : index > 21 ? "visited" : ""), now),
  )
  // The next working day is left to the leaders' requests on the dispatch board.
  must("pick-up", await shareOutRound(organiser, { roundId, anew: false }, at(workingDayAfter(today, 1), "12:00")))
  const firstDay = { originKind: RIDE_ORIGIN, at: { lt: at(workingDayAfter(today, 3), "00:00") } }
  const requestIds = (await db().carRequest.findMany({ where: firstDay })).map(({ id }) => id)
  must("cars", await inTransaction((tx) => dispatchRequests(tx, organiser, requestIds, now)))

  const coming = { title: "节前走访慰问", fromDay: workingDayAfter(today, 8), untilDay: workingDayAfter(today, 9) }
  const comingId = await makeRound(
    office,
    { ...visits, ...coming, kind: "festival", repeat: "none", byCar: true },
    leaders,
    now,
  )
  must("tours to come", await shareOutRound(organiser, { roundId: comingId, anew: false }, now))
  const ofTeams = (await db().carRequest.findMany({ where: { originKind: TEAM_ORIGIN } })).map(({ id }) => id)
  must("cars of the teams", await inTransaction((tx) => dispatchRequests(tx, organiser, ofTeams, now)))
}
