/** The kinds of meetings as stored in version 1 of frozen plans and releases. Free text was stored as written. */
const WORDS_V1: Readonly<Record<string, string>> = {
  报到: "REGISTRATION",
  预备会议: "PREPARATORY",
  全体会议: "PLENARY",
  主席团会议: "PRESIDIUM",
  代表团会议: "DELEGATION",
  专门会议: "COMMITTEE",
  用餐: "MEAL",
  其他: "OTHER",
}

/** Converts a meeting of version 1: its kind becomes an identifier. */
export const kindSinceV2 = <T extends { kind: string }>(meeting: T): T => ({
  ...meeting,
  kind: WORDS_V1[meeting.kind] ?? meeting.kind,
})
