"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { encodedListPreview } from "@/lib/cars/car-accounts/queries/import"
import { IMPORTED_LISTS } from "@/lib/cars/car-accounts/rules/import/common"
import { driverLinkInput } from "@/lib/cars/car-accounts/schema/driver"
import {
  allowanceInput,
  entryInput,
  expenseInput,
  grantInput,
  ofYearInput,
  oneEntryInput,
  oneExpenseInput,
  onePriceInput,
  priceInput,
} from "@/lib/cars/car-accounts/schema/money"
import { answerInput, pastTripInput, recordInput, withdrawInput } from "@/lib/cars/car-accounts/schema/register"
import {
  addEntry,
  changeAllowance,
  grantAllowances,
  repeatAllowances,
  reverseEntry,
} from "@/lib/cars/car-accounts/store/allowances"
import { setDriverLink } from "@/lib/cars/car-accounts/store/driver-links"
import { deleteExpense, saveExpense } from "@/lib/cars/car-accounts/store/expenses"
import { importList } from "@/lib/cars/car-accounts/store/import"
import { enterPastTrip } from "@/lib/cars/car-accounts/store/past-trips"
import { deletePrice, savePrice } from "@/lib/cars/car-accounts/store/prices"
import { answerDoubts, recordTrip, withdrawRecord } from "@/lib/cars/car-accounts/store/register"
import { importAnswers } from "@/lib/core/imports/schema/preview"
import { timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { importUpload } from "@/lib/platform/upload"

export const recordTripAction = timedAction("car_register.record", recordInput, recordTrip, refresh)
export const answerDoubtsAction = timedAction("car_register.answer", answerInput, answerDoubts, refresh)
export const withdrawRecordAction = timedAction("car_register.withdraw", withdrawInput, withdrawRecord, refresh)
export const enterPastTripAction = timedAction("car_register.past", pastTripInput, enterPastTrip, refresh)
export const driverLinkAction = timedAction("car_register.link", driverLinkInput, setDriverLink, refresh)

export const saveCarPriceAction = timedAction("car_account.price", priceInput, savePrice, refresh)
export const deleteCarPriceAction = timedAction("car_account.price_delete", onePriceInput, deletePrice, refresh)
export const saveCarExpenseAction = timedAction("car_account.expense", expenseInput, saveExpense, refresh)
export const deleteCarExpenseAction = timedAction("car_account.expense_delete", oneExpenseInput, deleteExpense, refresh)

export const grantAllowancesAction = timedAction("car_account.grant", grantInput, grantAllowances, refresh)
export const changeAllowanceAction = timedAction("car_account.allowance", allowanceInput, changeAllowance, refresh)
export const repeatAllowancesAction = timedAction("car_account.repeat", ofYearInput, repeatAllowances, refresh)
export const addCarEntryAction = timedAction("car_account.entry", entryInput, addEntry, refresh)
export const reverseCarEntryAction = timedAction("car_account.reverse", oneEntryInput, reverseEntry, refresh)

const upload = z.object({ list: z.enum(IMPORTED_LISTS), file: z.instanceof(File), answers: importAnswers })
const preview = runAside("lib/cars/car-accounts/queries/import", { encodedListPreview })
const confirm = runAside("lib/cars/car-accounts/store/import", { importList }, { writes: true })

export const previewCarListAction = timedAction("car_register.preview", upload, (actor, input, now) =>
  importUpload(input.file, (file) => preview(actor, { ...input, file }, now)),
)
export const importCarListAction = timedAction(
  "car_register.import",
  upload.extend({ digest: z.string().length(64) }),
  (actor, input, now) => importUpload(input.file, (file) => confirm(actor, { ...input, file }, now)),
)
