/** 城关镇代表团 at the start, 第三组, B组, "Group 2". */
const GROUP_NAME =
  /^[^\s:：(（]{1,20}?代表团|第?[\d一二三四五六七八九十A-Z]{1,3}(?:讨论|审议|小)?组|\b(?:[Gg]roup|[Tt]eam|[Tt]able) (?:\d{1,3}|[A-Z])\b/u
/** "Breakout 2", 分组讨论（二）. */
const NUMBERED =
  /^(break-?out(?: session| room)?|分组(?:讨论|审议|会议))[ (（]+(?:\d{1,3}|[a-z一二三四五六七八九十])[)）]?$/iu
const SEPARATORS = /^[\s:：,，·–—-]{1,5}|[\s:：,，·–—-]{1,5}$|\s?[(（][)）]/gu

/** The word that replaces a group's name at the start of a title. */
function wordForAll(group: string, rest: string): string {
  if (/^[\s:：·–—-]*(?:分[组团]|小组|代表团)|^\s?[:：·–—-]/u.test(rest) && !group.endsWith("代表团")) return ""
  if (group.endsWith("团")) return /^(?:第.{1,3}次)?(?:全体)?会议/u.test(rest) ? "代表团" : "各代表团"
  if (group.endsWith("组")) return "分组"
  return /\b(?:group|team|table|delegation|committee)\b|委员会$/iu.exec(group)?.[0] ?? ""
}

/** Splits a title into the group that meets and the part that other groups would share: 东山镇代表团 and 各代表团审议报告. */
export function splitGroupTitle(title: string, scopeText: string): { group: string; shared: string } {
  const scope = (scopeText.split(/[;；、,，]/u)[0] ?? "").replace(/(?:全体)?(?:代表|成员|委员)$/u, "").trim()
  const named = GROUP_NAME.exec(title)?.[0] ?? ""
  const group = scope.length > 1 && title.includes(scope) && !named.includes(scope) ? scope : named
  if (group === "" || group === "各代表团") {
    const shared = NUMBERED.exec(title)?.[1]
    return shared ? { group: scopeText || title, shared } : { group: scopeText, shared: title }
  }
  const rest = title.replace(group, "")
  const shared = (rest !== "" && title.startsWith(group) ? wordForAll(group, rest) + rest : rest).replace(
    SEPARATORS,
    "",
  )
  return { group, shared: shared.charAt(0).toUpperCase() + shared.slice(1) }
}
