/** Drink, tobacco, gifts and sightseeing, as an invoice names them. A hotel (酒店) and a department of tourism are none of them. */
const FORBIDDEN =
  /酒水|[白红啤烟用]酒(?![店楼])|香烟|礼品|礼金|纪念品|土特产|宴请|游览|观光|\b(?:alcohol|wine|liquor|cigarettes?|gifts?|souvenirs?|sightseeing)\b/i

/** Whether an item is one that public money may not pay for, at a meeting or a reception. */
export const isForbiddenExpense = (title: string): boolean => FORBIDDEN.test(title)
