import { singleGaps } from "@/lib/kernel/gaps"
import { VIDEO_SERVICES } from "@/lib/kernel/joining/words"

const NUMBER = "第?[一二三四五六七八九十百]{1,4}号?|第?\\d{1,4}号?|[A-Za-z]-?\\d{0,4}"
const KIND = "会议室|会议厅|接待室|活动室|报告厅|多功能厅|会客厅|贵宾厅|宴会厅|展厅|会场|礼堂|教室|室|厅"
/** 第一会议室, 302, B: a number with or without its kind. */
const NUMBERED = new RegExp(`^(${NUMBER})(${KIND})?$`, "u")
/** The same after a building or floor: 办公楼301会议室. */
const FIRST_NUMBERED = new RegExp(`^(.*?)(${NUMBER})(${KIND})?$`, "u")
const ROOM =
  /(?:室|厅|礼堂|剧场|会场|体育馆|影院)(?:[(（][^()（）]*[)）])?$|\b(?:room|hall|auditorium|ballroom|boardroom|suite)\b/iu

/** Places that are no rooms, as they stand behind a meeting. */
const ELSEWHERE = /(?:[楼层村镇乡]|大厅|会堂|剧院|中心|宾馆|酒店|广场|食堂|餐厅|基地|学校|党校|现场|县委|政府)$/u

/** True for a text that can only be a place: 第一会议室, 302, 三楼大厅. A meeting that ends in such a word is longer. */
export const isPlace = (text: string): boolean =>
  text.length < 24 && (ROOM.test(text) || ELSEWHERE.test(text) || /^[A-Za-z]?-?\d{3,4}$/.test(text))

const ONLINE = new RegExp(
  `^(?:https?://.*|(?:${VIDEO_SERVICES})(?![a-z]).*|(?:仅|可|同步)?(?:线上|网上|网络|在线|远程|云端)(?:视频|同步|直播){0,2}(?:会议|参[会加]|召开|举行|进行)?|(?:视频|电话)会议|(?:also )?(?:online|virtual|remote)(?: meeting| session| event| only)?|hybrid|会议(?:号|id).*)$`,
  "iu",
)

/** True for a program or an address on the network: 腾讯会议, Teams, https://… False for rooms such as 视频会议室. */
export function isOnline(place: string): boolean {
  const text = place.normalize("NFKC").trim().replace(/\s+/g, " ")
  return ONLINE.test(text) && (/^https?:/i.test(text) || !ROOM.test(text))
}

/** 主会场：第一会议室 → 第一会议室. */
const LABEL = /^(?:[主分]会场|会场|地点|会议室|场地)\s*[:：]\s*(?=\S)/u

/** 第一会议室（改至第二会议室） → 第二会议室. */
const MOVED = /^.+?[（(]\s*(?:现?[改调换移]|调整|变更)(?:至|到|为|在)\s*([^()（）]+?)\s*[)）]$/u

/** A remark about an online meeting in brackets: 第一会议室（腾讯会议：123 456） → 第一会议室. */
const withoutRemark = (place: string): string =>
  place
    .replace(LABEL, "")
    .replace(/[(（]([^()（）]*)[)）]\s*$/u, (all, inner: string) => (isOnline(inner) ? "" : all))
    .trim()

/** 第一、第二会议室 → 第一会议室, 第二会议室; 办公楼301、302 → 办公楼301, 办公楼302. Null when the parts are no such list. */
function numberedRooms([head = "", ...others]: readonly string[]): string[] | null {
  const first = FIRST_NUMBERED.exec(head)
  const rest = others.map((part) => NUMBERED.exec(part))
  if (!first || rest.some((part) => part === null)) return null
  const [, before = "", number = "", ownKind] = first
  const kind = rest.at(-1)?.[2] ?? ownKind ?? ""
  if (kind === "" && before === "" && !/^[A-Za-z]?-?\d{3,4}$/.test(number)) return null
  // 一、二号会议室
  const sign = /号$/.test(rest.at(-1)?.[1] ?? "") ? "号" : ""
  const named = (own: string, its: string | undefined): string =>
    its === undefined && kind !== "" && !own.endsWith(sign) ? own + sign + kind : own + (its ?? kind)
  return [before + named(number, ownKind), ...rest.map((part) => before + named(part?.[1] ?? "", part?.[2]))]
}

/** Between rooms that stand close together. A space parts rooms only where a room ends before it. */
const CLOSE =
  /[、/／+＋&]|(?<=[室厅号\d])\s*[和及与]\s*|(?<=[室厅堂])\s+(?=\S*[室厅堂](?:\s|$))|\sand\s|[,，]\s*(?=\d{3,4}(?!\d))/iu
/** A comma also stands between a building and its room. */
const LOOSE = new RegExp(`${CLOSE.source}|[,，]`, "iu")

const partsOf = (text: string, between: RegExp): string[] =>
  text
    .split(between)
    .map((part) => withoutRemark(part.trim()))
    .filter((part) => part !== "" && !isOnline(part))

type IsRoom = (name: string) => boolean

function listedRooms(text: string, isRoom: IsRoom): string[] {
  if (isRoom(text)) return [text]
  const close = partsOf(text, CLOSE)
  const numbered = close.length > 1 ? numberedRooms(close) : null
  if (numbered) return numbered
  const loose = partsOf(text, LOOSE)
  // A single part is the room that stood beside an online place: 第一会议室 + 腾讯会议.
  return loose.length === 1 || loose.every((part) => isRoom(part) || ROOM.test(part)) ? loose : [withoutRemark(text)]
}

/** What an invitation says beside the name of its program: a number, a password, an address. */
const DIAL_IN = /\d{4}|\d{3} \d{3}|[:：]|pass(?:code|word)|密码/iu

/** The rooms behind the name of a program, as Outlook writes a hybrid meeting: "Microsoft Teams Meeting; Library". */
function roomsBehindOnline(text: string, isRoom: IsRoom): string[] {
  return text.split(/[;；\n]/u).flatMap((written, at) => {
    const part = written.replace(/https?:\/\/\S+/giu, "").trim()
    if (part === "") return []
    if (at > 0 && !isOnline(part))
      return DIAL_IN.test(part) && !isRoom(part) && !ROOM.test(part) ? [] : listedRooms(part, isRoom)
    const pieces = part.split(/[()（）|]| [-–] /u).flatMap((piece) => partsOf(piece, LOOSE))
    return pieces.filter((piece) => isRoom(piece) || ROOM.test(piece))
  })
}

/**
 * The rooms a text about a place names, as written and each once. Online meetings have no room, and one text may name
 * several rooms (第一会议室；第二会议室). A text that is no list of rooms is one place (云溪宾馆，第一会议室). `isRoom`: the known
 * rooms, which count before any word.
 */
export function roomsIn(place: string, isRoom: IsRoom = () => false): string[] {
  const text = singleGaps(place.trim()).replace(LABEL, "").replace(MOVED, "$1")
  if (text === "") return []
  if (isRoom(text)) return [text]
  if (isOnline(text)) return [...new Set(roomsBehindOnline(text, isRoom))]
  const parts = partsOf(text, /[;；\n]/u)
  // Calendar programs put a semicolon between places, whatever these are called.
  const isListed = !/[\n\p{sc=Han}]/u.test(text)
  const apart =
    parts.length === 1 || isListed || parts.every((part) => isRoom(part) || ROOM.test(part) || /\d$/.test(part))
  return [...new Set((apart ? parts : [text]).flatMap((part) => listedRooms(part, isRoom)))]
}
