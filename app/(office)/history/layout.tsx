export { default } from "../my-tasks/layout"
