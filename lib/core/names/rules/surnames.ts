/**
 * Surnames with a reading of their own that dictionaries lack or do not put first. Where two are in use, both are
 * listed. The ordinary reading is always known besides.
 */
const READINGS =
  "种chong 贠yun 秘bi 藏zang 重chong 祭zhai 洗xian 黑he 盖ge,gai 召shao 隗kui,wei 宓fu,mi 翟di,zhai 谌shen,chen 郇xun,huan " +
  "那nuo,na 俞shu,yu 覃tan,qin,xun 柏bo,bai 贲bi,ben 么yao 幺yao 莘xin,shen 费bi,fei 炅gui 晟cheng 隽juan 尉yu,wei 会gui " +
  "六lu 朝zhao 不fou 适kuo 佴nai 绳min 粘zhan,nian 郄xi,qie 郝he,hao 缪mu,mou,miao 虎mao,hu 番pan,po 圈juan 儿ni 兒ni " +
  "洼gui 笮ze 谷yu,gu 叶she,ye 拓ta,tuo 校jiao 乜mie,nie 盛cheng,sheng 钭dou,tou 褚zhu,chu 呙he,guo 庞pang 冯feng 折she " +
  "乐yue,le,lao 员yun 区ou 查zha 仇qiu 单shan 解xie 繁po 朴piao 曾zeng 任ren 燕yan 令ling 行xing,hang 牟mu,mou 能nai 句gou " +
  "长zhang 哈ha 难ning 相xiang 要yao 过guo 应ying 宁ning 纪ji 华hua 阚kan 逄pang 阙que,jue 眭sui 厍she 瞿qu 万wan 少shao"

const known = new Map(READINGS.split(" ").map((entry) => [entry.charAt(0), entry.slice(1).split(",")] as const))

/** The readings a character has as a surname, in pinyin without tones; empty when it has no special one. */
export const surnameReadings = (char: string): readonly string[] => known.get(char) ?? []
