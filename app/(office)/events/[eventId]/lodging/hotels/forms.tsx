import { useTranslations } from "next-intl"
import { PhoneField } from "@/components/core/people-form/phone-field"
import { CheckField, TextField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { type Hotel, type HotelRoom, LABEL_LIMIT, MOST_BEDS, NAME_LIMIT } from "@/lib/logistics/lodging/schema"

export function HotelFields({ hotel }: { hotel?: Hotel }) {
  const t = useTranslations("lodging")
  return (
    <>
      <TextField
        name="name"
        label={t("hotels.name")}
        hint={t("hotels.nameHint")}
        required
        maxLength={NAME_LIMIT}
        defaultValue={hotel?.name}
      />
      <TextField name="address" label={t("address")} maxLength={200} defaultValue={hotel?.address} />
      <PhoneField name="phone" label={t("phone")} maxLength={40} defaultValue={hotel?.phone} />
    </>
  )
}

/** Of one room, or of as many as are numbered. */
export function RoomFields({ room }: { room?: HotelRoom }) {
  const t = useTranslations("lodging")
  return (
    <>
      <TextField
        name="numbers"
        label={t("fields.room")}
        hint={room ? undefined : t("hotels.numbersHint")}
        required
        maxLength={room ? LABEL_LIMIT : 2000}
        defaultValue={room?.number}
      />
      <FieldGroup>
        <TextField
          name="floor"
          label={t("fields.floor")}
          hint={t("hotels.floorHint")}
          maxLength={LABEL_LIMIT}
          defaultValue={room?.floor}
        />
        <TextField
          name="beds"
          type="number"
          min={1}
          max={MOST_BEDS}
          label={t("fields.beds")}
          required
          defaultValue={room?.beds ?? 2}
        />
        <TextField
          name="price"
          inputMode="decimal"
          label={t("fields.price")}
          hint={t("hotels.priceHint")}
          maxLength={20}
          defaultValue={room && room.priceFen / 100}
        />
      </FieldGroup>
      <CheckField name="stepFree" label={t("hotels.stepFree")} defaultChecked={room?.stepFree} />
    </>
  )
}
