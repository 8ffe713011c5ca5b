"use server"

import { refresh } from "next/cache"
import { z } from "zod"
import { importAnswers } from "@/lib/core/imports/schema/preview"
import { timedAction } from "@/lib/platform/action"
import { runAside } from "@/lib/platform/aside"
import { importUpload } from "@/lib/platform/upload"
import { encodedRollPreview } from "@/lib/veterans/queries/import"
import {
  arrangeStopInput,
  changeWayInput,
  finishWishInput,
  markStopInput,
  oneRoundInput,
  oneTeamInput,
  oneWishInput,
  pickPeopleInput,
  roundInput,
  shareOutInput,
  teamInput,
  tickSeveralInput,
  wishInput,
} from "@/lib/veterans/schema/round"
import {
  deathInput,
  healthInput,
  healthReadersInput,
  knownVeteransInput,
  oneVeteranInput,
  onRollInput,
  setUpRollInput,
  veteranInput,
} from "@/lib/veterans/schema/veteran"
import { recordDeath, takeBackDeath } from "@/lib/veterans/store/deaths"
import { lookAtHealth, saveHealth, saveHealthReaders } from "@/lib/veterans/store/health"
import { importRoll } from "@/lib/veterans/store/import"
import { setUpRoll } from "@/lib/veterans/store/roll"
import { closeRound, deleteRound, reopenRound, saveRound } from "@/lib/veterans/store/rounds"
import { arrangeStop, markStop, pickPeople, shareOutRound } from "@/lib/veterans/store/stops"
import { deleteTeam, saveTeam } from "@/lib/veterans/store/teams"
import { addKnownVeterans, deleteVeteran, saveVeteran, setOnRoll } from "@/lib/veterans/store/veterans"
import { changeWay, dispatchRound, tickSeveral } from "@/lib/veterans/store/ways"
import { deleteWish, finishWish, saveWish } from "@/lib/veterans/store/wishes"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"

export const setUpRollAction = timedAction("veterans.set_up", setUpRollInput, setUpRoll, refresh)
export const saveVeteranAction = timedAction("veterans.save", veteranInput, saveVeteran, refresh)
export const addKnownVeteransAction = timedAction("veterans.add_known", knownVeteransInput, addKnownVeterans, refresh)
export const setOnRollAction = timedAction("veterans.on_roll", onRollInput, editPlan(setOnRoll), refresh)
export const deleteVeteranAction = timedAction("veterans.delete", oneVeteranInput, deleteVeteran)
export const recordDeathAction = timedAction("veterans.death", deathInput, editPlan(recordDeath), refresh)
export const takeBackDeathAction = timedAction("veterans.death_undo", oneVeteranInput, editPlan(takeBackDeath), refresh)

export const healthReadersAction = timedAction(
  "veterans.health_readers",
  healthReadersInput,
  saveHealthReaders,
  refresh,
)
export const lookAtHealthAction = timedAction("veterans.health_look", oneVeteranInput, lookAtHealth, refresh)
export const saveHealthAction = timedAction("veterans.health_write", healthInput, saveHealth)

const upload = z.object({ file: z.instanceof(File), answers: importAnswers })
const preview = runAside("lib/veterans/queries/import", { encodedRollPreview })
const confirm = runAside("lib/veterans/store/import", { importRoll }, { writes: true })

export const previewRollAction = timedAction("veterans.preview", upload, (actor, input, now) =>
  importUpload(input.file, (file) => preview(actor, { ...input, file }, now)),
)
export const importRollAction = timedAction(
  "veterans.import",
  upload.extend({ digest: z.string().length(64) }),
  (actor, input, now) => importUpload(input.file, (file) => confirm(actor, { ...input, file }, now)),
)

const shareOut = runAside("lib/veterans/store/stops", { shareOutRound }, { writes: true })
const giveCars = runAside("lib/veterans/store/ways", { dispatchRound }, { writes: true })

export const saveRoundAction = timedAction("round.save", roundInput, saveRound, refresh)
export const deleteRoundAction = timedAction("round.delete", oneRoundInput, deleteRound)
export const closeRoundAction = timedAction("round.close", oneRoundInput, closeRound, refresh)
export const reopenRoundAction = timedAction("round.reopen", oneRoundInput, reopenRound, refresh)
export const saveRoundTeamAction = timedAction("round.team", teamInput, saveTeam, refresh)
export const deleteRoundTeamAction = timedAction("round.team_delete", oneTeamInput, deleteTeam, refresh)
export const pickRoundPeopleAction = timedAction("round.pick", pickPeopleInput, pickPeople, refresh)
export const shareOutRoundAction = timedAction("round.share_out", shareOutInput, shareOut, refresh)
export const arrangeRoundStopAction = timedAction("round.arrange", arrangeStopInput, arrangeStop, refresh)
export const markRoundStopAction = timedAction("round.mark", markStopInput, markStop, refresh)
export const changeRoundWayAction = timedAction("round.way", changeWayInput, changeWay, refresh)
export const tickRoundStopsAction = timedAction("round.tick_several", tickSeveralInput, tickSeveral, refresh)
export const dispatchRoundAction = timedAction("round.dispatch", oneRoundInput, giveCars, refresh)

export const saveVeteranWishAction = timedAction("veterans.wish", wishInput, saveWish, refresh)
export const finishVeteranWishAction = timedAction("veterans.wish_finish", finishWishInput, finishWish, refresh)
export const deleteVeteranWishAction = timedAction("veterans.wish_delete", oneWishInput, deleteWish, refresh)
