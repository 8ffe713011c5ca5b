import type { FieldSpec } from "@/lib/kernel/sheets/sheet"

export const IMPORTED_LISTS = ["vehicles", "places", "trips"] as const
export type ImportedList = (typeof IMPORTED_LISTS)[number]
/** The most rows of one file. */
export const MOST_IMPORTED_ROWS = 5000

const field = (key: string, names: string, more: Partial<FieldSpec> = {}): FieldSpec => ({
  key,
  synonyms: names.split("|"),
  ...more,
})

const PLATE = field("plate", "车牌号|车牌号码|车牌|号牌号码|号牌|牌照号|牌照|Plate|Number plate")
const DRIVER = field("driver", "司机|驾驶员|司机姓名|驾驶员姓名|驾驶人|专职司机|Driver", {
  unless: ["电话", "手机", "签"],
})
const FROM = field("from", "出发地|起点|出发地点|始发地|上车地点|From")

/** The columns of each list, as offices head them. Each key is also the message `columns.<key>`. */
export const IMPORT_FIELDS: Readonly<Record<ImportedList, readonly FieldSpec[]>> = {
  vehicles: [
    field("vehicle", "车辆|车辆名称|车辆编号|车号|自编号|名称|Vehicle|Car", {
      unless: ["类型", "型号", "性质", "品牌", "状", "识别", "来源", "用途"],
    }),
    PLATE,
    field("kind", "车型|车辆类型|类型|品牌型号|厂牌型号|车辆型号|Kind|Type", { unless: ["准驾"] }),
    field("passengers", "乘客座位|可乘人数|可坐人数|乘客数|Passenger seats"),
    field("seats", "座位数|座位|座数|Seats"),
    field("capacity", "核载人数|核载|核定载客|核定载人数|荷载人数|准乘人数|Capacity"),
    field("hired", "租用|是否租用|是否租赁|车辆来源|车辆性质|Hired"),
    field("onCall", "值班应急|应急用车|值班用车|On call"),
    field("retired", "停用|是否停用|Retired"),
    field("inspectionUntil", "年检有效期至|年检到期|年检有效期|检验有效期|年审到期|年检|年审|Inspection until"),
    field("insuranceUntil", "保险有效期至|保险到期|保险有效期|保险期限|保险止期|Insurance until"),
    { ...DRIVER, synonyms: [...DRIVER.synonyms, "姓名"] },
    field("phone", "电话|联系电话|司机电话|驾驶员电话|手机|手机号码|联系方式|Phone"),
    field("licence", "准驾车型|驾照类型|驾驶证类型|驾照|Licence class"),
    field("licenceUntil", "驾驶证有效期至|驾驶证有效期|驾照有效期|驾照到期|驾驶证到期|Licence until"),
    field("note", "备注|Note"),
  ],
  places: [
    field("place", "地点|地点名称|目的地|到达地|终点|名称|乡镇|单位|Place", {
      required: true,
      unless: ["出发", "上车"],
    }),
    field("otherNames", "别名|简称|其他名称|Other names"),
    field("address", "地址|详细地址|Address"),
    field("far", "辖区外|是否辖区外|长途|县外|市外|Outside the district"),
    field("home", "住址|Home", { unless: ["住址"] }),
    FROM,
    field("minutes", "车程|单程时间|行驶时间|用时|分钟|时长|时间|Minutes"),
    field("km", "里程|单程里程|距离|公里数|公里|Distance|Kilometres"),
  ],
  trips: [
    field("day", "日期|用车日期|出车日期|Day|Date", { required: true }),
    field("ticket", "派车单号|单号|Slip"),
    field("vehicle", "车辆|车辆名称|车辆编号|车号|Vehicle|Car", { unless: ["类型", "状"] }),
    PLATE,
    DRIVER,
    field("riders", "乘车人|用车人|用车领导|乘车人员|使用人|领导|Riders", { unless: ["签", "数"] }),
    field("purpose", "事由|用车事由|出车事由|用途|Purpose"),
    FROM,
    field("to", "目的地|到达地点|去向|前往地点|地点|终点|To"),
    field("route", "行程|行车路线|起止地点|路线|Route"),
    field("outAt", "出车时间|出发时间|用车时间|起止时间|时间|Time out"),
    field("inAt", "收车时间|返回时间|回场时间|归队时间|Time in"),
    field("outKm", "出车里程|出车公里数|起始里程|起始公里数|出车读数|起码|起点里程|出发里程|Odometer out"),
    field("inKm", "收车里程|收车公里数|结束里程|终止里程|返回里程|结束公里数|收车读数|止码|终点里程|Odometer in"),
    field("km", "里程|行驶里程|行驶公里数|公里数|公里|Distance|Kilometres"),
    field("fare", "车费|用车费用|费用|金额|Fare", { unless: ["承担", "分摊", "路", "桥", "油"] }),
    field("extra", "路桥停车费|过路过桥费|路桥费|过路费|停车费|Tolls and parking|Tolls"),
    field("payer", "费用承担|承担方|付费方|Payer"),
    field("state", "状态|State"),
  ],
}

/** A sheet is one of these lists when it has a column of each group. */
export const NEEDED: Readonly<Record<ImportedList, readonly (readonly string[])[]>> = {
  vehicles: [["vehicle", "plate", "driver"]],
  places: [["place"]],
  trips: [["day"], ["vehicle", "plate"]],
}
