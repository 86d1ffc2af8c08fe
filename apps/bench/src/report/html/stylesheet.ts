/** The page's CSS. Series differ in lightness and dash pattern as well as in hue. */
export const stylesheet: string = `
:root{color-scheme:light dark;--page:#fcfbf9;--card:#fff;--ink:#1b1d22;--soft:#575c66;--edge:#d9d6cf;--grid:#e9e6df;--accent:#1f3d8a;--warn:#9a3412;--good:#166534;--flag:#fef0c7;
--s0:#1f3d8a;--s1:#c2410c;--s2:#0e8f83;--s3:#7c3aed;--s4:#5b6270;--s5:#a16207;--s6:#9d174d;--s7:#3f6212;
--p0:#1f3d8a;--p1:#8fabe3;--p2:#b23c0a;--p3:#f0ab80;--p4:#0b6b62;--p5:#83cbc2;--p6:#5b21b6;--p7:#bda4ec;--hatch:#ffffffb0}
@media screen and (prefers-color-scheme:dark){:root{--page:#14161a;--card:#1b1e24;--ink:#e9eaee;--soft:#a5abb7;--edge:#363b45;--grid:#2a2e36;--accent:#a9c4ff;--warn:#ffb27d;--good:#86d9a3;--flag:#4a3a10;
--s0:#a9c4ff;--s1:#ff9a57;--s2:#2fa394;--s3:#c3a3ff;--s4:#9aa1ad;--s5:#e0b64a;--s6:#f28ab8;--s7:#a3c76d;
--p0:#7d9df0;--p1:#c9d9ff;--p2:#e0763a;--p3:#ffcaa6;--p4:#2a9688;--p5:#a5e3da;--p6:#9a75e8;--p7:#dccdff;--hatch:#00000070}}
*{box-sizing:border-box}
html{-webkit-text-size-adjust:100%;text-size-adjust:100%;scroll-behavior:smooth}
@media (prefers-reduced-motion:reduce){html{scroll-behavior:auto}}
body{margin:0;background:var(--page);color:var(--ink);font:1rem/1.55 system-ui,-apple-system,"Segoe UI",Roboto,"Noto Sans","Liberation Sans",sans-serif;overflow-wrap:anywhere}
header,main{max-width:70rem;margin-inline:auto;padding-inline:clamp(1rem,4vw,2.5rem)}
header{padding-top:clamp(1.5rem,5vw,3.5rem)}
.defs{position:absolute}
.mark{margin:0;color:var(--accent);font-size:.8rem;font-weight:650;letter-spacing:.08em;text-transform:uppercase}
h1{margin:.3rem 0 .2rem;font-size:clamp(1.1rem,1rem + .5vw,1.35rem);line-height:1.25}
.subtitle{margin:0;font-size:.93rem;color:var(--soft);max-width:68ch}
a{color:var(--accent);text-decoration-thickness:1px;text-underline-offset:.2em}
:focus-visible{outline:2px solid var(--accent);outline-offset:2px;border-radius:2px}
main{padding-bottom:4rem}
section{margin-top:clamp(2rem,5vw,3.25rem);scroll-margin-top:1rem}
h2{margin:0 0 .9rem;font-size:clamp(1.2rem,1.05rem + .8vw,1.5rem);line-height:1.25;letter-spacing:-.01em}
p{margin:.6rem 0;max-width:70ch;text-wrap:pretty}
section>p{color:var(--soft)}
.statements,.checks,.legend{margin:0;padding:0;list-style:none}
.statements{display:grid;gap:.6rem;max-width:80ch}
.answer{margin-top:1.5rem}
.answer>.lesson:not(:first-child){margin-top:2.5rem}
.answer>p{margin:2rem 0 0;font-size:.93rem;max-width:none}
.lesson{margin:0;padding:0;list-style:none;display:grid;gap:.8rem 4rem}
.lesson:first-child li:first-child{column-span:all;margin-bottom:.4rem;font-size:clamp(1.4rem,1.15rem + 1vw,1.8rem);line-height:1.25;font-weight:650;letter-spacing:-.018em;text-wrap:pretty}
@media (min-width:60rem){.lesson{display:block;columns:2}.lesson li{break-inside:avoid;padding-bottom:.8rem}}
.answer{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,26rem),1fr));column-gap:clamp(2rem,5vw,4rem)}
.answer>.lesson,.answer>p,.answer>.table,.answer>.choices,.answer>.wide,.answer>.heat:not(.heat~*,:has(~.heat)),.answer>.figures{grid-column:1/-1}
.answer>.figures{grid-template-columns:repeat(auto-fit,minmax(min(100%,24rem),1fr))}
.question{margin-top:2.5rem;min-width:0}
.question h2{margin:0 0 .2rem;padding-top:.8rem;border-top:2px solid var(--ink);font-size:1.15rem}
.question h3{margin:1rem 0 .25rem;font-size:.93rem;font-weight:600;line-height:1.4}
.from{display:inline-block;margin-left:.35em;padding:0 .5em;border:1px solid var(--edge);border-radius:1em;color:var(--soft);font-size:.78rem;font-weight:500;line-height:1.5;white-space:nowrap}
.here{border-color:var(--warn);color:var(--warn)}
.note{margin:.8rem 0 0;color:var(--soft);font-size:.85rem}
.question ul{margin:0;padding:0;list-style:none}
.bars li{display:grid;grid-template-columns:5.9rem 1fr;align-items:center;gap:.6rem;font-size:.93rem;line-height:1.6rem}
.track{position:relative;height:1.6rem;--room:calc(100% - 5.4rem)}
.track i{position:absolute;left:0}
.bar{top:.28rem;bottom:.28rem;width:max(2px,calc(var(--value)*var(--room)));background:var(--c);border-radius:0 3px 3px 0}
.track .spread{top:calc(50% - 1px);height:2px;left:calc(var(--low)*var(--room));width:max(2px,calc((var(--high) - var(--low))*var(--room)));background:var(--ink);outline:1px solid var(--page)}
.track b{position:absolute;left:calc(var(--end)*var(--room) + .5rem);font-weight:600;font-variant-numeric:tabular-nums;white-space:nowrap}
.all{--c:var(--s4)}
.choices li{display:grid;grid-template-columns:minmax(12rem,1.1fr) 12rem 2fr;gap:.2rem 1.5rem;padding:.65rem 0;border-bottom:1px solid var(--grid)}
.need{font-weight:600}
.fits b{display:inline-block;font-weight:600}
.fits b::before{content:"";display:inline-block;width:.7em;height:.7em;margin-right:.4em;border-radius:50%;background:var(--c)}
.reason{color:var(--soft)}
#evidence{margin-top:3.5rem}
#evidence section{margin:0;border-top:1px solid var(--edge)}
#evidence section>details{margin:0}
#evidence section>details>summary{padding:.75rem 0;color:var(--ink);font-size:1.02rem;font-weight:600}
#evidence section>details[open]{padding-bottom:2rem}
details>p{color:var(--soft)}
figure{margin:1.4rem 0 0}
figcaption{font-weight:600;font-size:.97rem;line-height:1.35}
.table figcaption{margin-bottom:.35rem}
.scroll{overflow-x:auto;max-width:100%;border:1px solid var(--edge);border-radius:8px;background:var(--card)}
table{border-collapse:collapse;width:100%;font-size:.9rem;line-height:1.4;font-variant-numeric:tabular-nums;overflow-wrap:normal}
th,td{padding:.5rem .8rem;text-align:left;vertical-align:top;border-top:1px solid var(--grid);white-space:nowrap}
td.long{white-space:normal;min-width:15rem}
thead th{border-top:0;border-bottom:1px solid var(--edge);color:var(--soft);font-weight:600;font-size:.8rem;vertical-align:bottom;white-space:normal;min-width:4.4rem}
tbody tr:first-child>*{border-top:0}
tbody th{font-weight:600;position:sticky;left:0;background:var(--card);white-space:normal;min-width:8.5rem;max-width:15rem}
.n{text-align:right}
tr.unranked>*{color:var(--soft);font-style:italic;font-weight:400}
td .unranked{color:var(--soft);font-style:italic}
tr.unranked>td:not(:empty)::before,td .unranked::before{content:"("}
tr.unranked>td:not(:empty)::after,td .unranked::after{content:")"}
mark{background:var(--flag);color:inherit;padding:.05em .3em;border-radius:3px;border-bottom:2px solid var(--warn);font-weight:600}
details{margin-top:1rem}
summary{cursor:pointer;color:var(--accent);font-size:.93rem;padding:.3rem 0}
details .scroll{margin-top:.4rem}
.figures{display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,21rem),1fr));gap:1.1rem;margin-top:1.4rem;align-items:start}
.card{margin:0;padding:.9rem 1rem;background:var(--card);border:1px solid var(--edge);border-radius:8px;max-width:33.5rem;display:flex;flex-direction:column}
.chart{display:block;width:100%;height:auto;margin-top:.6rem}
.chart text{fill:var(--soft);font-size:11px;font-variant-numeric:tabular-nums}
.chart .label{fill:var(--ink);font-size:12px;font-weight:600}
.chart .value{fill:var(--ink);font-size:12px}
.chart .label.unranked,.chart .value.unranked{fill:var(--soft);font-style:italic;font-weight:400}
.grid{stroke:var(--grid);stroke-width:1}
.edge{stroke:var(--soft);stroke-width:1}
.line{fill:none;stroke:var(--c);stroke-width:2;stroke-linejoin:round}
.whisker{stroke:var(--c);stroke-width:2}
.dot{fill:var(--c)}
.s0{--c:var(--s0)}.s1{--c:var(--s1)}.s2{--c:var(--s2)}.s3{--c:var(--s3)}.s4{--c:var(--s4)}.s5{--c:var(--s5)}.s6{--c:var(--s6)}.s7{--c:var(--s7)}
.line.s1{stroke-dasharray:8 3}.line.s2{stroke-dasharray:2.5 2.5}.line.s3{stroke-dasharray:9 3 2 3}.line.s4{stroke-dasharray:4 4}.line.s5{stroke-dasharray:12 4}.line.s6{stroke-dasharray:1.5 4}.line.s7{stroke-dasharray:6 2 2 2 2 2}
.line.unranked{stroke-width:1.2;opacity:.8}
.line.faint{stroke-width:1;stroke-dasharray:1.5 2.5;opacity:.9}
.whisker.unranked{stroke-dasharray:3 3}
.dot.unranked{fill:var(--card);stroke:var(--c);stroke-width:1.5}
.part{stroke:var(--card);stroke-width:.75}
.p0{fill:var(--p0)}.p1{fill:var(--p1)}.p2{fill:var(--p2)}.p3{fill:var(--p3)}.p4{fill:var(--p4)}.p5{fill:var(--p5)}.p6{fill:var(--p6)}.p7{fill:var(--p7)}
.part.unranked{opacity:.45}
.hatching{stroke:var(--hatch);stroke-width:1.6}
.legend{display:flex;flex-wrap:wrap;gap:.3rem 1.1rem;margin-top:.6rem;font-size:.85rem;color:var(--soft)}
.legend li{display:flex;align-items:center;gap:.45rem}
.sample{flex:none}
.heat .scroll{margin-top:.8rem}
.heat .note{max-width:none}
.heat th,.heat td{vertical-align:middle}
.heat thead th{text-align:center;color:var(--ink);font-size:.9rem}
.heat tbody th{font-weight:500;max-width:none;padding-block:.3rem}
.heat td{padding:0;text-align:center;border:2px solid var(--card);background:var(--h)}
.heat td>*{display:block;padding:.4rem .3rem;color:inherit;text-decoration:none;white-space:normal}
.drawn{display:flex;flex-wrap:wrap;align-items:center;gap:0 .4rem}
.drawn span{flex:1 1 5rem}
.network{width:4.25rem;height:4.25rem}
.heat b{white-space:nowrap}
.heat em{display:block;font-size:.7rem;font-style:normal}
.heat a{scroll-margin-block:40vh}
.run{display:none;position:fixed;inset:0;z-index:2;overflow:auto;padding:clamp(.5rem,4vw,3rem);background:#0009}
.run:target{display:block}
.run>div{max-width:38rem;margin:auto;padding:1rem 1.2rem;border-radius:8px;background:var(--page)}
.run>div>a{float:right;padding:0 0 .6rem 1rem}
.run h3{margin:0}
.run dl div{display:flex}.run dt{flex-basis:5rem}
.bars small{grid-column:2;margin-top:-.7rem;color:var(--soft);font-size:.75rem;line-height:1.3}
.heat a:hover{text-decoration:underline}
.h0{--h:#2a968822}.h1{--h:#e0b64a33}.h2{--h:#e0b64a77}.h3{--h:#e0763a99}.h4{--h:#9b1c1c;color:#fff}
.heat small{display:block}
.heat .more>*{padding-block:.1rem;border-top:0;color:var(--soft);font-size:.8rem;white-space:normal}
@media (max-width:30rem){.heat thead th{min-width:0;padding-inline:.2rem}}
.checks{display:grid;gap:.55rem;max-width:80ch}
.checks li{display:flex;gap:.75rem;align-items:flex-start}
.checks strong{font-weight:650;margin-right:.25em}
.checks strong::after{content:":"}
.sign{flex:none;width:1.55rem;height:1.55rem;border-radius:50%;display:grid;place-items:center;font-size:.85rem;font-weight:700;border:1.5px solid currentcolor;color:var(--soft)}
.doubt .sign{background:var(--warn);border-color:var(--warn);color:var(--page)}
.fine .sign{color:var(--good)}
.checks .fine div,.checks .unknown div{color:var(--soft)}
dl{margin:0;display:grid;grid-template-columns:repeat(auto-fit,minmax(min(100%,24rem),1fr));gap:0 2.5rem}
dl div{display:flex;gap:1rem;padding:.42rem 0;border-bottom:1px solid var(--grid)}
dt{flex:0 0 8.5rem;color:var(--soft);font-size:.92rem}
dd{margin:0;min-width:0;font-size:.92rem}
@media (max-width:30rem){tbody th{min-width:7rem;max-width:8.5rem}.choices li{grid-template-columns:1fr}.card{padding:.75rem .7rem}th,td{padding:.45rem .6rem}dl div{display:block}dd{margin-top:.1rem}}
@media print{body{font-size:10pt;background:#fff}.scroll{overflow:visible;border-radius:0}table{font-size:8pt}th,td{padding:2pt 4pt;white-space:normal}tbody th{position:static}td.long{min-width:0}section,.card,.question,tr{break-inside:avoid}section{break-inside:auto}h2,figcaption{break-after:avoid}details::details-content{content-visibility:visible;height:auto;display:block}.card{max-width:none}.figures{grid-template-columns:1fr 1fr}@page{margin:14mm}}
`;
