/** A character with the selectors that choose its form (葛󠄁). They have no width, strokes or sound of their own. */
const SELECTORS = "\\uFE00-\\uFE0F\\u{E0100}-\\u{E01EF}"
const WITH_SELECTORS = new RegExp(`[^${SELECTORS}][${SELECTORS}]*`, "gsu")
const ALL_SELECTORS = new RegExp(`[${SELECTORS}]`, "gu")

/** The characters of a text as a reader counts them: a selector belongs to the character before it. */
export const charactersOf = (text: string): string[] => text.match(WITH_SELECTORS) ?? []

export const withoutSelectors = (text: string): string => text.replace(ALL_SELECTORS, "")

/**
 * Characters without any width: joiners, direction marks, byte order marks, tags. Selectors are not among them, nor are
 * those that shape Mongolian letters.
 */
const INVISIBLE =
  /[\u034F\u00AD\u061C\u115F\u1160\u17B4\u17B5\u200B-\u200F\u202A-\u202E\u2060-\u206F\u3164\uFEFF\uFFA0\uFFF9-\uFFFB\u{E0000}-\u{E007F}]|(?![\t\n\r])\p{Cc}/gu

export const withoutInvisible = (text: string): string => text.replace(INVISIBLE, "")

/** All dots used between the parts of a minority or foreign name. "." and "。" count only between Chinese characters. */
const DOTS = /[·\u0387・･•‧∙⋅˙⸱⸳᛫●◦∘﹒．․ꞏㆍᐧ]/gu

/** One kind of middle dot (U+00B7), however many of whatever kind were written. */
export const withOneDot = (text: string): string => text.replace(DOTS, "·").replace(/·(?:\s*·)+/g, "·")
