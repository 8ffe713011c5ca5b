import { issueStandingLink } from "@/lib/core/directory/store/standing-links"
import { previewLedger } from "@/lib/follow-up/follow-up/queries/import"
import type { ItemDraft, MoveDraft } from "@/lib/follow-up/follow-up/schema/inputs"
import { DOER_MOVES } from "@/lib/follow-up/follow-up/schema/item"
import { draftCircular } from "@/lib/follow-up/follow-up/store/circulars"
import { importLedger } from "@/lib/follow-up/follow-up/store/import"
import { openItemIn } from "@/lib/follow-up/follow-up/store/open-item"
import { stepIn } from "@/lib/follow-up/follow-up/store/step"
import { dayAfter } from "@/lib/kernel/when/days"
import { monthsAfter } from "@/lib/kernel/when/period"
import { inTransaction } from "@/lib/platform/db"
import { at, workingDayAfter } from "../days"
import { must } from "../must"
import type { DemoOffice } from "../office"

const UNITS = ["县水利局", "县交通运输局", "县民政局", "县财政局", "县住房和城乡建设局", "县教育局"]
const PLACES = ["城关镇", "北塘乡", "南湖镇", "东岭乡", "西河镇"]
const MATTERS = ["河道清淤", "村道安防设施维修", "敬老院改造", "涉农资金整改", "老旧小区排水改造", "校舍安全排查"]

/** Thirty items of the last months, as an office's own ledger has them. Some were extended, and some late. */
function ledgerFile(today: string) {
  const rows = Array.from({ length: 30 }, (_, index) => {
    const handedOn = dayAfter(today, index * 5 - 190)
    const due = dayAfter(handedOn, 30)
    const doneOn = dayAfter(due, index % 7 === 3 || index % 11 === 5 ? 6 : -(index % 9))
    const dates = [handedOn, due, dayAfter(due, index % 7 === 3 ? 14 : 0), doneOn]
    return [
      `${PLACES[index % 5]}${MATTERS[index % 6]}`,
      "主任会议纪要",
      UNITS[index % 6],
      ...dates,
      "已办结",
      "已完成并通过验收",
    ]
  })
  const text = ["督办事项,来源,承办单位,交办日期,首次期限,期限,办结日期,状态,办理情况", ...rows.map(String)].join("\n")
  return { file: { name: "督办台账.csv", bytes: new TextEncoder().encode(text) }, answers: {} }
}

/** `handed` and the first number of a step: working days from today. */
type Sample = Omit<ItemDraft, "supervisorId"> & { handed: number; steps: readonly (readonly [number, MoveDraft])[] }

function samples(day: (count: number) => string): Sample[] {
  const accepted = (count: number) => [count, { kind: "accept" }] as const
  const asked = { askerName: "徐兰毅", sourceKind: "decision", sourceText: "主任会议纪要" } as const
  return [
    {
      ...asked,
      title: "城东小学周边交通整治",
      unit: "县交通运输局",
      ownerName: "孟凡宁",
      handed: -17,
      deadline: "15个工作日",
      steps: [accepted(-17), [-1, { kind: "urge", text: "请于本周内报送整治结果。" }]],
    },
    {
      title: "养老机构消防隐患整改情况报告",
      sourceKind: "instruction",
      askerName: "崔毅",
      unit: "县民政局",
      handed: -2,
      deadline: "10个工作日",
      steps: [],
    },
    {
      ...asked,
      title: "北塘乡饮水管网维修",
      demand: "恢复3个村正常供水，并向提出问题的代表当面答复。",
      sourceKind: "visit",
      sourceText: "视察北塘乡时表态",
      unit: "县水利局",
      ownerName: "程子杰",
      handed: -24,
      deadline: "15个工作日",
      steps: [
        accepted(-24),
        [-16, { kind: "progress", text: "管材已到，2个村完工。", evidence: "施工日志第12页" }],
        [-11, { kind: "askExtension", text: "冻土无法开挖", deadline: day(2) }],
        [-11, { kind: "extend", approver: "徐兰毅" }],
        [-1, { kind: "done", text: "3个村已通水。", reply: "已向代表当面答复。", evidence: "工程验收单" }],
      ],
    },
    {
      title: "预算执行审议意见的研究处理",
      sourceKind: "opinion",
      sourceText: "常委会会议审议意见",
      unit: "县财政局",
      ownerName: "方振旭",
      handed: -20,
      deadline: "3个月",
      helpers: [{ unit: "县审计局", due: day(10) }],
      checkPoints: [{ day: day(-5), text: "报送整改方案" }],
      steps: [accepted(-20)],
    },
    {
      ...asked,
      title: "代表联络站值班安排",
      unit: "代表工委",
      ownerName: "谢敏",
      handed: -8,
      deadline: "10个工作日",
      steps: [accepted(-8)],
    },
  ]
}

/** A ledger with a past, items of each colour, one that waits to be closed, and last month's circular as a draft. */
export async function followUpItems({ organiser, clerk, today, now }: DemoOffice): Promise<void> {
  const { digest } = must("preview", await previewLedger(organiser, ledgerFile(today), now))
  must("ledger", await importLedger(organiser, { ...ledgerFile(today), digest }, now))
  const day = (count: number): string => workingDayAfter(today, count)
  for (const { handed, steps, ...sample } of samples(day)) {
    const draft = { ...sample, supervisorId: organiser.id }
    const item = must(
      sample.title,
      await inTransaction((tx) => openItemIn(tx, organiser, draft, at(day(handed), "09:00"))),
    )
    for (const [count, move] of steps) {
      const party = DOER_MOVES.some((kind) => kind === move.kind)
        ? ({ kind: "system", name: item.unit } as const)
        : organiser
      must(move.kind, await inTransaction((tx) => stepIn(tx, party, item.id, move, at(day(count), "15:00"))))
    }
  }
  must("link", await issueStandingLink(organiser, { unit: "县水利局" }, now))
  must("circular", await draftCircular(clerk, { month: monthsAfter(today, -1).slice(0, 7) }, now))
}
