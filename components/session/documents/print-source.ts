import type { Translator } from "next-intl"
import type { PrintedRecord } from "@/lib/session/documents/schema/printed"

/** The source of a print: "第3版" or "定稿第2稿". */
export const printSource = (
  t: Translator<"documents">,
  { versionNumber, releaseNumber }: Pick<PrintedRecord, "versionNumber" | "releaseNumber">,
): string =>
  releaseNumber === null ? t("version", { number: versionNumber ?? 0 }) : t("release", { number: releaseNumber })
