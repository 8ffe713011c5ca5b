import type { z } from "zod"
import type { runStep } from "../schema"
import type { ScriptTemplate } from "../schema/choices"
// What is said and done at a meeting (handbook §3.3, §3.6, §3.7, §4.7). Scripts are spoken in Chinese, whatever the user's language.

export type CustomStep = Omit<z.input<typeof runStep>, "id">

const chair = { mic: "主持人话筒", hand: "主持词" }
const say = (title: string, minutes: number | null, script: string, more: Partial<CustomStep> = {}): CustomStep => ({
  ...chair,
  title,
  minutes,
  script,
  ...more,
})

const count = (address: string) =>
  say("清点人数", 2, `${address}：\n今天的会议{出席情况}`, {
    hand: "出席情况报告单",
    lights: "场灯全亮",
    cues: [{ text: "向主持人递交出席情况报告单", before: 2 }],
  })
const anthem = say("奏唱国歌", 2, "请全体起立，奏唱中华人民共和国国歌。\n（国歌毕）请坐下。", {
  music: "国歌",
  slide: "国旗",
  cues: [{ text: "播放国歌", before: 0 }],
})
const begin = (sentence: string) =>
  say("宣布开会", 2, `${sentence}\n今天的会议有{议程数}项议程：\n{议程}`, { slide: "会标" })
const end = (sentence: string) => say("宣布散会", 1, `今天会议的议程已经进行完毕。${sentence}`, { music: "散会乐曲" })

/** The steps before and after the agenda. */
export const SCRIPT_FRAMES: Readonly<Record<ScriptTemplate, { before: CustomStep[]; after: CustomStep[] }>> = {
  opening: {
    before: [
      count("各位代表"),
      say("宣布开幕", 1, "现在我宣布：{大会}开幕！"),
      anthem,
      { ...begin("现在举行{会议}。"), title: "宣布议程" },
    ],
    after: [end("{下次会议}现在散会。")],
  },
  plenary: { before: [count("各位代表"), begin("现在举行{大会}{会议}。")], after: [end("{下次会议}现在散会。")] },
  closing: {
    before: [count("各位代表"), begin("现在举行{大会}{会议}。")],
    after: [
      say("宣布闭幕", 2, "大会的各项议程已经进行完毕。现在我宣布：{大会}闭幕！"),
      anthem,
      say("宣布散会", 1, "散会。"),
    ],
  },
  committee: { before: [count("同志们"), begin("现在举行{会议}。")], after: [end("现在散会。")] },
  award: {
    before: [begin("同志们：\n{会议}现在开始。"), anthem],
    after: [end("让我们再次向受表彰的集体和个人表示祝贺！现在散会。")],
  },
  plain: { before: [begin("同志们：\n现在开会。")], after: [end("现在散会。")] },
}

const ITEM = "现在进行第{项次}项议程：{议题}。"
const lectern = { mic: "报告席话筒", lights: "报告席面光" }
const readOut = (paper: string) =>
  say(`宣读${paper}`, 3, `${ITEM}\n请工作人员宣读${paper}。`, { ...lectern, hand: paper })

/** The steps of an agenda item, by the first pattern that its title has. One of them takes the item's time. */
export const ITEM_STEPS: readonly (readonly [RegExp, CustomStep[]])[] = [
  [
    /^(?:审议并?)?(?:表决|通过)|^选举.{0,4}主席团|^推选/,
    [
      readOut("草案"),
      say(
        "{议题}",
        null,
        "现在付表决。赞成的请举手。请放下。\n反对的请举手。请放下。\n弃权的请举手。请放下。\n（宣布表决结果）",
      ),
    ],
  ],
  [
    /^(?:大会|投票)?(?:选举|补选)(?!办法)/,
    [
      say("检查票箱", 3, `${ITEM}\n请监票人清点人数，检查票箱。`, { hand: "选举办法" }),
      say("分发选票", 5, "请工作人员分发选票。", { hand: "选票", cues: [{ text: "请工作人员分发选票", before: 0 }] }),
      say("写票和投票", 15, "请填写选票。总监票人、监票人先投票，然后请各位依次投票。", { music: "投票乐曲" }),
      say("计票", null, "请总监票人报告发出和收回的选票数。现在开始计票。"),
      say("宣布选举结果", 3, "请总监票人报告计票结果。\n（宣布选举结果）", { hand: "计票结果报告单" }),
    ],
  ],
  [
    /宣誓/,
    [
      say("{议题}", null, `${ITEM}\n请全体起立，奏唱国歌。请宣誓人就位。`, {
        hand: "宪法文本和誓词",
        mic: "宣誓台话筒",
        music: "国歌",
      }),
    ],
  ],
  [
    /颁奖|颁发|^表彰/,
    [
      say("{议题}", null, `${ITEM}\n{颁奖名单}`, {
        hand: "证书（按领奖顺序）",
        music: "颁奖乐曲",
        cues: [{ text: "引导领奖人到台侧候场", before: 5 }],
      }),
    ],
  ],
  [/^(?:分组)?(?:审议|审查|讨论|酝酿)/, [say("{议题}", null, `${ITEM}\n请发表意见。`)]],
  [/讲话|致辞|致.{0,2}词/, [say("{议题}", null, `${ITEM}\n请{报告人}讲话。`, { ...lectern, hand: "讲话稿" })]],
  [/宣读/, [say("{议题}", null, `${ITEM}\n请{报告人}宣读。`, { ...lectern, hand: "宣读稿" })]],
  [/报告|汇报|说明/, [say("{议题}", null, `${ITEM}\n请{报告人}作报告。`, { ...lectern, hand: "报告大字本" })]],
  [/./, [say("{议题}", null, ITEM)]],
]
