import { groupedBy } from "../grouped"

/** The hosts of each video service, and the paths on them that open a meeting. Their other pages give phone numbers, help or settings. */
const SERVICES: readonly { readonly hosts: RegExp; readonly joins: readonly RegExp[] }[] = [
  {
    hosts: /(?:^|\.)(?:teams\.(?:microsoft\.(?:com|us)|live\.com|cloud\.microsoft|microsoftonline\.cn)|aka\.ms)$/,
    joins: [/^\/l\/meetup-join\//, /^\/meet\/\d/, /^\/dl\/launcher\//],
  },
  { hosts: /(?:^|\.)(?:zoom\.(?:us|com|com\.cn)|zoomgov\.com)$/, joins: [/^\/(?:j|w|my)\/./, /^\/wc\/.*\d/] },
  {
    hosts: /^(?:(?:meet|support|calendar)\.google\.com|tel\.meet)$/,
    joins: [/^\/[a-z]{3}-[a-z]{4}-[a-z]{3}\/?$/, /^\/lookup\/./],
  },
  {
    hosts: /(?:^|\.)webex\.com(?:\.cn)?$/,
    joins: [/\/[je]\.php$/, /^\/(?:meet|join|m)\/./, /^\/wbxmjs\/joinservice\//],
  },
  { hosts: /^(?:meeting\.tencent|voovmeeting)\.com$/, joins: [/^\/(?:dm|dw|s|p)\/./] },
]
/** Meet's list of phone numbers has the path of its meeting. */
const NEVER_JOINS = "tel.meet"

/** A link ends at a space, a quotation mark or Chinese punctuation. Meet shows its own without a scheme. */
const LINK = /(?:https?:\/\/|(?<![\w./@%-])(?=meet\.google\.com\/))[^\s<>"“”，。；、（）【】]+/giu
const SENTENCE_MARKS = ".,;:!?)]"

function parse(link: string): URL | null {
  try {
    return new URL(link)
  } catch {
    return null
  }
}

/** The pattern by which a service's link opens a meeting. Null for its other pages, and undefined for an unknown service. */
function findJoinPattern(link: string): RegExp | null | undefined {
  const url = parse(link)
  const service = url && SERVICES.find(({ hosts }) => hosts.test(url.hostname))
  if (!service) return undefined
  return (url.hostname !== NEVER_JOINS && service.joins.find((join) => join.test(url.pathname))) || null
}

/** "join" opens a meeting, "other" is another page of a video service, and "unknown" may be either. */
export function classifyLink(link: string): "join" | "other" | "unknown" {
  const pattern = findJoinPattern(link)
  return pattern ? "join" : pattern === null ? "other" : "unknown"
}

/** Outlook and Gmail send links through a redirect of their own, which holds the address in a parameter. */
function unwrap(link: string): string {
  const parameters = parse(link)?.searchParams
  const inner = parameters?.get("url") ?? parameters?.get("q") ?? ""
  return classifyLink(link) === "unknown" && classifyLink(inner) !== "unknown" && !/\s/.test(inner) ? inner : link
}

function tidy(match: string): string {
  let end = match.length
  while (end > 0 && SENTENCE_MARKS.includes(match.charAt(end - 1))) end--
  return unwrap((/^https?:/i.test(match) ? "" : "https://") + match.slice(0, end))
}

export const findLinks = (text: string): string[] => [...new Set(text.match(LINK)?.map(tidy))].filter(parse)

export const replaceLinks = (text: string, mark: string): string => text.replace(LINK, mark)

/** The links that may open the meeting: one if that is certain. An invitation can give its meeting's address in several forms. */
export function chooseJoinLinks(links: readonly string[]): string[] {
  const joins = links.filter((link) => classifyLink(link) === "join")
  const [first] = joins
  if (!first) return links.filter((link) => classifyLink(link) === "unknown")
  const key = (link: string): string => {
    const { host, pathname, searchParams } = new URL(link)
    return `${host}${pathname.toLowerCase()} ${searchParams.get("MTID")}`
  }
  const isOneService = joins.every((link) => new URL(link).host === new URL(first).host)
  const rivals = joins.filter((link) => !isOneService || findJoinPattern(link) === findJoinPattern(first))
  return Array.from(groupedBy(rivals, key).values(), ([link = ""]) => link)
}
