/** The surnames of nearly everybody. In a cell without any other hint, three characters that begin otherwise are no name. */
export const SURNAMES =
  "王李张刘陈杨黄赵吴周徐孙马朱胡郭何高林罗郑梁谢宋唐许韩冯邓曹彭曾肖田董袁潘于蒋蔡余杜叶程苏魏吕丁任沈姚卢姜崔钟谭陆汪范金石廖贾夏韦付方白邹孟熊" +
  "秦邱江尹薛闫段雷侯龙史陶黎贺顾毛郝龚邵万钱严覃武戴莫孔向汤温康施文牛樊葛邢安齐易乔伍庞颜倪庄聂章鲁岳翟殷詹申欧耿关兰焦俞左柳甘祝包宁尚符舒阮柯纪梅童凌" +
  "毕单季裴霍涂成苗谷盛曲翁冉骆蓝路游辛靳欧阳管柴蒙鲍华喻祁蒲房滕屈饶解牟艾尤阳穆农司卓古吉缪简车项连芦麦褚娄窦戚岑景宫费卜冷晏席卫米柏宗瞿桂全佟应臧闵苟邬边卞姬师和仇栾隋商刁沙荣巫寇桑郎甄丛仲虞敖巩明佘池麻苑迟邝"

/** True for a word that begins with one of the hundred most frequent surnames, or with a surname of two characters. */
export const hasFrequentSurname = (word: string): boolean =>
  SURNAMES.slice(0, 100).includes(word.charAt(0)) || COMPOUND.test(word)

const COMPOUND = /^(?:欧阳|司马|上官|诸葛|司徒|东方|皇甫|尉迟|夏侯|令狐|慕容|公孙)/u

/** True for a surname of two characters, and nothing behind it. */
export const isCompoundSurname = (word: string): boolean => word.length === 2 && COMPOUND.test(word)

/** True for a word that begins as names usually do. Four characters are a name only behind a surname of two, or two surnames. */
export const beginsWithSurname = (word: string): boolean =>
  COMPOUND.test(word) || [...word].slice(0, [...word].length > 3 ? 2 : 1).every((char) => SURNAMES.includes(char))
