import { hallLabel } from "../../schema/hall-parts"

/** A whole number within limits, also in full-width digits; null when invalid. */
export function readWhole(text: string, least: number, most: number): number | null {
  const plain = text.normalize("NFKC").trim()
  if (!/^-?\d{1,6}$/.test(plain)) return null
  const value = Number(plain)
  return value >= least && value <= most ? value : null
}

/** The seat numbers of one row, with spaces or commas between them; null when one is too long. */
export function readLabels(text: string): string[] | null {
  const labels = text.split(/[\s,，、]+/).filter((label) => label !== "")
  return labels.every((label) => hallLabel.safeParse(label).success) ? labels : null
}
