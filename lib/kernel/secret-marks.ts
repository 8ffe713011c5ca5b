const GRADE = "(?:[绝絕机機秘]\\s*密)"
/** 秘密★1年 is how a state secret is marked (GB/T 9704-2012 §7.2.2), wherever it stands. A star in the next cell or line is none. */
const STARRED = new RegExp(`(${GRADE})[^\\S\\r\\n\\t]*[★☆]`)
const BRACKETED = new RegExp(`[【\\[(〔]\\s*(${GRADE})级?\\s*[】\\])〕]`)
/** The grade as a word of its own, which a sentence about keeping secrets does not have. */
const ALONE = new RegExp(
  `(?:^|[\\s_\\-—:\\d]|密级)(${GRADE})级?(?:文?件|材料|资料|函)?(?=$|[\\s_\\-—*·▲\\d(]|\\.[a-z]{2,4}$)`,
  "i",
)
/** Longer lines are running text. */
const SHORT_LINE = 24

function markIn(text: string, patterns: readonly RegExp[]): string | null {
  const plain = text.normalize("NFKC").trim()
  const found = patterns.map((pattern) => pattern.exec(plain)?.[1]).find(Boolean)
  return found?.replace(/\s/g, "") ?? null
}

/** The grade of secrecy with which a title or the name of a file is marked; null when it has none. */
export const markInName = (name: string): string | null => markIn(name, [STARRED, BRACKETED, ALONE])

function markOnPage(text: string): string | null {
  const lines = text.split(/[\r\n]+/).filter((line) => line.replace(/\s/g, "").length <= SHORT_LINE)
  // A Chinese word spaced out on one line is still one word: 保 守 秘 密.
  const closed = lines.map((line) =>
    /^(?:\p{sc=Han}\s+){3,}\p{sc=Han}\s*$/u.test(line) ? line.replace(/\s/g, "") : line,
  )
  return markIn(text, [STARRED]) ?? closed.map(markInName).find(Boolean) ?? null
}

/** The first page that is marked as secret, counted from 1, with its grade. */
export function secretMarkOf(texts: readonly string[]): { page: number; mark: string } | null {
  for (const [at, text] of texts.entries()) {
    const mark = markOnPage(text)
    if (mark) return { page: at + 1, mark }
  }
  return null
}
