import type { Trial } from "./inputs"
import { VETERANS } from "./veterans-world"
import { WORLD } from "./world"

const { bodyId, personId, roundId, teamId } = VETERANS
const upload = () => ({
  file: new File(["姓名,住址\n赵新,文昌路2号\n"], "roll.csv", { type: "text/csv" }),
  answers: {},
})
const round = {
  kind: "festival",
  scope: "all",
  repeat: "spring",
  title: "春节慰问",
  start: "09:00",
  end: "17:00",
  stopMinutes: 20,
}
/** Health remarks are closed to administrators too, until they are named. */
const notNamed = ["not_allowed"]

export const veteranInputs: Record<string, Trial> = {
  setUpRollAction: { input: { bodyId }, mayRefuse: ["roll_exists"] },
  saveVeteranAction: { input: { personId, name: "老干部甲", sex: "", address: "文昌路2号" } },
  addKnownVeteransAction: { input: { personIds: [WORLD.humanId] } },
  setOnRollAction: { input: { personId, onRoll: false } },
  deleteVeteranAction: { input: { personId } },
  recordDeathAction: { input: { personId, day: "2020-01-01" } },
  takeBackDeathAction: { input: { personId } },
  healthReadersAction: { input: { userIds: [] } },
  lookAtHealthAction: { input: { personId }, mayRefuse: notNamed },
  saveHealthAction: { input: { personId, text: "高血压", seen: "" }, mayRefuse: notNamed },
  previewRollAction: { input: upload() },
  // The digest is of another reading of the file.
  importRollAction: { input: { ...upload(), digest: "0".repeat(64) }, mayRefuse: ["import_changed_meanwhile"] },
  saveRoundAction: { input: { ...round, fromDay: "2098-01-20", untilDay: "2098-01-22" } },
  deleteRoundAction: { input: { roundId } },
  closeRoundAction: { input: { roundId }, mayRefuse: ["round_missing"] },
  reopenRoundAction: { input: { roundId } },
  saveRoundTeamAction: { input: { roundId, name: "第2组", leaderIds: [WORLD.humanId] } },
  deleteRoundTeamAction: { input: { roundId, teamId } },
  pickRoundPeopleAction: { input: { roundId, personIds: [] } },
  shareOutRoundAction: { input: { roundId } },
  arrangeRoundStopAction: { input: { roundId, personId, teamId, day: "2098-01-12" } },
  markRoundStopAction: { input: { roundId, personId, result: "visited", was: "" } },
  changeRoundWayAction: {
    input: { roundId, personId, day: "2098-01-12", change: "ownWay" },
    mayRefuse: ["way_other_day"],
  },
  tickRoundStopsAction: { input: { roundId, personIds: [personId], step: "visited" } },
  dispatchRoundAction: { input: { roundId } },
  saveVeteranWishAction: {
    input: { wishId: "wish-1", personId, text: "送报", ownerIds: [WORLD.humanId], dueDay: "2098-01-20" },
  },
  finishVeteranWishAction: { input: { wishId: "wish-1", done: true }, mayRefuse: ["no_such_wish"] },
  deleteVeteranWishAction: { input: { wishId: "wish-1" } },
}
