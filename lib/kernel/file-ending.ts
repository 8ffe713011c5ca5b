/** `zip` and `compound` are the newer and the older files of Word, Excel and WPS, among others. */
export type FileContent = "picture" | "pdf" | "zip" | "compound" | "other"

/** Kinds of content by their first bytes, each with the endings that fit it, the usual one first. */
const CONTENTS: readonly {
  readonly kind: FileContent
  readonly begins: RegExp
  readonly endings: readonly string[]
}[] = [
  { kind: "picture", begins: /^ffd8ff/, endings: ["jpg", "jpeg"] },
  { kind: "picture", begins: /^89504e47/, endings: ["png"] },
  { kind: "picture", begins: /^52494646.{8}57454250/, endings: ["webp"] },
  { kind: "picture", begins: /^47494638/, endings: ["gif"] },
  { kind: "pdf", begins: /^25504446/, endings: ["pdf"] },
  // Word and Excel open their newer formats under the older endings, too.
  {
    kind: "zip",
    begins: /^504b0304/,
    endings: "zip docx xlsx pptx docm xlsm ofd odt ods odp wps et dps doc xls ppt vsdx xmind".split(" "),
  },
  // Office files with a password are compound files under their newer ending.
  { kind: "compound", begins: /^d0cf11e0/, endings: "bin doc xls ppt wps et dps vsd msg docx xlsx pptx".split(" ") },
]
/** Endings under which programs also export plain text, HTML and RTF. */
const LOOSE = ["doc", "xls", "wps", "et", "bin"]

/** A PDF may have other bytes before its header. */
function contentBegun(bytes: Uint8Array): (typeof CONTENTS)[number] | undefined {
  const head = [...bytes.subarray(0, 12)].map((byte) => byte.toString(16).padStart(2, "0")).join("")
  const hasPdfHeader = String.fromCharCode(...bytes.subarray(0, 1024)).includes("%PDF-")
  return CONTENTS.find(({ begins }) => begins.test(head)) ?? CONTENTS.find(({ kind }) => kind === "pdf" && hasPdfHeader)
}

/** What a file is, whatever its name says. */
export const contentOf = (bytes: Uint8Array): FileContent => contentBegun(bytes)?.kind ?? "other"

/**
 * A file's name with an ending that is true: a picture called "b.html" is "b.png". Unknown content keeps its name, and gets
 * ".bin" if that has no ending or promises something else.
 */
export function nameByContent(name: string, bytes: Uint8Array): string {
  const [, stem = name, given = ""] = /^(.+)\.(?=\d*[a-z])([a-z\d]{1,8})$/is.exec(name) ?? []
  const ending = given.toLowerCase()
  const content = contentBegun(bytes)
  if (content) return content.endings.includes(ending) ? name : `${stem}.${content.endings[0]}`
  const promises = !LOOSE.includes(ending) && CONTENTS.some(({ endings }) => endings.includes(ending))
  return ending === "" || promises ? `${name}.bin` : name
}
