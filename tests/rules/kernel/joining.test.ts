import { readdirSync, readFileSync } from "node:fs"
import path from "node:path"
import { expect, test } from "vitest"
import { dialAddress } from "@/lib/kernel/joining/codes"
import { editJoinDetails, pickJoinDetails } from "@/lib/kernel/joining/details"
import { readChosenInvitation, readPasted, withPasted } from "@/lib/kernel/joining/form-edits"
import { extractJoinDetails, LONGEST_INVITATION, readInvitation } from "@/lib/kernel/joining/invitation"
import { collectMovedDetails, withMovedDetails } from "@/lib/kernel/joining/upgrade"
import { growsTooFast } from "@/tests/support/growth"

const FOLDER = path.join(import.meta.dirname, "../../fixtures/invitations")
const sample = (name: string) => readFileSync(path.join(FOLDER, `${name}.txt`), "utf8")
const TEAMS = /^https:\/\/teams\.microsoft\.com\/l\/meetup-join\/19%3ameeting_\S+%22%7d$/

const SAMPLES = {
  "teams-with-dial-in": [
    expect.stringMatching(TEAMS),
    "318 204 557 961",
    "Hq7tR2",
    "+44 20 7946 0321,,604118275# United Kingdom, London · Phone conference ID: 604 118 275#",
  ],
  "teams-without-dial-in": [expect.stringMatching(TEAMS), "352 880 146 073", "Lm4vK9", ""],
  "meet-with-phone": ["https://meet.google.com/qzx-vkwp-jdr", "", "", "(GB) +44 20 7946 0654 PIN: 482 915 337#"],
  "zoom-17-numbers": [
    "https://us02web.zoom.us/j/84105527396?pwd=aW52ZW50ZWRQYXNzY29kZU9uZQ.1",
    "841 0552 7396",
    "602417",
    "+12125550101,,84105527396#,,,,*602417# US (New York)",
  ],
  "tencent-two-links": ["https://meeting.tencent.com/dm/Xk3VqPz7RbTn", "582-316-907", "2468", ""],
  webex: [
    "https://harbor.webex.com/harbor/j.php?MTID=m0a1b2c3d4e5f60718293a4b5c6d7e8f9",
    "2551 234 5678",
    "Xy7pQ2mN (99777266 from phones and video systems)",
    "1-855-555-0130,,25512345678#99777266# United States Toll Free",
  ],
}
const NAMES = readdirSync(FOLDER).map((file) => path.basename(file, ".txt"))
const read = (text: string) => Object.values(readInvitation(text).details)

test.each(NAMES)("the invitation %s gives its four details, however a mail program has passed it on", (name) => {
  const text = sample(name)
  const wrapped = text.replace(
    /https:[^\s<>]+/g,
    (link) => `https://eur01.safelinks.protection.outlook.com/?url=${encodeURIComponent(link)}&data=05`,
  )
  const spaced = text.replaceAll(": ", ":\u00a0\u202a")
  const signed = `Agenda: https://docs.example.org/agenda\n${text}\nAnn Lee | www.example.org\nTel: +44 20 7946 0999`
  for (const variant of [text, text.replaceAll("\n", "\r\n"), wrapped, spaced, signed])
    expect(read(variant)).toEqual(SAMPLES[name])
})

const URL = "https://video.example.cn/dm/AbC123?p=x.1"

test.each([
  [`9:00开会，链接：${URL}，会议号 123456789，密码 1234。`, [URL, "123456789", "1234", ""]],
  [`Join (${URL}).\nMeeting ID: 812 3456 7890, Passcode: aBcDeF`, [URL, "812 3456 7890", "aBcDeF", ""]],
  [`Besprechungs-ID: 318 204 557 961\nKennung: Hq7tR2\n${URL}`, [URL, "318 204 557 961", "Hq7tR2", ""]],
  [
    "meet.google.com/abc-defg-hij\nJoin by phone\n(GB) +44 20 7946 0666\nPIN: 482193775",
    ["https://meet.google.com/abc-defg-hij", "", "", "(GB) +44 20 7946 0666 · PIN: 482193775"],
  ],
  ["Join: meet.google.com/abc-defg-hij", ["https://meet.google.com/abc-defg-hij", "", "", ""]],
  [`${URL}\nMeeting ID: 812 3456 7890\nTime: 14:30\nHost key: 123456`, [URL, "812 3456 7890", "", ""]],
  [
    "Join: https://teams.microsoft.com/meet/3182045579?p=Ab\nSystem reference<https://teams.microsoft.com/l/meetup-join/19>",
    ["https://teams.microsoft.com/meet/3182045579?p=Ab", "", "", ""],
  ],
  [
    "Join the meeting now\nMeeting ID: 352 880 146 073\nhttps://dialin.teams.microsoft.com/x?id=1",
    ["", "352 880 146 073", "", ""],
  ],
])("reads %j", (text, details) => {
  expect(read(text)).toEqual(details)
})

test.each([
  [[URL, "https://example.org/help"]],
  [["https://zoom.us/j/111222333", "https://zoom.us/j/444555666"]],
  [["https://zoom.us/j/111222333", "https://meet.google.com/abc-defg-hij"]],
])("offers the links %j, and takes none", (links) => {
  expect(readInvitation(links.join("\nor "))).toMatchObject({ details: { joinUrl: "" }, choices: links })
})

test.each(NAMES)("no secret of %s stays in a text from which its details are taken", (name) => {
  const { details, rest } = extractJoinDetails(`Bring lunch.\n${sample(name)}\nDoor code: 4711`, "")
  expect(Object.values(details)).toEqual(SAMPLES[name])
  const codes = [details.joinNumber.replace(/\D/g, ""), details.joinPasscode.split(" ")[0]].filter(Boolean)
  expect([...codes, "http"].filter((secret) => rest.replace(/[ -]/g, "").includes(secret))).toEqual([])
  expect(rest).toMatch(/^Bring lunch\.\n.*Door code: 4711$/s)
})

test.each([
  ["Bring lunch\nMeeting ID: 812 3456 7890\nPasscode: aBcDeF", "Bring lunch"],
  ["#会议：512-384-906\n会议密码：0428\n+8675536550000,,512384906# (中国大陆)\n请着正装", "请着正装"],
  ["请着正装，会议号 512384906，密码 0428，提前入会。", "请着正装，提前入会"],
  ["Questions: 312 555 0143\nDoor code: 4711\n#会议：512-384-906", "Questions: 312 555 0143\nDoor code: 4711"],
  [
    "Passcode: 602417\nAsk Tom: +44 7700 900123\nWiFi password: guest2027",
    "Ask Tom: +44 7700 900123\nWiFi password: guest2027",
  ],
  ["+44 7700 900123 Tom", undefined],
  ["Slides at https://example.org/slides Passcode: 602417", "Slides at https://example.org/slides"],
  ["Bring the accounts. If asked, the passcode is 448812.", "Bring the accounts. If asked"],
  ["Bring the accounts. Passcode: 448812. Tea first.", "Bring the accounts, Tea first."],
  ["请着正装，入会密码为0428。", "请着正装"],
  ["The door passcode is 4711. The passcode is coming.", undefined],
  ["Zoom passcode 602417\nBring lunch", "Bring lunch"],
])("of the remarks %j stays %j", (note, rest) => {
  expect(extractJoinDetails(note, URL)?.rest).toBe(rest)
})

test.each([
  ["GB", "+44 20 7946 0321,,84105527396#,,,,*602417# United Kingdom"],
  ["US", "+12125550101,,84105527396#,,,,*602417# US (New York)"],
  ["CN", "+12125550101,,84105527396#,,,,*602417# US (New York)"],
])("an organisation in %s is given the number %s", (country, line) => {
  const text = sample("zoom-17-numbers").replace("• +1 305", "• +44 20 7946 0321 United Kingdom\n• +1 305")
  expect(readInvitation(text, country).details.joinDialIn).toBe(line)
})

test.each([
  [
    "+44 20 7946 0321,,604118275# United Kingdom · Phone conference ID: 604 118 275#",
    "tel:+442079460321,,604118275%23",
  ],
  ["(GB) +44 20 7946 0654 PIN: 482 915 337#", "tel:+442079460654,,482915337%23"],
  ["Ask Tom", ""],
])("the line %j dials %j", (line, address) => {
  expect(dialAddress(line)).toBe(address)
})

test.each([
  ["777777", "+12125550101,,84105527396#,,,,*777777# US (New York)"],
  ["", "+12125550101,,84105527396# US (New York)"],
  ["Roof88", ""],
])("the typed passcode %j takes the old one out of the link, and leaves the line %j", (joinPasscode, joinDialIn) => {
  const { details } = readInvitation(sample("zoom-17-numbers"))
  expect(editJoinDetails(details, { ...details, joinPasscode })).toEqual({
    joinUrl: "https://us02web.zoom.us/j/84105527396",
    joinNumber: "841 0552 7396",
    joinPasscode,
    joinDialIn,
  })
})

test.each([
  ["0131 460 1196 then 841 2290 7731, passcode 650 288", "0131 460 1196 then 841 2290 7731, passcode 700100"],
  ["0131 460 1196, code 650288#", "0131 460 1196, code 700100#"],
  ["0131 650 288 then 650 2881", "0131 650 288 then 650 2881"],
])("a new passcode replaces the old one in the typed line %j", (joinDialIn, expected) => {
  const before = { joinUrl: URL, joinPasscode: "650288", joinDialIn }
  expect(editJoinDetails(before, { joinPasscode: "700100" }).joinDialIn).toBe(expected)
})

test.each([
  ["LINK pw Heron42", "Heron42", ""],
  ["LINK (code is Ochre88)", "code is Ochre88", ""],
  ["Tencent 512-334-908 / 6621 LINK", "Tencent 512-334-908 / 6621", ""],
  ["Bring the roving mic\nLINK\nPassword - Finch19", "Finch19", "Bring the roving mic"],
  ["Teams - ID 312 456 789 012, passcode xY7kQ2 (link to follow)", "xY7kQ2 (link to follow)", ""],
  ["LINK opens at 09:30 on 18/03/2027", "", "opens at 09:30 on 18/03/2027"],
  ["LINK bring your papers", "", "bring your papers"],
  ["线上：LINK 会议号 901 456 227 入会密码 159357，请带学习材料", "159357", "请带学习材料"],
  ["Bring your policy. Join here: LINK", "", "Bring your policy."],
  ["Zoom: LINK bring your papers", "", "bring your papers"],
  ["第一会议室（腾讯会议 612 334 908，密码 369147）", "369147", "第一会议室"],
  ["Boardroom (Zoom 845 9988 7766, passcode Wren55)", "Wren55", "Boardroom"],
  ["778-102-553 密码：258036", "258036", ""],
  ["线上代表单独一组，会议号同上，密码 5566", "5566", "线上代表单独一组，会议号同上"],
  ["腾讯会议：523-418-907 新密码：9753（原密码作废）", "9753", "原密码作废"],
  ["#腾讯会议：688-201-334，密码改为6644，请提前10分钟入会", "6644", "请提前10分钟入会"],
  ["腾讯会议 523418907 密码改为1357", "1357", ""],
  ["LINK\nTeams passcode is Xy7Kp2. Bring the budget", "Xy7Kp2", "Bring the budget"],
  ["LINK\nPasscode changed to 778899", "778899", ""],
  ["LINK\nNew passcode 112233 (was 482913)", "112233 (was 482913)", ""],
  ["LINK\nPlease note that the passcode is now Wren55.", "Wren55", ""],
  ["LINK\nZoom code 445566", "445566", ""],
  ["LINK\nThe wifi password is guest2468", "", "The wifi password is guest2468"],
  ["LINK\nPassword managers and SHA256", "", "Password managers and SHA256"],
  ["LINK or Room 1204", "", "or Room 1204"],
  ["LINK Suite B210", "", "Suite B210"],
  ["LINK，线下在1204会议室", "", "线下在1204会议室"],
  ["LINK，联系电话13800138000", "", "联系电话13800138000"],
  ["LINK，电话0571-88886666", "", "电话0571-88886666"],
  ["LINK or ring 01632 960123", "", "or ring 01632 960123"],
  ["LINK 6621", "6621", ""],
  ["LINK code 6621", "code 6621", ""],
  ["LINK use 482913", "use 482913", ""],
  ["LINK\n482913\nBring lunch", "482913", "Bring lunch"],
  ["LINK\nRoom 1204", "", "Room 1204"],
])("the jotted %j gives the passcode %j, and loses no other word", (note, joinPasscode, rest) => {
  const found = extractJoinDetails(note.replace("LINK", "https://us02web.zoom.us/j/84599887766"), "")
  expect(found).toMatchObject({ details: { joinPasscode }, rest })
})

const KNOWN = { joinPasscode: "550088", joinDialIn: "+44 20 7946 0321" }

test.each([
  ["Host key 654321", "Host key 654321", ""],
  ["Bring the budget. To get in type 482913. Lunch after.", "To get in type 482913", "Bring the budget. Lunch after."],
  ["请提前入会，主持人密钥 8821，请带材料", "主持人密钥 8821", "请提前入会，请带材料"],
])("the code in %j leaves the remarks, and replaces no passcode", (note, clause, rest) => {
  const found = extractJoinDetails(note, URL, "", true, KNOWN)
  expect(found).toMatchObject({ details: { joinPasscode: "", joinDialIn: `+44 20 7946 0321 · ${clause}` }, rest })
  expect(extractJoinDetails(note, "")).toBeNull()
})

test.each([
  ["New code 662211", "662211", ""],
  ["The code for the call is 447190", "447190", ""],
  ["Waiting room PIN is Ab12cd", "Ab12cd", ""],
  ["Bring your questions. Password is bluebell", "bluebell", "Bring your questions"],
  ["Passcode is willow. Bring lunch", "willow", "Bring lunch"],
  ["Passcode 447 190", "447190", ""],
])("%j gives the new passcode %j", (note, joinPasscode, rest) => {
  const found = extractJoinDetails(note, URL, "", true, KNOWN)
  expect(found).toMatchObject({ details: { joinPasscode, joinDialIn: "" }, rest })
})

test("six digits in any words are the passcode of a meeting that has none, and are not dialled", () => {
  const note = "Raj and Mei: use 447190 to get in"
  expect(extractJoinDetails(note, URL).details).toMatchObject({ joinPasscode: note, joinDialIn: "" })
  expect(dialAddress(note)).toBe("")
})

test.each([
  "Budget £150000",
  "Please charge travel to code 4410",
  "Car park barrier PIN 1234",
  "The passcode is below",
  "A password is required",
  "预算 150000 元",
  "Door code 482913",
  "Course code CS1010",
  "Ring 01632 960123",
  "联系电话号码 8821",
  "Papers: https://example.org/papers?id=482913",
])("%j stays in the remarks of an online meeting", (note) => {
  expect(extractJoinDetails(note, URL)).toBeNull()
})

test("a room before the link stays in the remarks", () => {
  expect(extractJoinDetails("Room 4 or online: https://us02web.zoom.us/j/84599887766", "").rest).toMatch(/^Room 4/)
})

test("remarks of a meeting without a link stay as they are", () => {
  expect(extractJoinDetails("Password: 1234", "")).toBeNull()
  expect(extractJoinDetails("无线网络 huiyi，密码 12345678", "")).toBeNull()
})

test("a second passcode is kept in the dial-in line", () => {
  const { details } = extractJoinDetails("Passcode: aBcDeF\nPasscode: 602417", URL)
  expect(details).toMatchObject({ joinPasscode: "aBcDeF", joinDialIn: "Passcode: 602417" })
})

test.each([
  [{}, { joinUrl: URL, joinPasscode: "1" }],
  [{ joinUrl: URL }, { joinUrl: URL, joinPasscode: "1" }],
  [{ joinPasscode: "" }, { joinUrl: "https://video.example.cn/dm/AbC123" }],
  [{ joinUrl: "" }, {}],
  [
    { joinUrl: `${URL}2`, joinNumber: "5" },
    { joinUrl: `${URL}2`, joinNumber: "5" },
  ],
])("the edit %j leaves %j", (edit, after) => {
  expect(editJoinDetails({ joinUrl: URL, joinPasscode: "1" }, edit)).toEqual(pickJoinDetails(after))
})

test("the upgrade gives the passcode to every copy of a meeting, but not to somebody who is no longer invited", () => {
  const note = "Bring lunch\nPasscode: 602417"
  const stored = [
    { note, joinUrl: URL },
    { note, removed: true },
    { code: "note_changed", note: "", before: note },
  ]
  const moved = new Map()
  collectMovedDetails(stored, moved)
  expect(withMovedDetails(stored, moved)).toEqual([
    { note: "Bring lunch", joinUrl: URL, joinPasscode: "602417" },
    { note: "Bring lunch", removed: true },
    { code: "note_changed", note: "", before: "Bring lunch" },
  ])
})

test.each([
  "1",
  " ",
  "1 ",
  "http://a.",
  "https://zoom.us/j/1 ",
  "密码",
  "<tel:",
  "+1 212 555 0101\n",
  "Passcode: 1234\n",
  "x，",
])("an invitation full of %j is read in linear time", (piece) => {
  const readAll = (size: number) => {
    const pieces = Array.from({ length: size / piece.length }, (_, at) => piece.replace("j/1", `j/${at}`))
    const text = `https://zoom.us/j/1 ${pieces.join("")}`
    readInvitation(text)
    for (const link of ["", URL]) extractJoinDetails(text, link)
  }
  expect(growsTooFast(readAll, LONGEST_INVITATION / 4)).toBe(false)
})

const OLD = { joinUrl: "https://a.example/1", joinNumber: "111", joinPasscode: "old", joinDialIn: "+44 20,,111#" }
test.each([
  ["codes without a link", { ...OLD, joinUrl: "" }, { ...OLD, joinUrl: "" }, ["111", "old", "+44 20,,111#"]],
  ["the codes of another link", OLD, OLD, ["", "", ""]],
  ["a passcode typed since", { ...OLD, joinPasscode: "new", joinDialIn: "+44 20,,111#,,2#" }, OLD, ["", "new", ""]],
  ["a number typed since", { ...OLD, joinUrl: "", joinNumber: "222" }, OLD, ["222", "", ""]],
])("a link pasted beside %s", (_, present, linked, kept) => {
  const joinUrl = "https://a.example/2"
  expect(Object.values(withPasted(present, linked, pickJoinDetails({ joinUrl })))).toEqual([joinUrl, ...kept])
})

const detailsOf = (name: string) => readInvitation(sample(name)).details

test.each([
  ["zoom-17-numbers", "777 1234 5678", "https://us02web.zoom.us/j/77712345678", /,,77712345678#,+\*990011#/],
  ["zoom-17-numbers", "84105527396", "https://us02web.zoom.us/j/84105527396", /,,84105527396#,+\*990011#/],
  ["teams-with-dial-in", "777 123 456 789", "", /^$/],
])("%s with the ID %s and a new passcode leads to no other meeting", (name, joinNumber, joinUrl, dialIn) => {
  const codes = { joinNumber, joinPasscode: "990011" }
  expect(editJoinDetails(detailsOf(name), codes)).toEqual({
    ...codes,
    joinUrl,
    joinDialIn: expect.stringMatching(dialIn),
  })
})

test.each(["Passcode: 408815", "Meeting ID: 841 0552 7396\nPasscode: 408815"])(
  "pasting %j keeps the meeting",
  (text) => {
    const zoom = detailsOf("zoom-17-numbers")
    expect(withPasted(zoom, zoom, readInvitation(text).details)).toEqual(
      editJoinDetails(zoom, { joinPasscode: "408815" }),
    )
  },
)

const quoting = (reply: string, name: string, mark: string) =>
  `${reply}\n\nOn Fri, 8 Jan 2027, Nora wrote:\n${sample(name).replace(/^/gm, mark)}`

const REPLIES = [
  ["Use my room instead:\nMeeting ID: 855 7700 6611\nPasscode: 246810", [["855 7700 6611", "246810"]]],
  ["会议号改为555-108-776，密码不变", [["555-108-776", "OLD"]]],
  ["Please use meeting ID 271 999 000 111 instead", [["271 999 000 111", "OLD"]]],
  ["New passcode: 246810", [["OLD", "246810"]]],
  ["The passcode should be 448812. See you at 14:30 on 12/03/2027.", [["OLD", "448812"]]],
  ["Passcode changed from OLD to 448812", [["OLD", "448812"]]],
  ["The passcode is not OLD, it is aB3k9x.", [["OLD", "aB3k9x"]]],
  ["密码错了，应该是902211", [["OLD", "902211"]]],
  ["The new passcode:\n\n448812", [["OLD", "448812"]]],
  ["Thanks, the passcode is correct. See you then.", [["OLD", "correct"]]],
  ["Sorry, I sent the wrong one. It is 662019.", [["OLD", "662019"]]],
  ["不是OLD，是8821", [["OLD", "8821"]]],
  ["刚才发错了，以这个为准：882-301-447", [["882-301-447", "OLD"]]],
  ["As before, the passcode is OLD", []],
  ["See you in room 2041.\nNora, +44 20 7946 0018", []],
]

test.each(
  ["zoom-17-numbers", "teams-with-dial-in", "tencent-two-links"].flatMap((name) => [
    [name, ""],
    [name, "> "],
  ]),
)("codes in a reply above %s, quoted with %j, are offered as if typed and never taken unasked", (name, mark) => {
  const old = detailsOf(name)
  for (const [reply, offered] of REPLIES) {
    const { details, corrections } = readInvitation(quoting(reply.replace("OLD", old.joinPasscode), name, mark))
    const typed = offered.flatMap(([number, passcode]) => {
      const joinNumber = number.replace("OLD", old.joinNumber)
      const joinPasscode = passcode.replace("OLD", old.joinPasscode)
      const edited = {
        ...editJoinDetails(old, { joinNumber, joinPasscode }),
        joinNumber: expect.stringContaining(joinNumber),
      }
      const withLink = { ...edited, joinUrl: editJoinDetails(old, { joinPasscode }).joinUrl }
      return edited.joinUrl ? [edited] : [edited, withLink]
    })
    expect({ details, corrections }, reply).toEqual({ details: old, corrections: typed })
  }
})

test.each([
  ["The ID was wrong: it is 845 1203 9976 and the code is 550912.", ["845 1203 9976 550912"]],
  ["改用 845 1203 9976，没有密码", ["845 1203 9976 ", "845 1203 9976 602417"]],
  ["密码错了，应该是902211", ["841 0552 7396 902211"]],
  ["原密码602417作废，新密码8642", ["841 0552 7396 8642"]],
  ["The passcode is incorrect, it should be 918273", ["841 0552 7396 918273"]],
  ["The passcode 602417 is wrong, please use 918273.", ["841 0552 7396 918273"]],
  ["Old passcode: 602417\nNew passcode: 918273", ["841 0552 7396 918273"]],
  ["The passcode is wrong. I will send a new one.", ["841 0552 7396 wrong"]],
  ["Correction - Meeting ID: 859 3301 7742, passcode unchanged.", ["859 3301 7742 602417"]],
  ["Meeting ID: 859 3301 7742\nPasscode: 918273", ["859 3301 7742 918273"]],
])("the reply %j, pasted alone, is only offered, with a link to its meeting", (reply, offered) => {
  const zoom = detailsOf("zoom-17-numbers")
  const { details, corrections } = readPasted(reply, zoom, "")
  expect(details).toEqual(zoom)
  expect(corrections.map(({ joinNumber, joinPasscode }) => `${joinNumber} ${joinPasscode}`)).toEqual(offered)
  for (const { joinUrl, joinNumber } of corrections)
    expect(joinUrl).toBe(`https://us02web.zoom.us/j/${joinNumber.replaceAll(" ", "")}`)
})

test("an ID of another service is not put into the present link, and a text without a correction changes nothing", () => {
  const { corrections } = readPasted("#腾讯会议：583-204-111\n会议密码：2468", detailsOf("zoom-17-numbers"), "")
  expect(corrections).toMatchObject([{ joinUrl: "", joinPasscode: "2468", joinDialIn: "" }])
  expect(readPasted("The PIN is 615 204 838#", detailsOf("meet-with-phone"), "")).toMatchObject({
    details: pickJoinDetails(null),
    hasRemarkOnCodes: true,
  })
})

test("a second correction above the original invitation is offered with the first one too", () => {
  const present = editJoinDetails(detailsOf("zoom-17-numbers"), { joinNumber: "777 1234 5678" })
  const offered = (details) =>
    readPasted(quoting("New passcode: 246810", "zoom-17-numbers", "> "), details, "").corrections.map(
      ({ joinNumber, joinPasscode }) => `${joinNumber} ${joinPasscode}`,
    )
  expect(offered(present)).toEqual(["777 1234 5678 246810", "841 0552 7396 246810"])
  for (const details of [detailsOf("zoom-17-numbers"), detailsOf("teams-with-dial-in"), pickJoinDetails(null)])
    expect(offered(details)).toEqual(["841 0552 7396 246810"])
})

test("a later mail that quotes the first invitation does not undo a corrected passcode unasked", () => {
  const present = editJoinDetails(detailsOf("zoom-17-numbers"), { joinPasscode: "771204" })
  expect(readPasted(quoting("Thanks, see you then.", "zoom-17-numbers", "> "), present, "")).toMatchObject({
    details: present,
    corrections: [detailsOf("zoom-17-numbers")],
  })
})

test("a part of the meeting ID is not offered as a passcode", () => {
  for (const reply of ["Yes, the ID ends in 7396", "Typo in the ID, it ends 7369 not 7396."])
    expect(readPasted(reply, detailsOf("zoom-17-numbers"), "")).toMatchObject({
      corrections: [],
      hasRemarkOnCodes: true,
    })
})

test("a corrected ID without a link keeps the name of its service", () => {
  const present = readInvitation("#腾讯会议：583-204-111\n会议密码：2468").details
  const [corrected] = readPasted("会议号改为555-108-776", present, "").corrections
  expect(corrected).toMatchObject({ joinNumber: "555-108-776（腾讯会议）", joinPasscode: "2468" })
})

test("a link that does not show its ID can be kept with a corrected one, and its service is named without it", () => {
  const present = detailsOf("tencent-two-links")
  expect(readPasted("会议号发错了，应为412-558-930", present, "").corrections).toMatchObject([
    { joinUrl: "", joinNumber: "412-558-930（腾讯会议）" },
    { joinUrl: present.joinUrl, joinNumber: "412-558-930" },
  ])
})

test("another Meet code is offered as its link, above the invitation and alone", () => {
  const reply = "会议代码错了，应该是 kfp-zuqe-mna"
  for (const text of [reply, quoting(reply, "meet-with-phone", "> ")])
    expect(readPasted(text, detailsOf("meet-with-phone"), "").corrections).toMatchObject([
      { joinUrl: "https://meet.google.com/kfp-zuqe-mna", joinDialIn: "" },
    ])
})

test("a reply that speaks of the passcode in words alone is pointed out, and no service's own text is", () => {
  const names = [
    "zoom-17-numbers",
    "teams-with-dial-in",
    "teams-without-dial-in",
    "meet-with-phone",
    "tencent-two-links",
  ]
  const texts = [quoting("The passcode should be bluebell", names[0], ""), ...names.map(sample)]
  expect(texts.map((text) => readInvitation(text).hasRemarkOnCodes)).toEqual([true, ...names.map(() => false)])
})

test("an invitation that is sent again with a new passcode has nothing of the one that it quotes", () => {
  const again = sample("zoom-17-numbers").replaceAll("602417", "990022").replaceAll("pwd=", "pwd=new")
  expect(readInvitation(quoting(again, "zoom-17-numbers", "> "))).toEqual(readInvitation(again))
})

test("the link chosen in a reply has nothing of the invitation that it quotes", () => {
  const joinUrl = "https://us02web.zoom.us/j/89900011122?pwd=new.1"
  const reply = `Use this one instead: ${joinUrl}\n\n${sample("zoom-17-numbers")}`
  const chosen = readInvitation(reply).choices.map((link) => readChosenInvitation(reply, link, ""))
  expect(chosen).toEqual([pickJoinDetails({ joinUrl }), detailsOf("zoom-17-numbers")])
})
