import type { Category } from "../../schema"

/** The first match wins: 列席代表 are observers, 特邀代表 guests, 工作人员 staff. */
const CATEGORY_WORDS: readonly (readonly [RegExp, Category])[] = [
  [/列席|observer/i, "OBSERVER"],
  [/特邀|邀请|来宾|嘉宾|老同志|老干部|老领导|离退休|guest|invited|\bvip\b/i, "INVITED"],
  [/旁听|auditor/i, "AUDITOR"],
  [/记者|媒体|新闻|\b(?:press|media)\b/i, "PRESS"],
  [/工作人员|会务人员|服务人员|秘书处|工作组|staff|^(?:organi[sz]er|volunteer|crew)s?$/i, "STAFF"],
  [/代表|出席|deput|delegate|^(?:attendee|participant|member)s?$/i, "DEPUTY"],
]

/** 列席人员 → OBSERVER; null when the text names no category. */
export const categoryIn = (text: string): Category | null =>
  CATEGORY_WORDS.find(([words]) => words.test(text))?.[1] ?? null
