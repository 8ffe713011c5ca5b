import { normaliseName } from "@/lib/core/names/rules/normalise"
import { partsOutsideBrackets } from "@/lib/kernel/outside-brackets"

/** Two single characters with spaces between them are one name that was set wide: 张　三. */
const WIDE_NAME = /(^|\s)(\p{Script=Han})\s+(\p{Script=Han})(?=$|[\s（(])/gu

/** The names in a line, parted by marks, or by spaces where they are Chinese. A remark in brackets stays with its name. */
export const namesInText = (text: string): string[] =>
  partsOutsideBrackets(text, "、，,；;")
    .flatMap((part) =>
      /\p{Script=Han}/u.test(part) ? part.replace(WIDE_NAME, "$1$2$3").split(/\s+(?![\s（(])/) : [part],
    )
    .map(normaliseName)
    .filter((name) => name !== "")
