import type { SheetToWrite } from "@/lib/platform/xlsx"
import { saveFile } from "./save-file"

/** Lets the server write a table as .xlsx and downloads it as `name`. The export of a `list` is recorded. Returns false on failure. */
export async function saveTable(name: string, sheet: SheetToWrite, recorded?: { list: string }): Promise<boolean> {
  const about = recorded ? `?${new URLSearchParams({ ...recorded, page: location.pathname })}` : ""
  const response = await fetch(`/api/spreadsheet${about}`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify(sheet),
  }).catch(() => null)
  if (!response?.ok) return false
  saveFile(`${name}.xlsx`, await response.blob())
  return true
}
