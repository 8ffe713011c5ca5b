import { pinyin } from "pinyin-pro"

/** Characters of names that are taken for each other by their shape, or are two forms of one. */
const SHAPES =
  "己已巳 末未 侯候 汩汨 昊吴 晴睛 拴栓 祎袆 冼洗 菅管 荼茶 钰玉 士土 千干于 王玉 天夭 风凤 贞员 斌赋 淑叔 薇微 瑞端 炳柄 宇字 思恩 清请情 磊垒 昱煜 佳住 鸣呜 征証 峰锋烽 莹萤 娟绢 春舂".split(
    " ",
  )

/** Whether one character is easily written for the other: they sound the same (涌, 勇) or look alike (handbook §5.3). */
export const looksAlike = (a: string, b: string): boolean =>
  SHAPES.some((group) => group.includes(a) && group.includes(b)) ||
  pinyin(a, { toneType: "none" }) === pinyin(b, { toneType: "none" })
