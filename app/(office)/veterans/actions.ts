"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { importChoices } from "@/lib/kernel/sheets/import"
import { timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { encodedRollPreview } from "@/lib/veterans/queries/import"
import {
  arrangeStopAsk,
  finishWishAsk,
  markStopAsk,
  oneRoundAsk,
  oneTeamAsk,
  oneWishAsk,
  pickPeopleAsk,
  roundAsk,
  shareOutAsk,
  teamAsk,
  wishAsk,
} from "@/lib/veterans/schema/round"
import {
  deathAsk,
  healthAsk,
  healthReadersAsk,
  knownVeteransAsk,
  oneVeteranAsk,
  onRollAsk,
  setUpRollAsk,
  veteranAsk,
} from "@/lib/veterans/schema/veteran"
import { recordDeath, takeBackDeath } from "@/lib/veterans/store/deaths"
import { lookAtHealth, saveHealth, saveHealthReaders } from "@/lib/veterans/store/health"
import { importRoll } from "@/lib/veterans/store/import"
import { setUpRoll } from "@/lib/veterans/store/roll"
import { closeRound, deleteRound, reopenRound, saveRound } from "@/lib/veterans/store/rounds"
import { arrangeStop, markStop, pickPeople, shareOutRound, undoPlan } from "@/lib/veterans/store/stops"
import { deleteTeam, saveTeam } from "@/lib/veterans/store/teams"
import { addKnownVeterans, deleteVeteran, saveVeteran, setOnRoll } from "@/lib/veterans/store/veterans"
import { deleteWish, finishWish, saveWish } from "@/lib/veterans/store/wishes"

export const setUpRollAction = timedAction("veterans.set_up", setUpRollAsk, setUpRoll, refresh)
export const saveVeteranAction = timedAction("veterans.save", veteranAsk, saveVeteran, refresh)
export const addKnownVeteransAction = timedAction("veterans.add_known", knownVeteransAsk, addKnownVeterans, refresh)
export const setOnRollAction = timedAction("veterans.on_roll", onRollAsk, setOnRoll, refresh)
export const deleteVeteranAction = timedAction("veterans.delete", oneVeteranAsk, deleteVeteran)
export const recordDeathAction = timedAction("veterans.death", deathAsk, recordDeath, refresh)
export const takeBackDeathAction = timedAction("veterans.death_undo", oneVeteranAsk, takeBackDeath, refresh)

export const healthReadersAction = timedAction("veterans.health_readers", healthReadersAsk, saveHealthReaders, refresh)
export const lookAtHealthAction = timedAction("veterans.health_look", oneVeteranAsk, lookAtHealth, refresh)
export const saveHealthAction = timedAction("veterans.health_write", healthAsk, saveHealth)

const upload = z.object({ file: z.instanceof(File), choices: importChoices.nullable() })
const preview = runAside("lib/veterans/queries/import", { encodedRollPreview })
const confirm = runAside("lib/veterans/store/import", { importRoll }, { writes: true })
const bytesOf = async (file: File) => ({
  name: file.name.slice(0, 200),
  bytes: new Uint8Array(await file.arrayBuffer()),
})

export const previewRollAction = timedAction("veterans.preview", upload, async (actor, ask, now) =>
  preview(actor, { ...ask, file: await bytesOf(ask.file) }, now),
)
export const importRollAction = timedAction(
  "veterans.import",
  upload.extend({ digest: z.string().length(64) }),
  async (actor, ask, now) => confirm(actor, { ...ask, file: await bytesOf(ask.file) }, now),
)

const shareOut = runAside("lib/veterans/store/stops", { shareOutRound }, { writes: true })

export const saveRoundAction = timedAction("round.save", roundAsk, saveRound, refresh)
export const deleteRoundAction = timedAction("round.delete", oneRoundAsk, deleteRound)
export const closeRoundAction = timedAction("round.close", oneRoundAsk, closeRound, refresh)
export const reopenRoundAction = timedAction("round.reopen", oneRoundAsk, reopenRound, refresh)
export const saveRoundTeamAction = timedAction("round.team", teamAsk, saveTeam, refresh)
export const deleteRoundTeamAction = timedAction("round.team_delete", oneTeamAsk, deleteTeam, refresh)
export const pickRoundPeopleAction = timedAction("round.pick", pickPeopleAsk, pickPeople, refresh)
export const shareOutRoundAction = timedAction("round.share_out", shareOutAsk, shareOut, refresh)
export const undoRoundPlanAction = timedAction("round.undo_plan", oneRoundAsk, undoPlan, refresh)
export const arrangeRoundStopAction = timedAction("round.arrange", arrangeStopAsk, arrangeStop, refresh)
export const markRoundStopAction = timedAction("round.mark", markStopAsk, markStop, refresh)

export const saveVeteranWishAction = timedAction("veterans.wish", wishAsk, saveWish, refresh)
export const finishVeteranWishAction = timedAction("veterans.wish_finish", finishWishAsk, finishWish, refresh)
export const deleteVeteranWishAction = timedAction("veterans.wish_delete", oneWishAsk, deleteWish, refresh)
