type KindRules = {
  /** Names used in files and by people, the usual one first. Compared case-insensitively. */
  readonly words: readonly [string, ...string[]]
  /**
   * A sitting of the whole congress. It needs a notice, papers and name cards, each with an owner.
   */
  readonly plenary: boolean
  /** Everybody who attends has an assigned seat. False: people come and go. */
  readonly seated: boolean
  /** How it affects meals: it is one, it takes the time of one, or people can drop in at any time. */
  readonly meal: "isMeal" | "takesTime" | "dropIn"
  /** Who sits on the stage unless the seating plan says otherwise. */
  readonly rostrum: "empty" | "executive" | "presidium" | "chairs"
  /**
   * Its place in a session. opens: before all others in the line. line: one after another. debates:
   * discusses what the last plenary heard and the next one decides.
   */
  readonly order: "opens" | "line" | "debates" | "free"
  /** Whose quorum it needs (lib/day/attendance/rules/quorum.ts). event: that of the body whose event it is. */
  readonly quorum: "event" | "committee" | "presidium" | "none"
}

const ORDINARY: Omit<KindRules, "words"> = {
  plenary: false,
  seated: true,
  meal: "takesTime",
  rostrum: "chairs",
  order: "free",
  quorum: "none",
}

/** 会议类型: the properties of each kind. An office's own kinds are free text and behave like OTHER. */
const KINDS = {
  REGISTRATION: { ...ORDINARY, words: ["报到", "签到", "Registration"], seated: false, meal: "dropIn" },
  PREPARATORY: {
    ...ORDINARY,
    words: ["预备会议", "预备会", "Preparatory meeting"],
    plenary: true,
    rostrum: "empty",
    order: "opens",
    quorum: "event",
  },
  PLENARY: {
    ...ORDINARY,
    words: ["全体会议", "全会", "大会全体会议", "Plenary", "Plenary meeting"],
    plenary: true,
    rostrum: "executive",
    order: "line",
    quorum: "event",
  },
  PRESIDIUM: {
    ...ORDINARY,
    words: ["主席团会议", "主席团会", "Presidium", "Presidium meeting"],
    rostrum: "presidium",
    quorum: "presidium",
    order: "line",
  },
  DELEGATION: {
    ...ORDINARY,
    words: ["代表团会议", "代表团全体会议", "分团会议", "Delegation meeting"],
    order: "debates",
  },
  STANDING_COMMITTEE: {
    ...ORDINARY,
    words: ["常委会会议", "常务委员会会议", "Standing committee meeting"],
    quorum: "committee",
  },
  COMMITTEE: { ...ORDINARY, words: ["专门会议", "专门委员会会议", "Committee", "Committee meeting"] },
  TALK: { ...ORDINARY, words: ["演讲", "Talk"] },
  PANEL: { ...ORDINARY, words: ["专题讨论", "Panel"] },
  WORKSHOP: { ...ORDINARY, words: ["工作坊", "Workshop"] },
  BREAK: { ...ORDINARY, words: ["休息", "Break"], seated: false, meal: "dropIn" },
  RECEPTION: { ...ORDINARY, words: ["招待会", "Reception"] },
  MEAL: { ...ORDINARY, words: ["用餐", "就餐", "Meal"], meal: "isMeal" },
  OTHER: { ...ORDINARY, words: ["其他", "其它", "Other"] },
} as const satisfies Record<string, KindRules>

export type MeetingKind = keyof typeof KINDS
export const MEETING_KINDS = Object.keys(KINDS).filter(isMeetingKind)

export function isMeetingKind(kind: string): kind is MeetingKind {
  return Object.hasOwn(KINDS, kind)
}

/** The properties of a kind. Free text behaves like OTHER. */
export const kindRules = (kind: string): KindRules => KINDS[isMeetingKind(kind) ? kind : "OTHER"]

/** Whether people must be in their places when it begins. Not for registration and meals, where they come and go. */
export const beginsTogether = (kind: string): boolean => kindRules(kind).seated && kindRules(kind).meal !== "isMeal"

/** True for meals and breaks, and for a registration that has no room. */
export const isPause = ({ kind, roomId }: { readonly kind: string; readonly roomId?: string | null }): boolean =>
  kind === "BREAK" || (kind === "REGISTRATION" && roomId === null) || kindRules(kind).meal === "isMeal"

/** True for 全体会议 and 预备会议. */
export const isPlenary = ({ kind }: { readonly kind: string }): boolean => kindRules(kind).plenary

/** What files and people call the kinds that are plenary. */
export const PLENARY_WORDS = MEETING_KINDS.flatMap((kind) => (isPlenary({ kind }) ? kindRules(kind).words : []))

const BY_WORD = new Map(
  MEETING_KINDS.flatMap((kind) => KINDS[kind].words.map((word): [string, MeetingKind] => [word.toLowerCase(), kind])),
)

/** What kinds are called besides the usual words: name in lower case → kind (lib/core/meetings/queries/kind-names.ts). With null, the name stays free text. */
export type KindNames = Readonly<Record<string, string | null>>

/**
 * The kind named by a text ("全体会议" → PLENARY). `names` take precedence over the usual words. Unknown text is returned
 * trimmed.
 */
export const kindFromWords = (words: string, names: KindNames = {}): string => {
  const text = words.trim()
  const name = text.toLowerCase()
  if (Object.hasOwn(names, name)) return names[name] ?? text
  return isMeetingKind(text) ? text : (BY_WORD.get(name) ?? text)
}

/** The last word decides: "Annual dinner" is a meal, and "Dinner committee" is not. */
const EVERYDAY_TITLES: readonly (readonly [RegExp, MeetingKind])[] = [
  [
    /^(?:\w+ (?:and |& )?)?(?:registration|check-in|sign-in)(?:$|,| (?:opens|desk|and|&)(?: |$))|(?:报到|签到)$/i,
    "REGISTRATION",
  ],
  [
    /^(?:[\w'’&/-]+ ){0,2}(?:breakfast|brunch|lunch|luncheon|dinner|supper|banquet)(?: break| (?:and|&) (?:networking|exhibition|posters|awards))?$/i,
    "MEAL",
  ],
  [/(?:[早午中晚用就]餐|[午晚]宴|自助餐)$/, "MEAL"],
  [
    /^(?:[\w'’&/-]+ ){0,2}(?:coffee|tea|refreshments?|break)(?: (?:and|&) (?:networking|exhibition|posters))?$|(?:茶歇|休息)$/i,
    "BREAK",
  ],
  [/^(?:[\w'’&/-]+ ){0,2}(?:reception|drinks)$|(?:酒会|招待会)$/i, "RECEPTION"],
  [/\b(?:workshop|tutorial|masterclass)(?: \w{1,2})?$|工作坊$/i, "WORKSHOP"],
  [/\b(?:panel(?: discussion)?|round ?table)(?: \w{1,2})?$|圆桌(?:论坛|对话|讨论)$/i, "PANEL"],
  [/\b(?:keynote|talks?|lecture)(?: \w{1,2})?$|(?:演讲|讲座|主旨报告)$/i, "TALK"],
]

/** The kind that a title says beyond doubt, up to a colon: 代表报到, 第一次全体会议, 主席团第二次会议, 城关代表团会议：审议报告. An ordinary event also gets everyday kinds. This only proposes a kind at entry. */
export function kindOfTitle(title: string, { followsCongressRules } = { followsCongressRules: true }): string {
  const plain = (title.split(/[:：]/u)[0] ?? "")
    .replace(/[(（][^()（）]{0,20}[)）]|第[\d一二三四五六七八九十]{1,3}次|\s/g, "")
    .replace(/^.{1,20}(?=代表团)/, "")
  const kind = BY_WORD.get(plain.toLowerCase()) ?? "OTHER"
  if (kindRules(kind).order !== "free") return kind
  if (followsCongressRules) return plain.endsWith("报到") ? "REGISTRATION" : "OTHER"
  const head = (title.split(/[:：(（]| [-–—] /u)[0] ?? "").trim()
  return EVERYDAY_TITLES.find(([pattern]) => pattern.test(head))?.[1] ?? "OTHER"
}

/** The name of each kind in the reader's language; see lib/core/meetings/queries/kind-labels.ts. */
export type KindLabels = Readonly<Record<string, string>>

/**
 * The usual Chinese name, for the office's files. Free text is returned unchanged. Pages and printouts use KindLabels
 * instead.
 */
export const usualWord = (kind: string): string => (isMeetingKind(kind) ? KINDS[kind].words[0] : kind)
