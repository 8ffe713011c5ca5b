/** Letters that are no plain letter with a mark. */
const LETTERS: Readonly<Record<string, string>> = {
  đ: "d",
  ð: "d",
  ø: "o",
  ł: "l",
  ı: "i",
  ß: "ss",
  æ: "ae",
  œ: "oe",
  þ: "th",
  ŋ: "n",
  ə: "e",
}

/**
 * A text as it is searched: half width, small letters without accents, no spaces, dots, apostrophes or selectors. Müller
 * and ｍｕｌｌｅｒ are "muller", O’Brien is "obrien".
 */
export const folded = (text: string): string =>
  text
    .normalize("NFKD")
    .replace(/[\p{M}\s\u00AD\u061C\u200B-\u200F\u202A-\u202E\u2060-\u206F\uFEFF'’‘ʼ`´"“”.,\-‐-―_·・•‧∙⋅˙⸱●◦｡。]/gu, "")
    .replace(/[\u{E0100}-\u{E01EF}]/gu, "")
    .normalize("NFC")
    .toLowerCase()
    .replace(/[đðøłıßæœþŋə]/g, (letter) => LETTERS[letter] ?? letter)
