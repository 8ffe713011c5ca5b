const CHINESE = /.{0,25}[\p{Script=Han}\u3000-\u303f\uff00-\uffef].{0,25}/gu

/** Each Chinese character or full-width mark in a text, with the words around it. */
export const chineseIn = (text) => [...new Set(text.match(CHINESE) ?? [])]
