import { assemblyOf, isOfCongress } from "@/lib/core/events/rules/assembly"
import { draftSlots, foldSlots, groupRoomTables } from "@/lib/core/meetings/rules/group-slots"
import { listedAs } from "@/lib/core/meetings/rules/roster-index"
import { namesBeside } from "@/lib/core/people/rules/display-names"
import { attachedAmong } from "@/lib/core/people/rules/listed-group"
import { unitAndPost } from "@/lib/core/people/rules/unit-and-post"
import type { SeatName } from "@/lib/core/venues/schema/seat-name"
import { fromMinutes } from "@/lib/kernel/interval"
import { officialHours, officialTime } from "@/lib/kernel/official/dates"
import { weekdaysInWords } from "@/lib/kernel/official/reworded"
import { numberedHeading, paragraphsOf } from "@/lib/kernel/official/text"
import type { Zone } from "@/lib/kernel/zoned"
import { dayLabel, instantOfField } from "@/lib/kernel/zoned"
import { withoutEmptyColumns } from "@/lib/session/documents/rules/fit-to-print"
import type { PlanSnapshot } from "@/lib/session/itineraries/schema"
import type { LetterContent } from "../schema"
import { LETTER_ANNEXES, LETTER_PARTS } from "../schema"
import type { LetterPaper } from "../schema/paper"
import type { LetterContext } from "./draft"
import { letterRecipients, meetingsOfLetter, placeOfMeeting } from "./draft"
import { asksAboutStay } from "./reply"

const HEADINGS = {
  reason: "原因",
  changes: "变更事项",
  time: "时间",
  place: "地点",
  agenda: "议程",
  people: "参加人员",
  registration: "报到",
  requirements: "有关要求",
}

/** The text of a letter, paragraph by paragraph. */
export function letterBody(letter: LetterContent, zone: Zone): LetterPaper["body"] {
  const by = instantOfField(letter.answerBy, zone)
  const parts = [
    ...LETTER_PARTS.map((part) => [HEADINGS[part], letter[part]]),
    ["回执", by ? `请于${officialTime(by, zone)}前报送回执。` : ""],
  ].filter(([, text]) => text)
  return [
    ...paragraphsOf(letter.basis),
    ...parts.flatMap(([heading = "", text = ""], at) => [
      { level: 1, text: numberedHeading(at, heading) },
      ...paragraphsOf(text),
    ]),
  ]
}

const table = (title: string, landscape: boolean, columns: Record<string, number>, rows: string[][], foot = "") => ({
  title,
  landscape,
  rows,
  foot,
  columns: Object.entries(columns).map(([header, width]) => ({ header, width })),
})

function replyForm(withStay: boolean): LetterPaper["tables"][number] {
  const columns = {
    姓名: 5,
    职务: 7,
    手机: 7,
    是否参加: 5,
    请假事由或受托人: 10,
    ...(withStay && { 到达时间: 6, 车牌号: 5, 住宿: 3, 饮食: 3, 随行人数: 5 }),
  }
  const rows = Array.from({ length: 8 }, () => Object.keys(columns).map(() => ""))
  return table("回执", true, columns, rows, `单位（盖章）：${"\u3000".repeat(14)}联络员及电话：`)
}

/** The schedule with one line for each slot. The groups' rooms follow in the same annex, so the annexes keep their numbers. */
function scheduleRows(context: LetterContext, meetingId: string | null): string[][] {
  const { zone } = context.event
  const lines = foldSlots(meetingsOfLetter(context, meetingId), draftSlots(context.plan.meetings))
  const tables = groupRoomTables(lines.flatMap(({ slot }) => slot ?? []))
  const caption = (at: number): string => `分组会场${tables.length > 1 ? at + 1 : ""}`
  return [
    ...lines.map(({ meeting, slot }) => [
      weekdaysInWords(dayLabel(fromMinutes(meeting.from), zone, "zh-CN")),
      weekdaysInWords(officialHours(fromMinutes(meeting.from), fromMinutes(meeting.to), zone)),
      ...(slot
        ? [
            slot.title,
            `见${caption(tables.findIndex(({ slots }) => slots.includes(slot)))}`,
            slot.heading?.scopeText || "分组参加",
          ]
        : [meeting.title, placeOfMeeting(context, meeting), meeting.scopeText]),
    ]),
    ...tables.flatMap(({ slots: [slot] }, at) =>
      (slot?.members ?? []).map(({ meeting, group }, row) => [
        "",
        "",
        row === 0 ? caption(at) : "",
        placeOfMeeting(context, meeting),
        group,
      ]),
    ),
  ]
}

/** The annexes that are made from the plan. Seats are those of the published version; an annex may come out without rows. */
export function annexTables(
  letter: LetterContent,
  context: LetterContext,
  published: PlanSnapshot | undefined,
  seatText: (seat: SeatName) => string,
): LetterPaper["tables"] {
  const isAttached = attachedAmong(isOfCongress(context.event) ? context.plan.participants : [])
  const meetings = meetingsOfLetter(context, letter.meetingId)
  const people = letterRecipients(letter, context)
    .flatMap((id) => listedAs(context.plan.participants, id) ?? [])
    .filter(({ category }) => category !== "STAFF")
    .sort((a, b) => Number(isAttached(a)) - Number(isAttached(b)))
  const [seated] = meetings.flatMap(
    ({ id, title }) =>
      published?.seating
        .filter(({ meetingId }) => meetingId === id)
        .map(({ seats }) => ({ title, seats: new Map(seats.map((seat) => [seat.participationId, seatText(seat)])) })) ??
      [],
  )
  const withSeat = people.filter(({ id }) => seated?.seats.has(id))
  const besideGroup = namesBeside(withSeat, ({ groupName }) => groupName, assemblyOf(context.event))
  const besidePost = namesBeside(
    people,
    ({ groupName, unit, post }) => [groupName, unit, post].join("\n"),
    assemblyOf(context.event),
  )
  const byGroup = isOfCongress(context.event)
  const group = byGroup ? "代表团" : "会内职务"
  const tables = {
    schedule: () =>
      table(
        "会议日程",
        true,
        { 日期: 12, 时间: 8, 内容: 16, 地点: 10, 参加人员: 10 },
        scheduleRows(context, letter.meetingId),
      ),
    list: () => ({
      ...table(
        "参加人员名单",
        false,
        { 序号: 3, 姓名: 6, [group]: 9, 单位及职务: 16 },
        people.map((person, at) => [
          `${at + 1}`,
          besidePost.get(person.id) ?? "",
          byGroup
            ? `${person.groupName}${isAttached(person) ? `（${person.category === "OBSERVER" ? "列席" : "随团"}）` : ""}`
            : person.duty,
          unitAndPost(person),
        ]),
      ),
      people: people.map(({ id }) => id),
    }),
    receipt: () => replyForm(asksAboutStay(context, letter.meetingId)),
    seats: () => ({
      ...table(
        `${seated?.title ?? ""}座次表`,
        false,
        { 姓名: 6, [group]: 9, 座位: 9 },
        withSeat.map(({ id, groupName, duty }) => [
          besideGroup.get(id) ?? "",
          byGroup ? groupName : duty,
          seated?.seats.get(id) ?? "",
        ]),
      ),
      people: withSeat.map(({ id }) => id),
    }),
  }
  return LETTER_ANNEXES.filter((annex) => letter.annexes.includes(annex)).map((annex) =>
    annex === "receipt" ? tables[annex]() : withoutEmptyColumns(tables[annex]()),
  )
}
