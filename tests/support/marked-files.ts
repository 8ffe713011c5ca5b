import { plainPdf } from "./plain-pdf"

/** A PDF with a harmless name, whose first page is marked as a state secret. */
export const markedPdf = (): File => new File([new Uint8Array(plainPdf(["机密★1年\n人事安排"]))], "附件.pdf")

/** A picture whose name is marked. */
export const markedPhoto = (): File => new File([Buffer.from("ffd8ffe0", "hex")], "机密★1年 现场.jpg")
