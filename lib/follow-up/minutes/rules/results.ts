import { enumerated } from "@/lib/kernel/listed"

// Official papers are written in Chinese, whatever the user's language.

/** A title such as 任命某某为局长, which is no name of a paper. */
const DEED = /^(?:任命|免去|决定|接受|撤销|批准|补选)/
/** What an agenda says is to be done with a paper: 听取和审议, 审查和批准, 讨论通过. */
const PROCEDURE =
  /^(?:(?:听取|审议|审查|讨论|研究|表决|通过)[、和并及与]?(?=..)(?!意见|结果|办法|报告$)){1,4}(?:决定(?=关于))?/
const PAPER = /(?:案|报告|决定|决议|名单|[）》])$/

/** A vote as minutes tell it. `result`: as it is announced, the figures in one sentence and the outcome in the next. */
export function voteInProse({ title, result }: Readonly<Record<"title" | "result", string>>): string {
  const [figures = "", outcome] = result.split("。")
  const tally = enumerated(figures.split("，"))
  const rest = title.replace(PROCEDURE, "").replace(/。$/, "")
  const approves = /^批准.+(?:方案|报告|[预决]算|计划|纲要)(?:（?草案）?)?》?$/.test(rest)
  const matter = approves ? rest.slice("批准".length) : rest
  const verb = approves ? "批准了" : "表决通过了"
  const subject = DEED.test(matter) && !PAPER.test(matter) ? `${matter}的事项` : matter
  return outcome === "通过"
    ? `会议以${tally}，${verb}${subject}。`
    : `会议对${subject}进行了表决，${tally}，${outcome}。`
}

/** A round of an election or a poll. A sentence does not begin with the one of `posts` that was the last to be named. */
export function electionInProse(round: string, sentences: readonly string[], posts: readonly string[] = []): string {
  const longestFirst = posts.toSorted((a, b) => b.length - a.length)
  let current = posts.length === 1 ? posts[0] : undefined
  const shortened = sentences.map((sentence) => {
    const post = longestFirst.find((name) => ["得票", "尚缺"].some((next) => sentence.startsWith(name + next)))
    if (post && post === current) return sentence.slice(post.length)
    current = post ?? current
    return sentence
  })
  return `会议进行了${round}。${shortened.join("")}`
}
