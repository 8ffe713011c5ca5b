import { choice } from "@/lib/core/imports/rules/kinds/choice"
import { pastDay } from "@/lib/core/imports/rules/kinds/day"
import { personName, prose, words } from "@/lib/core/imports/rules/kinds/text"
import { UNIT_ROLE, type UnitContext, unitNames } from "@/lib/core/imports/rules/kinds/units"
import type { Columns, List, ValuesOf } from "@/lib/core/imports/schema/list"
import { ITEM_LIMITS } from "../../schema/inputs"
import { type DeadlineContext, deadline } from "./due"
import { STATE_CHOICES, stateIn } from "./state"

export type LedgerContext = DeadlineContext & UnitContext

const { title, text, short, name } = ITEM_LIMITS
const units = unitNames(name)

const columns = {
  number: {
    headings: "编号|督办编号|督办号|督查编号|事项编号|任务编号|文号|Number",
    kind: { ...words(60), fits: () => true },
  },
  ledgerNumber: { headings: "原编号|Former number", kind: { ...words(60), fits: () => true } },
  title: {
    headings:
      "督办事项|事项|事项名称|事项内容|督查事项|交办事项|督办内容|督查内容|交办内容|工作任务|任务|任务名称|任务内容|重点任务|重点工作|工作事项|工作内容|主要任务|整改事项|项目名称|实事项目|标题|Matter",
    kind: words(title),
    needed: true,
    otherwise: "demand",
  },
  demand: {
    headings: "办理要求|要求|工作要求|具体要求|督办要求|批示内容|主要内容|目标任务|工作目标|具体措施|工作措施|Demand",
    kind: prose(text),
    several: true,
  },
  kind: { headings: "来源类别|类别|事项类别|类型|Kind of source", kind: words(short) },
  source: {
    headings:
      "来源|事项来源|任务来源|督办依据|依据|会议名称|会议及时间|会议名称及时间|来源及时间|交办会议|来源会议|Source",
    kind: words(short),
  },
  asker: { headings: "交办人|交办领导|批示领导|批示人|分管领导|责任领导|牵头领导|Asked by", kind: personName(name) },
  supervisor: { headings: "督办人|督办责任人|督查人|督办人员|Supervisor", kind: personName(name) },
  unit: {
    headings:
      "承办单位|责任单位|主办单位|牵头单位|办理单位|落实单位|被督办单位|承办部门|责任部门|牵头部门|责任科室|Responsible unit",
    kind: units,
    needed: true,
    otherwise: "helpers",
    above: true,
  },
  role: UNIT_ROLE,
  owner: { headings: "责任人|承办人|负责人|经办人|联系人|Responsible person", kind: personName(name) },
  helpers: {
    headings: "协办|协办单位|配合|配合单位|会办单位|参与单位|协办部门|配合部门|Helpers",
    kind: units,
    several: true,
  },
  handedOn: {
    headings: "交办日期|交办时间|立项日期|立项时间|批示日期|批示时间|收文日期|登记日期|Handed over on",
    kind: pastDay({ edge: "first" }),
  },
  firstDue: { headings: "首次期限|原定期限|原期限|原定时限|First deadline", kind: deadline },
  due: {
    headings:
      "期限|办理期限|完成时限|办理时限|办结时限|完成期限|时限|截止日期|截止时间|要求完成时间|计划完成时间|办结期限|整改时限|整改期限|反馈时限|时限要求|时间要求|时间节点|完成时间|Deadline",
    kind: deadline,
    needed: true,
  },
  state: {
    headings: "状态|办理状态|是否办结|是否完成|是否销号|完成状态|销号情况|State",
    kind: {
      ...choice(STATE_CHOICES, stateIn),
      betrays: (cell: string) => cell.length > 2 && cell.length < 8 && stateIn(cell) !== undefined,
    },
  },
  progress: {
    headings:
      "进展或结果|进展情况|办理情况|落实情况|完成情况|推进情况|办理结果|最新进展|工作进展|进展|Progress or result",
    kind: prose(text),
    several: true,
  },
  doneOn: {
    headings: "办结日期|办结时间|完成日期|完成时间|实际完成时间|实际完成日期|Done on",
    kind: pastDay({ after: "handedOn", edge: "first" }),
  },
  endedOn: { headings: "销号日期|销号时间|Closed on", kind: pastDay({ after: "handedOn", edge: "first" }) },
} as const satisfies Columns<LedgerContext>

export type LedgerColumns = typeof columns
export type LedgerValues = ValuesOf<LedgerColumns>

/** An office's own ledger of follow-up items. */
export const LEDGER: List<LedgerContext, LedgerColumns> = {
  name: "follow-up",
  words: "followUp.fields",
  action: "follow_up.import",
  columns,
  main: "title",
  most: 20_000,
  derived: "延期次数|亮牌|Extensions|Lamp",
  isGone: (remark) =>
    /^(?:[此该本]?(?:项|事项|任务)?已?(?:取消|撤销|作废|删除)|已?(?:取消|作废)(?:事项|任务))(?:$|[，,。；;（(])/u.test(
      remark,
    ),
}
