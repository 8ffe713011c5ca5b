import { useLocale, useTranslations } from "next-intl"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { TextField } from "@/components/ui/field"
import { FileLink } from "@/components/ui/file-link"
import { Panel } from "@/components/ui/panel"
import { DayAndTimeField } from "@/components/ui/when-field"
import type { MaterialPageData } from "@/lib/day/materials/queries/materials"
import { currentVersion, hasReached, isReadable } from "@/lib/day/materials/rules/standing"
import { MATERIAL_LIMITS, type Material } from "@/lib/day/materials/schema"
import { dayAndTime, fieldOfInstant } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import {
  attachMaterialFileAction,
  materialReadingAction,
  newMaterialVersionAction,
  removeMaterialFileAction,
  withdrawMaterialVersionAction,
} from "../actions"
import { sheetAddress, versionInput } from "../parts"

export function VersionsPanel({
  material,
  mayEdit,
  mayTake,
}: {
  material: Material
  mayEdit: boolean
  mayTake: boolean
}) {
  const t = useTranslations("materials")
  const input = versionInput(material)
  const current = currentVersion(material)
  const isPrinted = hasReached(material, "printed")
  const versions = Array.from({ length: material.version }, (_, at) =>
    currentVersion({ ...material, version: material.version - at }),
  )
  const fileField = (required: boolean) => (
    <TextField
      name="file"
      type="file"
      accept=".pdf,application/pdf"
      required={required}
      label={t("versions.file")}
      hint={t("versions.fileHint", { limitMb: MATERIAL_LIMITS.fileMb, pages: MATERIAL_LIMITS.pages })}
    />
  )
  return (
    <Panel
      title={t("versions.title")}
      actions={
        mayEdit ? (
          <>
            {current.file && isPrinted ? null : (
              <FormDialog
                size="sm"
                label={t(current.file ? "versions.replaceFile" : "versions.attach")}
                submit={t("versions.upload")}
                done={t("versions.uploaded")}
                action={attachMaterialFileAction}
                fixed={input}
              >
                {fileField(true)}
              </FormDialog>
            )}
            <FormDialog
              size="sm"
              label={t("versions.add")}
              lead={t("versions.addLead")}
              submit={t("save")}
              action={newMaterialVersionAction}
              fixed={input}
            >
              <TextField name="note" label={t("versions.note")} required maxLength={300} />
              {fileField(false)}
            </FormDialog>
            {material.version > 1 && !isPrinted ? (
              <FormDialog
                size="sm"
                label={t("versions.withdraw")}
                lead={t("versions.withdrawLead", { number: material.version })}
                submit={t("versions.withdraw")}
                action={withdrawMaterialVersionAction}
                fixed={input}
              />
            ) : null}
          </>
        ) : null
      }
    >
      {versions.map(({ number, note, printed, file }) => (
        <div
          key={number}
          className="flex flex-wrap items-center gap-2 border-line-2 border-b px-4 py-2 last:border-b-0"
        >
          <div className="min-w-0 flex-1 basis-48 break-words">
            <span className="font-medium">{t("versionOf", { number })}</span> {note}
            <div className="text-[13px] text-ink-2">
              {[
                file ? `${file.name} · ${t("pages", { count: file.pages })}` : t("versions.noFile"),
                printed > 0 && t("versions.printed", { count: printed }),
              ]
                .filter(Boolean)
                .join(" · ")}
            </div>
          </div>
          {file && mayTake ? (
            <FileLink size="sm" href={sheetAddress(material.eventId, { kind: "file", file: file.id })}>
              {t("versions.original")}
            </FileLink>
          ) : null}
          {file && mayEdit ? (
            <FormDialog
              size="sm"
              label={t("versions.removeFile")}
              about={t("versionOf", { number })}
              lead={t("versions.removeFileLead")}
              submit={t("versions.removeFile")}
              action={removeMaterialFileAction}
              fixed={{ ...input, version: number }}
            />
          ) : null}
        </div>
      ))}
    </Panel>
  )
}

export function ReadingPanel({
  material,
  pageData,
  readers,
}: {
  material: Material
  pageData: MaterialPageData
  readers: number
}) {
  const t = useTranslations("materials")
  const locale = useLocale()
  const { zone } = pageData.event
  const input = { eventId: material.eventId, materialId: material.id }
  const until = material.readUntil ? new Date(material.readUntil) : null
  const isOpen = isReadable(material, clock.now())
  const hasFile = currentVersion(material).file !== null
  const time = until ? dayAndTime(until, zone, locale) : ""
  const whileOpen = until ? t("access.openUntil", { count: readers, time }) : t("access.open", { count: readers })
  const whileClosed = !hasFile ? t("access.needsFile") : until ? t("access.endedAt", { time }) : t("access.closed")
  return (
    <Panel
      padded
      title={t("access.title")}
      actions={
        pageData.mayEdit && hasFile ? (
          <>
            <FormDialog
              size="sm"
              label={t(isOpen ? "access.change" : "access.begin")}
              lead={t("access.lead")}
              submit={t("save")}
              action={materialReadingAction}
              fixed={{ ...input, readable: true }}
            >
              <DayAndTimeField
                name="until"
                dateAlone="endOfDay"
                label={t("access.until")}
                hint={t("access.untilHint")}
                defaultValue={isOpen && until ? fieldOfInstant(until, zone) : ""}
              />
            </FormDialog>
            {isOpen ? (
              <ActionButton
                size="sm"
                label={t("access.end")}
                done={t("access.ended")}
                action={materialReadingAction}
                input={{ ...input, readable: false }}
              />
            ) : null}
          </>
        ) : null
      }
    >
      {isOpen ? whileOpen : whileClosed}
    </Panel>
  )
}
