import type { ScriptTemplate } from "../schema/choices"
import { type CustomStep, NEXT_ITEM, NEXT_WITH_SPEAKER, SHOW_OF_HANDS, say } from "./steps"

// What is said and done at a meeting, apart from elections and the oath (election.ts).

/** Who is meeting. The congress hears reports and debates them in its delegations; the others debate on the spot. */
type Audience = "congress" | "presidium" | "committee" | "other"

const count = (address: string) =>
  say("清点人数", 2, `${address}：\n今天的会议{出席情况}`, {
    hand: "出席情况报告单",
    lights: "场灯全亮",
    cues: [{ text: "向主持人递交出席情况报告单", before: 2 }],
  })
const ANTHEM = say("奏唱国歌", 2, "请全体起立，奏唱中华人民共和国国歌。\n（国歌毕）请坐下。", {
  music: "国歌",
  slide: "国旗",
  cues: [{ text: "播放国歌", before: 0 }],
})
const OPEN = say("宣布开幕", 1, "现在我宣布：{大会}开幕！")
const CLOSE = say("宣布闭幕", 2, "大会的各项议程已经进行完毕。现在我宣布：{大会}闭幕！")
const begin = (sentence: string) =>
  say("宣布开会", 2, `${sentence}\n今天的会议有{议程数}项议程：\n{议程}`, { slide: "会标" })
const end = (sentence: string) => say("宣布散会", 1, `今天会议的议程已经进行完毕。${sentence}`, { music: "散会乐曲" })
const UNTIL_NEXT = end("{下次会议}现在散会。")

type Frame = {
  readonly audience: Audience
  readonly before: readonly CustomStep[]
  readonly after: readonly CustomStep[]
}

/** The steps before and after the agenda. */
export const SCRIPT_FRAMES: Readonly<Record<ScriptTemplate, Frame>> = {
  preparatory: {
    audience: "congress",
    before: [count("各位代表"), begin("{大会}的各项筹备工作已经就绪。现在举行{会议}。")],
    after: [UNTIL_NEXT],
  },
  opening: {
    audience: "congress",
    before: [count("各位代表"), OPEN, ANTHEM, { ...begin("现在举行{会议}。"), title: "宣布议程" }],
    after: [UNTIL_NEXT],
  },
  plenary: { audience: "congress", before: [count("各位代表"), begin("现在举行{大会}{会议}。")], after: [UNTIL_NEXT] },
  election: {
    audience: "congress",
    before: [count("各位代表"), begin("现在举行{大会}{会议}。选举期间，请各位代表不要离开会场；列席人员不参加投票。")],
    after: [UNTIL_NEXT],
  },
  closing: {
    audience: "congress",
    before: [count("各位代表"), begin("现在举行{大会}{会议}。")],
    after: [CLOSE, ANTHEM, say("宣布散会", 1, "散会。")],
  },
  presidium: {
    audience: "presidium",
    before: [count("各位主席团成员"), begin("现在举行{大会}{会议}。")],
    after: [end("请各代表团及时传达会议决定的事项。现在散会。")],
  },
  committee: {
    audience: "committee",
    before: [count("各位常委会组成人员、同志们"), begin("现在举行{会议}。")],
    after: [end("现在散会。")],
  },
  award: {
    audience: "other",
    before: [begin("同志们：\n{会议}现在开始。"), ANTHEM],
    after: [end("让我们再次向受表彰的集体和个人表示祝贺！现在散会。")],
  },
  plain: { audience: "other", before: [begin("同志们：\n现在开会。")], after: [end("现在散会。")] },
}

const LECTERN = { mic: "报告席话筒", lights: "报告席面光" }
const item = (script: string, more?: Partial<CustomStep>) => say("{议题}", null, `${NEXT_ITEM}\n${script}`.trim(), more)
export const REPORT = item("请{报告人}作{报告}。", { ...LECTERN, hand: "报告大字本" })
const DEBATE = "请审议，有意见的请发表。"
const VOTE = `现在付表决。${SHOW_OF_HANDS}\n{表决结果}`
const readAndVote = (question: string): CustomStep[] => [
  say("宣读草案", 3, `${NEXT_ITEM}\n请工作人员宣读草案。`, { ...LECTERN, hand: "草案" }),
  say("{议题}", null, `${question}${VOTE}`),
]
const ANY_OBJECTION = "对这个草案有意见的，请发表。\n（稍候）没有其他意见，"

/** Lists that a meeting adopts by a show of hands, although the agenda calls it an election. */
export const BY_HANDS = /^(?:选举|推选).{0,12}(?:主席团|审查委员会)|^推选|^选举(?:大会|本次会议)秘书长/
const DECIDES = /^(?:审议[并和]?|讨论[并和]?)?(?:表决|通过)|^(?:决定|确定|批准)/
/** A budget, a plan or final accounts, which the meeting must approve by a vote. */
const APPROVES = /(?:审查|审议)[和并、]?批准/
/** A motion, a draft decision or the report on deputies' credentials, which a vote ends. A regulation has several readings. */
export const MOVES =
  /^(?:听取[和并、]?)?(?:审议|审查)(?![和并、]?批准|.*条例)(?=.*(?:议案|代表资格.*报告|决定|决议)(?:草案|[（(][^（()）]{1,10}[)）]|》)*$)/
const DEBATE_AND_VOTE = [
  say("{议题}", null, `${NEXT_WITH_SPEAKER}\n${DEBATE}`),
  say("表决", 3, `（审议完毕）现在就{表决事项}进行表决。${SHOW_OF_HANDS}\n{表决结果}`),
]
/** Follows an item that usually has no vote, once one is recorded for it. */
export const FURTHER_VOTE = say("表决", 3, VOTE)
const DEBATES = /^(?:分组)?(?:审议|审查|讨论|酝酿)/

type ItemRule = readonly [pattern: RegExp, steps: readonly CustomStep[], only?: readonly Audience[]]

/** The steps of an agenda item, by the first pattern that its title has, for this audience. One of them takes the item's time. */
export const ITEM_STEPS: readonly ItemRule[] = [
  [/国歌/, [{ ...ANTHEM, minutes: null }]],
  [/^(?:宣布)?(?:大会|会议)?开幕$/, [{ ...OPEN, minutes: null }]],
  [/^(?:宣布)?(?:大会|会议)?闭幕$/, [{ ...CLOSE, minutes: null }]],
  [/颁发.{0,4}(?:任命书|当选证书)/, [item("请有关人员依次上前领取。", { hand: "证书（按名单顺序）" })]],
  [
    /^(?!表决).*(?:任免|任命|免职)/,
    [
      say("任免事项说明", 5, `${NEXT_ITEM}\n请{报告人}作说明。`, { ...LECTERN, hand: "任免议案" }),
      say("{议题}", null, `${DEBATE}\n（审议完毕）现在逐人表决。\n（逐人宣读任免事项后）${SHOW_OF_HANDS}\n{表决结果}`),
    ],
    ["committee"],
  ],
  [BY_HANDS, readAndVote(ANY_OBJECTION)],
  [DECIDES, readAndVote(ANY_OBJECTION)],
  [/^(?:审议|讨论).*(?:草案|名单)/, readAndVote(ANY_OBJECTION), ["presidium"]],
  [
    /颁奖|颁发|^表彰/,
    [
      item("{颁奖名单}", {
        hand: "证书（按领奖顺序）",
        music: "颁奖乐曲",
        cues: [{ text: "引导领奖人到台侧候场", before: 5 }],
      }),
    ],
  ],
  [/^(?:审议|审查)|书面/, [item("有关文件已经印发，会上不再宣读，请各位代表在代表团会议上认真审议。")], ["congress"]],
  [/^分组/, [item("请各位按分组名单到指定会场审议。")]],
  [APPROVES, DEBATE_AND_VOTE, ["committee"]],
  [MOVES, DEBATE_AND_VOTE, ["committee"]],
  [DEBATES, [say("{议题}", null, `${NEXT_WITH_SPEAKER}\n${DEBATE}`)]],
  [/书面/, [item("有关文件已经印发，请审阅。")]],
  [/讲话|致辞|致.{0,2}词/, [item("请{报告人}讲话。", { ...LECTERN, hand: "讲话稿" })]],
  [/宣读/, [item("请{报告人}宣读。", { ...LECTERN, hand: "宣读稿" })]],
  [/^听取.{0,2}(?:审议|审查)/, [REPORT, say("审议", 10, `（报告完毕）${DEBATE}`)], ["presidium", "committee"]],
  [/报告|汇报|说明/, [REPORT]],
  [/./, [say("{议题}", null, NEXT_WITH_SPEAKER)]],
]

/** Steps that an agenda may have as items of their own. They are then left out where they usually stand. */
export const SAID_ONCE: Readonly<Record<string, RegExp>> = {
  奏唱国歌: /^(?!.*宣誓).*国歌/,
  宣布开幕: /^(?:宣布)?(?:大会|会议)?开幕$/,
  宣布闭幕: /^(?:宣布)?(?:大会|会议)?闭幕$/,
  通过监票人名单: /监票人/,
  宣布选举结果: /^(?:宣布|报告).*(?:选举|计票|预选)结果/,
  后续投票: /^(?:宣布|报告).*(?:选举|计票|预选)结果/,
  宣布票决结果: /^(?:宣布|报告).*票决结果/,
  后续票决: /^(?:宣布|报告).*票决结果/,
  宣布测评结果: /^(?:宣布|报告).*测评结果/,
  后续测评: /^(?:宣布|报告).*测评结果/,
  宪法宣誓: /宣誓(?!.{0,4}(?:办法|制度))/,
}
