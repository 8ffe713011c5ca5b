import { numberOf } from "@/lib/kernel/chinese-number"

export const NUMERAL = "[\\d一二三四五六七八九十]{1,3}"
/** 十九 or 19 → 19. */
export const numeralValue = (text: string): number => Number(/^\d+$/.test(text) ? text : numberOf(text))

const NUMBERED = new RegExp(`主席团第(${NUMERAL})次会议|第(${NUMERAL})次(全体|主席团)会议`, "gu")

/** The numbered meetings that a text names: 第二次全体会议, 主席团第三次会议. `at`: where `words` stand in it. */
export const numberedMeetings = (text: string) =>
  [...text.matchAll(NUMBERED)].map(({ 0: words, 1: first, 2: second, 3: series = "主席团", index: at }) => ({
    words,
    at,
    series,
    number: numeralValue(first ?? second ?? ""),
  }))
