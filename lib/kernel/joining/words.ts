/** The names of video services, as alternatives of a pattern. */
export const VIDEO_SERVICES =
  "microsoft teams|teams|zoom|webex|google meet|skype|jitsi|腾讯会议|钉钉|飞书|企业微信|企微|welink|华为云会议|小鱼易连|好视通"

const ONLINE = new RegExp(
  `^(?:(?:(?:attend|join)(?:s|ing)? )?(?:(?:via |on |by )?(?:${VIDEO_SERVICES})|online|virtual(?:ly)?|remote(?:ly)?)(?: only)?|仅?(?:线上|网上|在线|远程|视频))(?:参[会加训])?$`,
  "iu",
)
const IN_PERSON = /^(?:in.person|on.?site|现场|线下)(?:参[会加])?$/i

/** True if a cell says that somebody attends online, and false for in person. Undefined for any other text. */
export const readsAsOnline = (text: string): boolean | undefined =>
  ONLINE.test(text) ? true : IN_PERSON.test(text) ? false : undefined

/** True if a whole clause of a remark says that somebody attends online: 在外务工，线上参加. */
export const remarksOnline = (remark: string): boolean =>
  remark.split(/[,;.，；。()（）]/u).some((clause) => readsAsOnline(clause.trim()))

const SERVICE = new RegExp(`(?<![a-z])(?:${VIDEO_SERVICES})(?![a-z])`, "iu")

/** The first video service that a text names, as it is written. */
export const findService = (text: string): string | undefined => SERVICE.exec(text)?.[0]

export const speaksOfOnline = (text: string): boolean =>
  SERVICE.test(text) || /meeting id|online|会议号|线上/iu.test(text)
