// usage: prof.ts root lab mode(load|play) 
import { createRequire } from 'node:module'
import { existsSync, writeFileSync } from 'node:fs'
import { chromium } from '/tmp/wt/speed/node_modules/@playwright/test/index.mjs'
import { preview } from '/tmp/wt/speed/node_modules/vite/dist/node/index.js'
import { installedBrowser } from '/tmp/wt/speed/src/tooling/browser.mjs'
import { linkToFault } from '/tmp/wt/speed/tests/bench/shared-links.ts'
const [root, mode, ...ids] = process.argv.slice(2)
const server = await preview({ configFile: false, root, preview: { port: 4313, host: '127.0.0.1', headers:{'Cache-Control':'max-age=600'} } })
const browser = await chromium.launch({ executablePath: installedBrowser() })
const cats=['devtools.timeline','toplevel','loading','blink.user_timing','v8.execute',...(process.env.JS?['disabled-by-default-v8.cpu_profiler']:[]),...(process.env.CATS?.split(',')??[])]
for (const id of ids) {
const page = await browser.newPage({ viewport: process.env.PHONE?{width:390,height:664}:{ width: 1280, height: 620 }, serviceWorkers: 'block' })
page.on('pageerror',e=>console.log('ERR',e.message))
const s = await page.context().newCDPSession(page)
const url = 'http://127.0.0.1:4313/' + (id==='home'?'':(existsSync(`${root}/dist/${id}.html`)?`${id}.html`:'')+await linkToFault(id))
await page.route('**/shell-*.js',async r=>{if(mode==='load'||!process.env.LAG)return r.continue();const x=await r.fetch();r.fulfill({response:x,body:(await x.text()).replace(/median>\w+/,'median>-1').replace(/median\/(\w)\)/,'median*0 )')})}); if(mode==='load')await page.unrouteAll()
const out=`/tmp/speed/${mode}-${id}.json`
if (mode === 'load') {
  await s.send('Network.enable'); await s.send('Network.emulateNetworkConditions', { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 93_750 })
  await page.addInitScript(()=>{const w=new Map(Object.entries({diagram:'.d-drawing:not([hidden] *)',uncovered:'body:not(:has(> .poster)) .workbench',live:'.diagram-window .d-drawing',picture:'.view-pane :is(svg, canvas, [data-object], .view-frame):not(.diagram *,.poster-diagram *)',bench:'#root .workbench',settings:'.fault-button',charts:'.chart-row svg path'}));new MutationObserver(()=>{for(const[k,v]of w)if(document.querySelector(v)){w.delete(k);performance.mark('M '+k)}}).observe(document,{subtree:true,childList:true})
   window.shifts=[];new PerformanceObserver(l=>{for(const e of l.getEntries())if(e.value>0.0003)shifts.push(Math.round(e.startTime)+' '+e.value.toFixed(4)+' '+e.sources.map(s=>(s.node?.nodeName+'.'+(s.node?.getAttribute?.('class')??s.node?.parentElement?.getAttribute('class'))+' '+['x','y','width','height'].map(k=>Math.round(s.previousRect[k])+'>'+Math.round(s.currentRect[k])).join(','))).join(' | '))}).observe({type:'layout-shift'})})
  await browser.startTracing(page, { path: out, categories: cats })
  await page.goto(url,{waitUntil:'commit'})
  await page.waitForFunction((sel)=>document.querySelector(sel),id==='home'||process.env.PHONE?'.diagram-window .d-drawing':'.chart-row svg path',{polling:300,timeout:90000})
  await page.waitForTimeout(3000)
  await browser.stopTracing()
  console.log(id,(await page.evaluate(()=>shifts)).join('\n'))
} else if (mode==='ab') {
  await page.goto(url); await page.waitForFunction(()=>document.querySelector('.chart-row svg path'),null,{polling:300,timeout:90000})
  await s.send('Performance.enable',{timeDomain:'threadTicks'})
  const st=await page.addStyleTag({content:'x{}'}); await page.waitForTimeout(2500)
  const vs=['',...process.env.AB.split('|')]; const acc=vs.map(()=>({}))
  const read=async()=>Object.fromEntries((await s.send('Performance.getMetrics')).metrics.map(m=>[m.name,m.value]))
  for(let r=0;r<7;r++)for(const [i,v] of vs.entries()){await st.evaluate((e,v)=>e.textContent=v,v);await page.waitForTimeout(200);const a=await read();await page.waitForTimeout(600);const b=await read();for(const k of ['TaskDuration','ScriptDuration','LayoutDuration','RecalcStyleDuration','TaskOtherDuration','Timestamp'])acc[i][k]=(acc[i][k]??0)+b[k]-a[k]}
  console.log(id);vs.forEach((v,i)=>console.log(Object.entries(acc[i]).slice(0,5).map(([k,x])=>k.slice(0,6)+' '+(100*x/acc[i].Timestamp).toFixed(2)).join('  '),v.slice(0,70)))
} else {
  await page.goto(url); await page.waitForFunction(()=>document.querySelector('.chart-row svg path'),null,{polling:300,timeout:90000})
  if(process.env.CSS) await page.addStyleTag({content:process.env.CSS})
  await s.send('Emulation.setCPUThrottlingRate',{rate:+(process.env.THR??1)})
  await page.waitForTimeout(2000)
  await browser.startTracing(page, { path: out, categories: cats })
  await page.waitForTimeout(4000)
  await browser.stopTracing()
  if(process.env.MUT) console.log(id, await page.evaluate(async()=>{const m={};const d=n=>{let e=n.nodeType===1?n:n.parentElement;const r=e?.closest('.overview-system,.diagram,.caption,#left,.chart-area,#right,.playback,header')?.getAttribute('class')?.split(' ')[0];return r+' '+e?.nodeName+'.'+(e?.getAttribute('class')??'^'+e?.parentElement?.getAttribute('class')).split(' ')[0]};new MutationObserver(l=>{for(const x of l){const k=d(x.target)+' '+(x.attributeName??x.type.slice(0,5))+(x.attributeName&&x.oldValue===x.target.getAttribute(x.attributeName)?'=':'');m[k]=(m[k]??0)+1}}).observe(document,{subtree:true,childList:true,attributes:true,characterData:true,attributeOldValue:true});await new Promise(r=>setTimeout(r,2000));return Object.entries(m).filter(x=>x[1]>5).sort().map(x=>x.join(' ')).join('; ')+' ANIM '+document.getAnimations().map(a=>a.constructor.name.slice(0,4)+d(a.effect.target)+Object.keys(a.effect.getKeyframes()[0]??{}).filter(k=>!/offset|easing|compos/i.test(k))+a.playState[0]).sort().reduce((o,k)=>(o.at(-1)?.[0]===k?o.at(-1)[1]++:o.push([k,1]),o),[]).join('; ')}))
}
if(process.env.SHOT) await page.screenshot({path:`/tmp/speed/${id}.png`})
await page.close()
}
await browser.close(); await server.close()
