// How each command recognises its own output.

import { gunzippedStart } from "@/lib/platform/file-head"
import { openZip } from "@/lib/platform/xlsx/zip"
import type { OutputKind } from "./output"

const startOf = (content: Buffer): string => content.toString("latin1", 0, 1024)

function readZipPart(content: Buffer, name: string): string {
  try {
    return openZip(content).read(name) ?? ""
  } catch {
    return ""
  }
}

/** Attendee lists and schedules are workbooks too. A spreadsheet program notes who saved last. */
function isUneditedWorkbook(content: Buffer): boolean {
  const properties = readZipPart(content, "docProps/core.xml")
  return properties.includes("<dc:creator>Huiwu") && !properties.includes("<cp:lastModifiedBy")
}

/** A script may have saved the plan again, with its keys in another order or with a byte order mark. */
export const isSeatingPlan: OutputKind = (content) =>
  /^\s*\{/.test(content.toString("utf8", 0, 1024)) &&
  ["assignments", "hall", "roster"].every((key) => content.includes(`"${key}"`))

export const isPrintout: OutputKind = (content) =>
  /^(?:%PDF-|\x89PNG|<svg)/.test(startOf(content)) || isUneditedWorkbook(content)

/** A zip has the name of its first part at byte 30. */
export const isEventExport: OutputKind = (content) =>
  /^\s*\{\s*"format"\s*:\s*"huiwu-event"|^PK[\s\S]{28}event\.json/.test(startOf(content))

/** A tar archive begins with the name of its first entry. The tar of macOS may put the entry's attributes before it. */
export const isBundle: OutputKind = (content) =>
  /^(?:huiwu\/|\._huiwu\0|PaxHeader\/huiwu\0)/.test(gunzippedStart(content))

export const isChecksum: OutputKind = (content) => /^[0-9a-f]{64} /.test(startOf(content))

export const isBillOfMaterials: OutputKind = (content) => /^\s*\{\s*"bomFormat"\s*:/.test(startOf(content))
