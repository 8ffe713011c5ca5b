import { officeProfile } from "./office-profile"

/** The countries for which Unicode CLDR lists US Letter, with the Dominican Republic and the territories of the United States. */
const LETTER_COUNTRIES = new Set("AS BZ CA CL CO CR DO GT GU MP MX NI PA PH PR SV US VE VI".split(" "))

/** Requests and records name the ISO size. Where Letter is used, it stands for the nearest size of that series. */
type IsoSize = "a1" | "a2" | "a3" | "a4" | "a5"
/** Sides in millimetres. `excelCode` is the paperSize of ECMA-376, or of the nearest size that it has. */
type PaperSheet = { readonly name: string; readonly short: number; readonly long: number; readonly excelCode: number }

const ISO: Readonly<Record<IsoSize, PaperSheet>> = {
  a1: { name: "A1", short: 594, long: 841, excelCode: 66 },
  a2: { name: "A2", short: 420, long: 594, excelCode: 66 },
  a3: { name: "A3", short: 297, long: 420, excelCode: 8 },
  a4: { name: "A4", short: 210, long: 297, excelCode: 9 },
  a5: { name: "A5", short: 148, long: 210, excelCode: 11 },
}
const LETTER: Readonly<Record<IsoSize, PaperSheet>> = {
  a1: { name: "24×36″", short: 609.6, long: 914.4, excelCode: 25 },
  a2: { name: "18×24″", short: 457.2, long: 609.6, excelCode: 24 },
  a3: { name: "Tabloid", short: 279.4, long: 431.8, excelCode: 3 },
  a4: { name: "Letter", short: 215.9, long: 279.4, excelCode: 1 },
  a5: { name: "Half Letter", short: 139.7, long: 215.9, excelCode: 6 },
}

export const usesLetterPaper = (): boolean => LETTER_COUNTRIES.has(officeProfile().country)

/** The sheet on which the office prints a paper of this size. */
export const paperSheet = (size: IsoSize): PaperSheet => (usesLetterPaper() ? LETTER : ISO)[size]

/** The argument of a message that names a size of paper. */
export const onPaper = (size: IsoSize): { paper: string } => ({ paper: paperSheet(size).name })
