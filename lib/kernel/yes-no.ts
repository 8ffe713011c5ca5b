/** What a column asks, where that gives it words of its own: 参会 is a yes to coming, and no answer to anything else. */
export type Question = "comes" | "approved" | "needed"

type Answers = { readonly yes: string; readonly no: string }

/** Words are parted by spaces, and written as `plain` leaves them. */
const ALWAYS: Answers = {
  yes: "是 是的 对 有 √ ✓ ✔ ☑ ✅ 🗸 ∨ y yes true 1",
  no: "否 不 不是 没 没有 无 × ✗ ✘ ✕ ✖ ☒ ❌ ❎ ╳ x n no false 0",
}

const BY_QUESTION: Readonly<Record<Question, Answers>> = {
  comes: {
    yes: "出席 参会 参加 到会 到场 与会 到 已到 实到 已出席 已参会 已参加 已到会 能参加 可参加 可以参加 能出席 可以出席 按时参加 准时参加 按时参会 准时参会 按时出席 准时出席 确认参加 确认参会 确认出席 本人参加 本人参会 本人出席 present attending",
    no: "不出席 不参会 不参加 不到会 未出席 未参会 未参加 未到会 未到 没到 没来 不能出席 不能参会 不能参加 不能到会 无法出席 无法参会 无法参加 无法到会 缺席 缺勤 absent",
  },
  approved: {
    yes: "批准 已批准 已批 准 准假 同意 已同意 通过 已通过 approved",
    no: "不批准 未批准 不批 未批 不准 未准 不予批准 未获批准 未经批准 不同意 未同意 不通过 未通过 驳回 已驳回 rejected",
  },
  needed: { yes: "需 需要 要", no: "不需 不需要 不要 不用 无需 无须" },
}

const tableOf = (...lists: readonly Answers[]): ReadonlyMap<string, boolean> =>
  new Map(
    lists.flatMap(({ yes, no }) => [
      ...yes.split(" ").map((word) => [word, true] as const),
      ...no.split(" ").map((word) => [word, false] as const),
    ]),
  )

const TABLES: Readonly<Record<Question | "any", ReadonlyMap<string, boolean>>> = {
  any: tableOf(ALWAYS),
  comes: tableOf(ALWAYS, BY_QUESTION.comes),
  approved: tableOf(ALWAYS, BY_QUESTION.approved),
  needed: tableOf(ALWAYS, BY_QUESTION.needed),
}

/** Half-width and lower case, without spaces, the selector that phones put behind ✔, brackets around it and a full stop. Of ☑是□否, the ticked word. */
const plain = (text: string): string =>
  text
    .normalize("NFKC")
    .toLowerCase()
    .replace(/\s|\p{Variation_Selector}/gu, "")
    .replace(/[。.!]$/u, "")
    .replace(/^(?:[☑√✓✔■]([^□☐☑]{1,4})[□☐][^□☐☑]{1,4}|[□☐][^□☐☑√✓✔■]{1,4}[☑√✓✔■]([^□☐☑]{1,4}))$/u, "$1$2")
    .replace(/^[([【](.+)[)\]】]$/u, "$1")

/**
 * Whether the whole of a cell says yes or no. Null when it says neither: it is empty, or holds anything more (是，但晚到).
 * A dash, ○ and △ say neither, because each office gives them its own meaning.
 */
export const yesOrNo = (text: string, question?: Question): boolean | null =>
  TABLES[question ?? "any"].get(plain(text)) ?? null
