import { expect, test } from "vitest"
import { formOfLine } from "@/lib/cars/cars/rules/form"
import { type LineContext, readLine } from "@/lib/cars/cars/rules/line"
import { clockText } from "@/lib/kernel/day-minutes"

const person = (name: string, post: string, personId = name) => ({ personId, name, post })
const place = (name: string, ...otherNames: string[]) => ({ id: name, name, otherNames })

/** Tuesday 9 March 2027, 07:00. */
const CONTEXT: LineContext = {
  now: new Date("2027-03-09T07:00+08:00"),
  zone: "Asia/Shanghai",
  works: () => true,
  baseId: "机关",
  people: [
    person("赵国华", "主任"),
    person("赵明", "副主任"),
    person("赵小燕", "主任科员"),
    person("孙立军", "党组成员、副主任"),
    person("欧阳平", "秘书长"),
    person("高远", "办公室主任"),
    person("何小敏", ""),
    person("王伟", "科长", "王伟甲"),
    person("王伟", "局长", "王伟乙"),
  ],
  places: "机关 市人大 省人大 高铁站 机场 南坪镇 医院 李家村 高远家 县委党校 青石镇"
    .split(" ")
    .map((name) => place(name)),
}

function summary(line: string, context: LineContext = CONTEXT): string {
  const read = readLine(line, context)
  return [
    ...read.riderIds,
    read.groupCount > 0 && `${read.groupName}×${read.groupCount}`,
    read.out && clockText(read.out.minute),
    `${read.fromId}>${read.toId}`,
    read.arrive && "arrive",
    read.shape !== "ONE_WAY" && read.shape,
    read.back && clockText(read.back.minute),
    read.purpose,
    ...read.doubts.map(({ code, words, among }) => `?${code}${words && `:${words}`}${among ? `=${among}` : ""}`),
  ]
    .filter(Boolean)
    .join(" ")
}

test.each([
  ["明天9点孙主任去市人大", "孙立军 09:00 机关>市人大"],
  ["孙副主任明天9点去市人大开会", "孙立军 09:00 机关>市人大 开会"],
  ["明天9点 赵副主任 去市人大", "赵明 09:00 机关>市人大"],
  ["明天9点 国华主任 去南坪镇调研", "赵国华 09:00 机关>南坪镇 调研"],
  ["明天9点 赵国华主任去南坪镇", "赵国华 09:00 机关>南坪镇"],
  ["明天9点 孙立军同志去南坪镇", "孙立军 09:00 机关>南坪镇"],
  ["明天9点欧阳秘书长去市人大", "欧阳平 09:00 机关>市人大"],
  ["明天9点 王伟局长 去市人大", "王伟乙 09:00 机关>市人大"],
  ["明天9点 王科长 去市人大", "王伟甲 09:00 机关>市人大"],
  ["明天9点孙主任和高主任去南坪镇，11点回", "孙立军 高远 09:00 机关>南坪镇 RETURN 11:00"],
  ["明天9点 孙主任、高远2人 去南坪镇", "孙立军 高远 09:00 机关>南坪镇"],
  ["明天9点 孙主任一行3人 去南坪镇", "孙立军 随行人员×2 09:00 机关>南坪镇"],
  ["明天9点 高远陪孙主任去南坪镇", "高远 孙立军 09:00 机关>南坪镇"],
  ["麻烦安排一辆车，明天9点送孙主任去高铁站，谢谢", "孙立军 09:00 机关>高铁站"],
  ["明天9点去高铁站送孙立军", "孙立军 09:00 机关>高铁站"],
  ["明天9点 高远 去医院看望孙主任", "高远 09:00 机关>医院 看望孙主任"],
  ["明天9点 高远 去医院看望孙立军", "高远 09:00 机关>医院 看望孙立军"],
  ["明天10点去高铁站接孙立军", "孙立军 10:00 高铁站>机关"],
  ["明天10点到高铁站接孙主任", "孙立军 10:00 高铁站>机关"],
  ["明天10点前到机场接孙主任回机关", "孙立军 10:00 机场>机关"],
  ["明天下午3点 高铁站接孙立军到市人大", "孙立军 15:00 高铁站>市人大"],
  ["明天10点在高铁站接孙立军，送到南坪镇", "孙立军 10:00 高铁站>南坪镇"],
  ["明天10点去高铁站接孙立军回来", "孙立军 10:00 高铁站>机关"],
  ["明天10点从机关去高铁站接孙立军", "孙立军 10:00 高铁站>机关"],
  ["明天10点去高铁站接调研组4人", "调研组×4 10:00 高铁站>机关"],
  ["明天10点 接孙立军 从高铁站到机关", "孙立军 10:00 高铁站>机关"],
  ["明天10点 高远 去南坪镇接待选民", "高远 10:00 机关>南坪镇 接待选民"],
  ["明天8点 孙立军 从家去机关", "孙立军 08:00 home>机关"],
  ["明天8点孙主任从家里出发去市人大", "孙立军 08:00 home>市人大"],
  ["明天8点去家里接孙主任", "孙立军 08:00 home>机关"],
  ["明天8点到孙主任家接他去高铁站", "孙立军 08:00 home>高铁站"],
  ["明天8点从高远家去机关", "高远 08:00 home>机关"],
  ["今天下午6点送孙主任回家", "孙立军 18:00 机关>home"],
  ["明天晚上8点去机场接孙主任回家", "孙立军 20:00 机场>home"],
  ["明天8点 孙立军 从家去市人大 下午5点回家", "孙立军 08:00 home>市人大 RETURN 17:00"],
  ["麻烦安排个车，明天9点孙主任去市人大", "孙立军 09:00 机关>市人大"],
  ["明天去高铁站接孙主任，10点半到站", "孙立军 10:30 高铁站>机关"],
  ["明天10点半到站，派个车去高铁站接孙主任", "孙立军 10:30 高铁站>机关"],
  ["明天10点去高铁站接孙立军再去市人大", "孙立军 10:00 高铁站>市人大"],
  ["明天9点 高远 去李家村", "高远 09:00 机关>李家村"],
])("%s is understood", (line, expected) => {
  expect(summary(line)).toBe(expected)
})

test.each([
  ["明天9点赵主任去市人大", "09:00 机关>市人大 ?namesakes:赵主任=赵国华,赵明"],
  ["明天10点去高铁站接赵主任", "10:00 高铁站>机关 ?namesakes:赵主任=赵国华,赵明"],
  ["明天9点 王伟 去市人大", "09:00 机关>市人大 ?namesakes:王伟=王伟甲,王伟乙"],
  ["明天9点 钱主任 去市人大", "09:00 机关>市人大 ?unread:钱主任 ?noRider"],
  ["明天9点 孙局长 去市人大", "09:00 机关>市人大 ?unread:孙局长 ?noRider"],
  ["明天9点 李长孙主任 去市人大", "09:00 机关>市人大 ?unread:李长孙主任"],
  ["明天10点 高远去高铁站接孙立军", "孙立军 10:00 高铁站>机关 ?fetcher:高远"],
  ["明天10点 高远去高铁站接站", "高远 10:00 高铁站>机关 ?fetcher:高远"],
  ["明天10点去汽车站接孙立军", "孙立军 10:00 >机关 ?unknownStart:汽车站"],
  ["明天10点 孙立军 从省政府到机关", "孙立军 10:00 >机关 ?unknownStart:省政府"],
  ["明天10点去高铁站接孙立军去省政府", "孙立军 10:00 高铁站> ?unknownPlace:省政府"],
  ["明天8点 高远、孙立军 从家去机关", "高远 孙立军 08:00 home>机关 ?whoseHome"],
  ["明天10点去高铁站接孙立军 G1234", "孙立军 10:00 高铁站>机关 ?unread:G1234"],
  ["明天9点 孙主任 去市人大 要商务车", "孙立军 09:00 机关>市人大 ?unread:要商务车"],
  ["明天9点 孙主任 去市人大 再去南坪镇", "孙立军 09:00 机关> ?severalPlaces:市人大、南坪镇"],
  ["明天9点孙主任先去青石然后去党校", "孙立军 09:00 机关> ?severalPlaces:青石、党校"],
  ["明天9点孙主任去青石镇再去白鹭乡", "孙立军 09:00 机关>青石镇 ?unknownPlace:白鹭乡 ?severalPlaces:青石镇、白鹭乡"],
  ["孙主任从高铁站去机关，明天10点半到站", "孙立军 10:30 高铁站>机关 ?unknownPlace:站"],
  ["明天8点 孙主任 去市人大 下午5点回家", "孙立军 机关> ?noPlace ?unused:市人大 家 ?unclearTime:明天8点 下午5点"],
  ["明天下午3点 孙主任 去市人大 上午11点回", "孙立军 15:00 机关>市人大 RETURN ?noBack ?unused:上午11点"],
])("about %s the clerk is asked", (line, expected) => {
  expect(summary(line)).toBe(expected)
})

test.each([
  ["明天10点孙立军到省人大，下午3点回", "孙立军 10:00 机关>省人大 arrive RETURN 15:00"],
  ["孙立军明天10点到省人大开会", "孙立军 10:00 机关>省人大 arrive 开会"],
  ["明天10点，孙主任和高远赶到省人大", "孙立军 高远 10:00 机关>省人大 arrive"],
  ["孙主任明天去省人大，10点要到", "孙立军 10:00 机关>省人大 arrive"],
  ["孙主任明天10点要到省人大", "孙立军 10:00 机关>省人大 arrive"],
  ["孙主任明天去省人大开会，10点必须赶到，下午3点回", "孙立军 10:00 机关>省人大 arrive RETURN 15:00 开会"],
  ["孙主任明天去省人大，10点前到", "孙立军 10:00 机关>省人大 arrive"],
  ["孙主任明天去市人大，9点半到会场", "孙立军 09:30 机关>市人大 arrive"],
  ["孙主任从家出发，明天10点到省人大", "孙立军 10:00 home>省人大 arrive"],
  ["孙主任明天8点出发到省人大", "孙立军 08:00 机关>省人大"],
  ["孙主任到省人大开会，明天8点走", "孙立军 08:00 机关>省人大 开会"],
  ["明天10点送孙主任到高铁站", "孙立军 10:00 机关>高铁站 ?leaveOrArrive:明天10点"],
  ["孙主任到省人大开会，明天10点", "孙立军 10:00 机关>省人大 开会 ?leaveOrArrive:明天10点"],
  ["孙主任去省人大，明天10点开会", "孙立军 10:00 机关>省人大 开会 ?leaveOrArrive:明天10点"],
])("in %s the time is one of leaving, one of being there, or asked about", (line, expected) => {
  expect(summary(line)).toBe(expected)
})

test.each([
  ["明天9点孙主任去县委党校讲课", "孙立军 09:00 机关>县委党校 讲课"],
  ["明天9点孙主任去青石镇看项目", "孙立军 09:00 机关>青石镇 看项目"],
  ["明天9点孙主任去青石镇开现场会", "孙立军 09:00 机关>青石镇 开现场会"],
  ["明天9点高远去市人大取会议材料", "高远 09:00 机关>市人大 取会议材料"],
  ["明天9点孙主任带队去南坪镇执法检查", "孙立军 09:00 机关>南坪镇 执法检查"],
  ["明天9点高远去医院看孙主任", "高远 09:00 机关>医院 看孙主任"],
  ["明天9点孙主任要去青石镇听汇报", "孙立军 09:00 机关>青石镇 听汇报"],
  ["明天9点孙主任去青石镇剪彩", "孙立军 09:00 机关>青石镇 剪彩 ?perhapsPurpose:剪彩"],
  ["明天9点孙主任去青石镇卫生院调研", "孙立军 09:00 机关> ?unread:卫生院调研 ?noPlace ?unused:青石镇"],
  ["明天9点孙主任去青石镇看守所", "孙立军 09:00 机关> ?unread:看守所 ?noPlace ?unused:青石镇"],
  ["明天9点孙主任去市人大培训中心", "孙立军 09:00 机关> ?unread:培训中心 ?noPlace ?unused:市人大"],
  ["明天9点孙主任去省政府开会", "孙立军 09:00 机关> 开会 ?unknownPlace:省政府"],
  ["明天9点孙主任去党校讲课", "孙立军 09:00 机关>县委党校 讲课"],
  ["明天9点孙主任去青石，11点回", "孙立军 09:00 机关>青石镇 RETURN 11:00"],
  ["明天11点去党校接孙主任", "孙立军 11:00 县委党校>机关"],
  ["明天9点孙主任去人大", "孙立军 09:00 机关> ?unknownPlace:人大"],
  ["明天9点孙主任去县委", "孙立军 09:00 机关> ?unknownPlace:县委"],
  ["明天9点孙主任去省委党校", "孙立军 09:00 机关> ?unknownPlace:省委党校"],
  ["明天9点孙主任去青石板村", "孙立军 09:00 机关> ?unknownPlace:青石板村"],
  ["明天9点孙主任带何小敏去青石镇", "孙立军 何小敏 09:00 机关>青石镇"],
  ["明天9点孙主任去青石镇看项目带上何小敏", "孙立军 何小敏 09:00 机关>青石镇 看项目"],
  ["明天9点孙主任去青石镇，何小敏随行", "孙立军 何小敏 09:00 机关>青石镇"],
  ["明天10点去高铁站接孙立军，带何小敏", "孙立军 10:00 高铁站>机关 ?fetcher:何小敏"],
  ["明天9点孙主任去青石镇，中午回来", "孙立军 09:00 机关>青石镇 RETURN ?vagueBack:中午"],
  ["明天9点孙主任去青石镇看项目，下午回", "孙立军 09:00 机关>青石镇 RETURN 看项目 ?vagueBack:下午"],
  ["明天9点孙主任去市人大，开完会回来", "孙立军 09:00 机关>市人大 RETURN ?vagueBack:开完会"],
  ["明天9点孙主任去市人大，当天返回", "孙立军 09:00 机关>市人大 RETURN ?vagueBack:当天"],
  ["明天9点孙主任去青石镇，中午12点回来", "孙立军 09:00 机关>青石镇 RETURN 12:00"],
])("%s gives its place, purpose, company and way back", (line, expected) => {
  expect(summary(line)).toBe(expected)
})

test("a start that is not known does not become the destination of the form", () => {
  const form = formOfLine(readLine("明天10点去汽车站接孙立军", CONTEXT), [])
  expect(form).toMatchObject({ fromId: "", toId: "机关", toName: "" })
})

test.each([
  ["明天八点一刻孙主任去市人大，一个小时后回", "2027-03-10", "09:15"],
  ["下午3点孙主任去市人大，半小时后回来", "2027-03-09", "15:30"],
  ["明天9点孙主任去省人大，两天后下午3点回", "2027-03-12", "15:00"],
  ["明天9点孙主任去省人大，后天下午3点回", "2027-03-11", "15:00"],
])("in %s only a span counts from the time of the ride", (line, day, time) => {
  const { back, doubts } = readLine(line, CONTEXT)
  expect([back?.day, back && clockText(back.minute), doubts]).toEqual([day, time, []])
})

test.each([
  ["明天下班后5点半送孙主任回家", "2027-03-10"],
  ["明天送孙主任去市人大", "2027-03-10"],
  ["后天上午孙主任去市人大，大后天回", "2027-03-11"],
  ["周五9点多孙主任去市人大", "2027-03-12"],
  ["明天或后天9点孙主任去市人大", ""],
  ["明天以后孙主任去市人大", ""],
  ["下周孙主任去市人大", ""],
])("the form of %s keeps the day only if that is clear", (line, day) => {
  expect(formOfLine(readLine(line, CONTEXT), [])).toMatchObject({ day, time: "" })
})

test.each([
  ["明天9点孙主任从党校回机关", "孙立军 09:00 县委党校>base"],
  ["明天9点孙主任从党校返回单位", "孙立军 09:00 县委党校>base"],
  ["明天9点孙主任从党校回青石", "孙立军 09:00 县委党校>青石镇"],
  ["明天9点孙主任去党校，11点回机关", "孙立军 09:00 base>县委党校 RETURN 11:00"],
  ["明天9点孙主任从省政府回机关", "孙立军 09:00 >base ?unknownStart:省政府"],
  ["明天9点孙主任去青石镇回访", "孙立军 09:00 base>青石镇 回访 ?perhapsPurpose:回访"],
  ["给欧阳秘书长安排个车，明天9点去市人大", "欧阳平 09:00 base>市人大"],
  ["麻烦帮高远派辆车明天9点去市人大", "高远 09:00 base>市人大"],
])("%s is read where the base has a longer name", (line, expected) => {
  const places = [...CONTEXT.places.slice(1), { id: "base", name: "县人大机关大院", otherNames: [] }]
  expect(summary(line, { ...CONTEXT, baseId: "base", places })).toBe(expected)
})

test.each([
  "不去青石镇了",
  "孙主任明天9点不用车了",
  "取消明天9点孙主任去市人大的车",
  "明天9点孙主任去市人大取消了",
  "孙主任去市人大改到明天10点",
])("%s asks for no new request", (line) => {
  expect(summary(line)).toBe("机关> ?notNew")
})

test("a purpose may speak of a change", () => {
  expect(summary("明天9点孙主任去青石镇检查整改到位情况")).not.toContain("notNew")
})
