import { expect, test } from "vitest"
import { formOfLine } from "@/lib/cars/cars/rules/form"
import { type LineContext, readLine } from "@/lib/cars/cars/rules/line"
import { clockText } from "@/lib/kernel/day-minutes"

const named = (name: string, personId = name) => ({ personId, name })
const place = (name: string, ...otherNames: string[]) => ({ id: name, name, otherNames })

/** Tuesday 9 March 2027, 09:40. */
const CONTEXT: LineContext = {
  now: new Date("2027-03-09T09:40+08:00"),
  zone: "Asia/Shanghai",
  works: () => true,
  baseId: "机关",
  people: [named("徐兰毅"), named("高远"), named("周三"), named("王伟", "first"), named("王伟", "second")],
  places: [place("机关"), place("市人大", "市里"), place("高铁站"), place("南坪镇"), place("三里河")],
}

function summary(line: string): string {
  const read = readLine(line, CONTEXT)
  const when = (clock: typeof read.out) => clock && `${clock.day.slice(5)} ${clockText(clock.minute)}`
  const group = read.groupCount > 0 && `${read.groupName}×${read.groupCount}`
  const flags = [
    read.arrive && "arrive",
    read.shape !== "ONE_WAY" && read.shape,
    when(read.back),
    read.alone && "alone",
  ]
  const doubts = read.doubts.map(({ code, words }) => `?${code}${words && `:${words}`}`)
  return [...read.riderIds, group, when(read.out), `${read.fromId}>${read.toId}`, ...flags, read.purpose, ...doubts]
    .filter(Boolean)
    .join(" ")
}

test.each([
  ["明天上午9点 徐兰毅 去市人大 下午4点回", "徐兰毅 03-10 09:00 机关>市人大 RETURN 03-10 16:00"],
  ["明天上午9点，徐兰毅去市人大，下午4点回", "徐兰毅 03-10 09:00 机关>市人大 RETURN 03-10 16:00"],
  ["明天上午9点徐兰毅去市人大开会，4点返回", "徐兰毅 03-10 09:00 机关>市人大 RETURN 03-10 16:00 开会"],
  ["高远、徐兰毅 3月12日 14:00 去南坪镇调研 17:00回 车等", "高远 徐兰毅 03-12 14:00 机关>南坪镇 WAIT 03-12 17:00 调研"],
  ["高远和徐兰毅明天８：３０前往市里", "高远 徐兰毅 03-10 08:30 机关>市人大"],
  ["明天 高远 下午两点半 去南坪镇 不拼车", "高远 03-10 14:30 机关>南坪镇 alone"],
  ["高远 明天9点前到市人大", "高远 03-10 09:00 机关>市人大 arrive"],
  ["高远 明天9点到市人大", "高远 03-10 09:00 机关>市人大 arrive"],
  ["11点 调研组4人 从高铁站到机关", "调研组×4 03-09 11:00 高铁站>机关"],
  ["明天9点到11点 高远等3人 去南坪镇", "高远 随行人员×2 03-10 09:00 机关>南坪镇 RETURN 03-10 11:00"],
  ["明天下午3点 高远 去市人大 后天上午11点回", "高远 03-10 15:00 机关>市人大 RETURN 03-11 11:00"],
  ["周三 明天10点 去三里河", "周三 03-10 10:00 机关>三里河"],
  ["明天9点 高远 去市人大 下午4点回机关", "高远 03-10 09:00 机关>市人大 RETURN 03-10 16:00"],
])("%s is read whole", (line, expected) => {
  expect(summary(line)).toBe(expected)
})

test.each([
  ["明天9点 王伟 去市人大", "03-10 09:00 机关>市人大 ?namesakes:王伟"],
  ["明天9点 高远航 去市人大", "03-10 09:00 机关>市人大 ?unread:高远航"],
  ["明天9点 高远 张三丰 去市人大", "高远 03-10 09:00 机关>市人大 ?unread:张三丰"],
  ["明天9点 高远 去省政府", "高远 03-10 09:00 机关> ?unknownPlace:省政府"],
  ["明天9点 高远 去市人大宾馆", "高远 03-10 09:00 机关> ?unread:宾馆 ?noPlace ?unused:市人大"],
  ["明天9点 高远 去市人大 南坪镇", "高远 03-10 09:00 机关> ?severalPlaces:市人大、南坪镇"],
  ["上午8点 高远 去市人大", "高远 机关>市人大 ?unclearTime:上午8点"],
  ["明天上午 高远 去市人大", "高远 机关>市人大 ?unclearTime:明天上午"],
  ["明天下午3点 高远 去市人大 上午11点回", "高远 03-10 15:00 机关>市人大 RETURN ?noBack ?unused:上午11点"],
  ["明天9点 高远 去市人大 往返", "高远 03-10 09:00 机关>市人大 RETURN ?noBack"],
  ["去市人大", "机关>市人大 ?noRider ?noTime"],
])("in %s nothing is guessed", (line, expected) => {
  expect(summary(line)).toBe(expected)
})

test("the form opens with the name of a place that is not known", () => {
  expect(formOfLine(readLine("明天9点 高远 去省政府", CONTEXT), [])).toMatchObject({ toId: "", toName: "省政府" })
})
