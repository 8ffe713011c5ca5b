import type { FieldSpec } from "@/lib/kernel/sheets/sheet"

const field = (key: string, words: string, more: Partial<FieldSpec> = {}): FieldSpec => ({
  key,
  synonyms: words.split("|"),
  ...more,
})

const hotel = field("hotel", "宾馆|酒店|宾馆名称|酒店名称|住宿地点|驻地|住地|饭店|招待所|Hotel", {
  unless: ["电话", "地址", "时间", "日期", "房"],
})
const floor = field("floor", "楼层|层|层数|楼|所在楼层|Floor|Level")
const ROOM = "房号|房间号|房间号码|房间编号|客房号|门牌号|房间|客房|Room|Room number|Room no"
const NO_ROOM = ["型", "类", "数", "价", "电话", "分机", "要求", "需求", "无障碍", "type", "rate", "price"]
const beds = field("beds", "床位|床位数|床数|床|可住人数|容纳人数|人数|容量|Beds|Capacity", { unless: ["号"] })
const kind = field("kind", "房型|房间类型|客房类型|房间类别|类型|Room type|Type")
const stepFree = field(
  "stepFree",
  "无障碍|是否无障碍|无障碍房|无障碍客房|无障碍需求|轮椅|Step-free|Accessible|Wheelchair",
)

/** The columns of a hotel's list of rooms. */
export const ROOM_FIELDS: readonly FieldSpec[] = [
  hotel,
  floor,
  field("room", ROOM, { required: true, unless: NO_ROOM }),
  beds,
  kind,
  stepFree,
  field("price", "房价|价格|单价|协议价|会议价|每晚价格|Price|Rate"),
]

/** The columns of a list of guests, with their rooms or without. */
export const GUEST_FIELDS: readonly FieldSpec[] = [
  field("name", "姓名|代表姓名|住宿人|入住人|住客|客人|住宿人员|入住人员|人员|名字|Name|Guest|Full name", {
    required: true,
    unless: ["数", "类", "性别", "电话"],
  }),
  field("mate", "同住人|姓名2|住宿人2|入住人2|客人2|姓名二|同住人员|Room-mate"),
  field("sex", "性别|男/女|Sex|Gender"),
  field("group", "代表团|所在代表团|所属代表团|团组|团|组别|工作组|Delegation|Group|单位"),
  field(
    "arrives",
    "入住|入住日期|到达日期|抵达日期|到店日期|报到日期|抵店|Check-in|Check-in date|Arrival|Arrives|Arrival date",
    {
      unless: ["人", "天数", "晚数", "酒店", "宾馆", "房"],
    },
  ),
  field("arrivesAt", "入住时间|到达时间|抵达时间|到店时间|报到时间|到达|抵达|Arrival time|Check-in time"),
  field(
    "leaves",
    "退房|退房日期|离店日期|离开日期|离会日期|返程日期|退房时间|离店时间|离开时间|离店|离开|Check-out|Check-out date|Departure|Leaves|Departure date",
  ),
  field("nights", "晚数|住宿晚数|住宿天数|入住天数|天数|Nights"),
  field("single", "单间|是否单间|单住|是否单住|单人间|需要单间|Single|Single room"),
  stepFree,
  hotel,
  floor,
  field("room", ROOM, { unless: NO_ROOM }),
  beds,
  kind,
]
