const DEATH =
  /(?:已故|去世|逝世|病故|病逝|死亡|离世|过世|辞世|亡故|身故|故去|deceased|died)(?=$|[\s\d，,。；;（(）)]|[于了]|人员|名[单册]|同志|(?:老|离休|退休|离退休)?干部)/iu
export const OF_RELATIVE =
  /老伴|配偶|爱人|丈夫|夫人|妻|其夫|[儿长次独]子|女儿|子女|父|母|家属|遗[属孀]|spouse|wife|husband/iu

/**
 * Whether a remark or a title tells of the person's own death. 老伴已故, 已故老干部遗属 and 不含已故人员 do not. "perhaps": a relative
 * is named in an earlier clause, as in 与女儿同住，2025年去世.
 */
export function deathIn(text: string): "own" | "perhaps" | null {
  const clauses = text.split(/[，,。；;\n]/u)
  const at = clauses.findIndex(
    (clause) => DEATH.test(clause) && !OF_RELATIVE.test(clause) && !/[含除]|未(?:去世|死亡)/u.test(clause),
  )
  if (at < 0) return null
  return !/本人/u.test(clauses[at] ?? "") && clauses.slice(0, at).some((clause) => OF_RELATIVE.test(clause))
    ? "perhaps"
    : "own"
}
