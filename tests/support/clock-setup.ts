import { setClock, TEST_NOW } from "./clock"

setClock(TEST_NOW)
