import { needsFrom } from "@/lib/core/people/rules/needs"

/** 清真餐 is halal. Longer words stay as they are, because they may say more, such as an allergy. */
export const dietOfWords = (words: string): string => (words.length <= 3 && needsFrom(words).diet) || words
