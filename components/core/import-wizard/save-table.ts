import { saveFile } from "@/components/ui/save-file"
import type { SheetToWrite } from "@/lib/platform/xlsx"

/** Lets the server write a table as .xlsx and downloads it as `name`. Returns false on failure. */
export async function saveTable(name: string, sheet: SheetToWrite): Promise<boolean> {
  const response = await fetch("/api/spreadsheet", {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify(sheet),
  }).catch(() => null)
  if (!response?.ok) return false
  saveFile(`${name}.xlsx`, await response.blob())
  return true
}
