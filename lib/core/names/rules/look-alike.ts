import { pinyin } from "pinyin-pro"
import { groupedBy } from "@/lib/kernel/grouped"
import { Recent } from "@/lib/kernel/recent"

/** Characters of names that are taken for each other by their shape, or are two forms of one. */
const SHAPES =
  "己已巳 末未 侯候 汩汨 昊吴 晴睛 拴栓 祎袆 冼洗 菅管 荼茶 钰玉 士土 千干于 王玉 天夭 风凤 贞员 斌赋 淑叔 薇微 瑞端 炳柄 宇字 思恩 清请情 磊垒 昱煜 佳住 鸣呜 征証 峰锋烽 莹萤 娟绢 春舂".split(
    " ",
  )

/** A list repeats its characters many times, and looking up a sound is slow. */
const likenesses = new Recent<readonly string[]>(4000)

/** What a character shares with those it is taken for: its sound, and its shape. */
const likenessesOf = (sign: string): readonly string[] =>
  likenesses.get(sign) ??
  likenesses.set(sign, [pinyin(sign, { toneType: "none" }), ...SHAPES.filter((group) => group.includes(sign))])

/** Whether one character is easily written for the other: they sound the same (涌, 勇) or look alike. */
export const looksAlike = (a: string, b: string): boolean => {
  const others = likenessesOf(b)
  return likenessesOf(a).some((likeness) => others.includes(likeness))
}

/** Whether one name may be a slip for the other: they differ only in spaces, or in characters that look or sound alike. */
export function isSlipFor(a: string, b: string): boolean {
  const [first = [], second = []] = [a, b].map((name) => [...name.replace(/\s/g, "")])
  return first.length === second.length && first.every((sign, at) => looksAlike(sign, second[at] ?? ""))
}

/** A name with one of its characters left open. */
export const blanked = (name: string, at: number): string => `${name.slice(0, at)}*${name.slice(at + 1)}`

/** Whether a name is two to four common characters, as all are that can be compared in this way. */
export const isComparable = (name: string): boolean => /^[\u4e00-\u9fff]{2,4}$/.test(name)

/** The names that differ from another in one character, which looks or sounds alike; such names follow each other. In linear time. */
export function lookAlikeNames(names: readonly string[]): string[] {
  const places = [...new Set(names)].filter(isComparable).flatMap((name) => [...name].map((_, at) => ({ name, at })))
  const near = [...groupedBy(places, ({ name, at }) => blanked(name, at))].flatMap(([rest, same]) =>
    same.length > 1
      ? same.flatMap(({ name, at }) =>
          likenessesOf(name.charAt(at)).map((likeness) => ({ name, key: rest + likeness })),
        )
      : [],
  )
  const alike = [...groupedBy(near, ({ key }) => key).values()].filter((same) => same.length > 1)
  return [...new Set(alike.flat().map(({ name }) => name))]
}
