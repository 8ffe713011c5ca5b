/**
 * Runs while the page is still being read, so it is written for the oldest browser and holds everything it needs. Links and
 * buttons that send a form work without scripts and are left alone. The pages' policy allows exactly this text (proxy.ts).
 */
export const KEEP_PRESSES = `(function(){
var waiting=window.earlyPresses=[],texts=window.earlyTexts=new Map();
addEventListener("input",function keep(event){
if(!window.earlyPresses)return removeEventListener("input",keep,true);
if(/^(text|textarea|search|tel|email|url|number)$/.test(event.target.type))texts.set(event.target,event.target.value)
},true);
addEventListener("click",function keep(event){
if(!window.earlyPresses)return removeEventListener("click",keep,true);
var button=event.target.closest&&event.target.closest("button");
if(!button||(button.form&&button.type==="submit"))return;
event.stopImmediatePropagation();
waiting.push(button)
},true)})()`
