const PLACE = /[省市县区州旗盟]/u

/** What a unit is called without all or part of its place: 清溪县财政局 is 县财政局 and 财政局. */
export function shortFormsOf(name: string): string[] {
  const signs = [...name]
  const starts = signs.flatMap((sign, at) => (PLACE.test(sign) && signs.length - at > 2 ? [at, at + 1] : []))
  return [...new Set(starts)].filter((at) => at > 0).map((at) => signs.slice(at).join(""))
}
