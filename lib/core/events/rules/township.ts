/** True when a title names the congress of a 乡, 民族乡 or 镇, whose deputies need not form delegations (代表法 art. 14). */
export const isTownshipCongress = (title: string): boolean =>
  /[乡镇]\s*(?:第?\s*[\d一二三四五六七八九十]+\s*届)?\s*(?:人大|人民代表大会|人代会)/.test(title)
