import type { Locale } from "@/lib/kernel/locale"

/** The templates of an office that is no congress, in the columns of rules/template-table.ts. */
export const ORDINARY_TEMPLATES: Readonly<Record<Locale, Readonly<Record<string, string>>>> = {
  en: {
    Conference: `
1|Event|Logistics|Agree the budget||40 working days before||Tick
2|Event|Venue|Book the venue||35 working days before||Tick
3|Event|People|Confirm the speakers||30 working days before||Tick
4|Event|Notice|Send the invitations||25 working days before||Tick
5|Event|Logistics|Book the catering||20 working days before||Tick
6|Event|Sound|Book the AV||20 working days before||Tick
7|Event|Papers|Publish the programme||15 working days before||Tick
8|Event|Notice|Remind those who have not replied||10 working days before||Tick
9|Event|Safety|Check exits, first aid and step-free access||10 working days before||Tick
10|Event|Logistics|Send numbers and dietary needs to the caterer||5 working days before||Tick
11|Event|Papers|Collect the slides||5 working days before||Tick
12|Event|Seats|Finish the seating plan||3 working days before||Tick
13|Event|Notice|Send joining instructions||3 working days before||Tick
14|Event|Check-in|Print the badges||2 working days before||Tick
15|Event|People|Brief the team||1 working day before||Tick
16|Event|Cards|Put out place cards and signs||1 working day before||Tick
17|Event|Sound|Test microphones and screens||1 working day before||Tick
18|Event|Check-in|Set up the check-in desk||1 working day before||Tick
19|Event|Notice|Send thanks and ask for feedback||2 working days after||Tick
20|Event|Logistics|Settle the invoices||10 working days after||Tick
`,
    "Board or working meeting": `
1|Event|Venue|Book the room||10 working days before||Tick
2|Event|Papers|Agree the agenda with the chair||8 working days before||Tick
3|Event|Notice|Meeting notice||7 working days before||Tick
4|Event|Papers|Papers||5 working days before||Tick
5|Event|People|Confirm who is coming||2 working days before||Tick
6|Event|Sound|Test the screen and video link||1 working day before||Tick
7|Event|Papers|Send the minutes and actions||3 working days after||Tick
`,
  },
  "zh-CN": {
    大型会议: `
1|活动|后勤|确定预算||会前40个工作日||勾选
2|活动|会场|预订会场||会前35个工作日||勾选
3|活动|人员|确认演讲嘉宾||会前30个工作日||勾选
4|活动|通知|发出邀请||会前25个工作日||勾选
5|活动|后勤|预订餐饮||会前20个工作日||勾选
6|活动|音响设备|预订音响和投影||会前20个工作日||勾选
7|活动|材料|发布日程||会前15个工作日||勾选
8|活动|通知|提醒未回复的人员||会前10个工作日||勾选
9|活动|安全|检查疏散通道、急救和无障碍设施||会前10个工作日||勾选
10|活动|后勤|向餐饮方提供人数和饮食需求||会前5个工作日||勾选
11|活动|材料|收齐演示文稿||会前5个工作日||勾选
12|活动|座次|排定座次||会前3个工作日||勾选
13|活动|通知|发出参会须知||会前3个工作日||勾选
14|活动|签到|打印胸牌||会前2个工作日||勾选
15|活动|人员|向工作人员交代分工||会前1个工作日||勾选
16|活动|桌牌|摆放桌牌和指示牌||会前1个工作日||勾选
17|活动|音响设备|测试话筒和屏幕||会前1个工作日||勾选
18|活动|签到|布置签到处||会前1个工作日||勾选
19|活动|通知|致谢并收集反馈||会后2个工作日||勾选
20|活动|后勤|结算费用||会后10个工作日||勾选
`,
    工作会议: `
1|活动|会场|预订会议室||会前10个工作日||勾选
2|活动|材料|与主持人商定议程||会前8个工作日||勾选
3|活动|通知|会议通知||会前7个工作日||勾选
4|活动|材料|材料分发||会前5个工作日||勾选
5|活动|人员|确认参会人员||会前2个工作日||勾选
6|活动|音响设备|测试屏幕和视频连线||会前1个工作日||勾选
7|活动|材料|发出纪要和待办事项||会后3个工作日||勾选
`,
  },
}
