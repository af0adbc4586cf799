// The style sheet, without spaces that only cost bytes. A page can override the styles of the element itself, such as its
// font size. The colours are those of the stage in `static/styles`, and a test compares them.

const DARK = "color-scheme:dark;--light: ;--dark:initial";
const THEMES = `:host{--light:initial;--dark: }
@media (prefers-color-scheme:dark){:host(:not([theme=light])){${DARK}}}
:host([theme=dark]){${DARK}}`;

// Makes a style sheet follow the attribute `theme`, also in browsers without `light-dark`. The variable of the other theme
// is empty, and that of the current theme is unset, so only its fallback remains.
export const withThemes = (style) => style.replace(/light-dark\((.+?),(.+?)\)(?=[;}])/g, "var(--light,$1) var(--dark,$2)") + THEMES;

export const STYLE = `
:host{all:initial;display:flex;flex-direction:column;overflow:auto;box-sizing:border-box;container-type:inline-size;contain-intrinsic-inline-size:min(656px,100vw - 4em);max-width:100%;padding:1em;border-radius:12px;background:var(--back);color:var(--ink);font-family:system-ui,sans-serif;line-height:1.4}
:host{--back:light-dark(#f7f7f5,#101418);--panel:light-dark(#fff,#181d23);--disc:light-dark(#fff,#20262d);--ink:light-dark(#1b1f24,#e8ecf0);--on-deep:light-dark(#fff,#0c1420);--dim:light-dark(#5d656e,#9aa4ae);--line:light-dark(#dfe2e6,#2a323b);--grey:light-dark(#838b94,#77828d);--blue:light-dark(#0b57d0,#7fb0ff);--bad:light-dark(#b8320a,#ff8a5c)}
:host([hidden]),[hidden]{display:none!important}
.t{--day:color-mix(in oklab,var(--term) 30%,#fff);--night:color-mix(in oklab,var(--term) 34%,#181d23);--tint:light-dark(var(--day),var(--night))}
.t0{--term:var(--grey);--edge:var(--grey);--deep:light-dark(#4a525b,#b4bdc6)}
.t1{--term:#56b4e9;--edge:light-dark(#4992bd,#56b4e9);--deep:light-dark(#0f6499,#74c4f2)}
.t2{--term:#e69f00;--edge:light-dark(#b68121,#e8a900);--deep:light-dark(#8f5a00,#f2b330)}
.t3{--term:#009e73;--edge:light-dark(#009e73,#14b387);--deep:light-dark(#006b4e,#3cc9a0)}
.t4{--term:#cc79a7;--edge:light-dark(#bf729e,#d98db7);--deep:light-dark(#963a6c,#e6a1c8)}
.t5{--term:#7445f5;--edge:light-dark(#7445f5,#9678ff);--deep:light-dark(#5a2fd0,#a58cff)}
.t6{--term:#a6d608;--edge:light-dark(#759700,#a6d608);--deep:light-dark(#527700,#bfe83c)}
.t7{--term:#7d5a3c;--edge:light-dark(#7d5a3c,#a88a6e);--deep:light-dark(#4d3626,#d9c8b4)}
.t8{--term:#e01fe0;--edge:light-dark(#c81fd0,#ee55ee);--deep:light-dark(#a300b0,#f56bf5)}
p{margin:0}
::slotted(img){max-width:100%;min-height:0;object-fit:contain}
@media print{slot.still{display:contents!important}.still+div{display:none!important}}
.sourced::slotted(pre){display:none!important}
[role=alert],.unread{color:var(--bad);overflow-wrap:anywhere}
.say{display:grid;line-height:1.3}
.say>*{grid-area:1/1}
.say>*+*{visibility:hidden}
:is(.live,.introduction) [role=status]{font-weight:600}
.introduction [role=status]:after{content:" ·"}
.detail{color:var(--dim)}
.live .say{min-height:5.2em}
.meter{grid-area:1/1;place-self:start end;display:grid;justify-items:end;gap:.2em;font-size:.7em;line-height:1.2;color:var(--dim);text-align:right;pointer-events:none}
.meter>div{display:flex;align-items:center;gap:.35em}
.rivals>div{flex-direction:var(--stack,column);align-items:var(--stacked,end);row-gap:.1em}
.meter>:last-child{padding-bottom:1.2em}
.counts b{padding:0 .3em;border-radius:.3em;background:var(--tint);color:var(--ink)}
.voters{display:flex;gap:.15em}
.voter{display:flex;align-items:center;justify-content:center;box-sizing:border-box;width:2em;height:2em;border:1px solid var(--grey);border-radius:50%;font-size:.9em;font-weight:600}
.counted{border:0;background:var(--deep);color:var(--on-deep)}
.goal{position:relative;margin:0 1px;border-left:2px solid var(--ink)}
.many .voter{width:.9em!important;height:.9em!important}
.goal>*{display:none;position:absolute;top:100%;translate:-50%;white-space:pre}
.goal:last-child>*{translate:-100%}
.meter>:last-child .goal>*{display:block}
:is(.rivals,.joint)>:last-child .goal>*{display:var(--second-goal,block)}
:host>div{display:flex;flex-direction:column;flex:auto;min-height:0;max-height:100%}
main{display:grid;flex:auto;min-height:0;grid-template:minmax(min(13.8em,55%),1fr) minmax(min(var(--least,0px),45%),auto)/100%;grid-auto-rows:minmax(0,auto);gap:.5em;align-items:center;margin:.4em 0 .6em}
main.is-sideless,:host([hide-logs]:not([hide-logs=false])) main:not(.is-paneled,.is-ringless){grid-template:minmax(0,1fr)/100%;--side:none}
:host([hide-logs]:not([hide-logs=false])) main{--logs:none}
.side{display:var(--side,flex);flex-direction:column;justify-content:center;gap:.8em;min-width:0;min-height:0;max-height:100%}
main.is-ringless{display:flex;flex-direction:column;align-items:stretch;justify-content:center;gap:0}
.is-ringless .meter{align-self:end;--stack:row;--stacked:center;font-size:.8em}
.is-ringless.is-metered:not(.is-sideless) .meter{display:grid!important;flex:none;min-height:4.6em}
.is-ringless .side{flex:auto}
.is-ringless+footer small,.answers:empty,.is-silent .answers,:host([hide-logs]:not([hide-logs=false])) .answers{display:none}
.answers{grid-column:1/-1;max-height:100%;overflow:auto;font-size:.85em}
svg{grid-area:1/1;width:100%;height:100%;max-height:27em;overflow:visible;user-select:none}
.is-sideless .ring{max-height:22em}
text{fill:var(--ink);font-size:16px;font-weight:600;text-anchor:middle}
text+text{font-size:12px;font-weight:400}
.title{font-size:11px;font-weight:600}
.client path{fill:var(--panel);stroke:var(--grey)}
.client text{font-size:12px}
.client text+text{font-weight:600}
.waiting path{stroke:var(--blue);stroke-width:2}
.waiting text+text{fill:var(--blue)}
.done text+text{fill:light-dark(#0a6e4f,#4fd1a5)}
:is(.refused,.unknown) text+text{fill:var(--bad)}
button,[role=button]{cursor:pointer;outline:0}
.touch{stroke:#0000;stroke-width:18}
@media(hover:none){.wire{stroke:#8884}}
circle,.divide{fill:none}
.disc{fill:var(--tint);stroke:var(--edge);stroke-width:2}
:is(.t0,.candidate)>.disc{fill:var(--disc)}
.leader .disc{fill:var(--deep);stroke:var(--term);stroke-opacity:.3;stroke-width:14;paint-order:stroke}
.old .disc{fill:color-mix(in oklab,var(--deep) 45%,var(--dim));stroke:none}
.leader text{fill:var(--on-deep)}
.hatched:not(.crashed) .core{stroke:var(--edge);stroke-dasharray:4}
.candidate .disc{stroke-dasharray:9 5}
.crashed .disc{fill:var(--back);stroke:var(--grey);stroke-dasharray:1 5;stroke-linecap:round}
.crashed text{fill:var(--dim)}
.timer{stroke:var(--edge);stroke-width:2.2;opacity:.4}
.focused .halo{stroke:var(--blue);stroke-width:2.5}
.focused .timer{stroke:none}
.region{--region:var(--dim);pointer-events:none}
.r1{--region:var(--blue)}
path.region{fill:var(--region);stroke:var(--region);stroke-linejoin:round;stroke-linecap:round;opacity:.16}
text.region{fill:var(--region);stroke:color-mix(in oklab,var(--region) 16%,var(--back));stroke-width:5;paint-order:stroke;font-size:13px;font-weight:700}
.wire{stroke-width:1.5}
.used .wire{stroke:var(--edge);stroke-opacity:.45}
.divide{stroke:var(--bad);stroke-width:2.5;stroke-dasharray:9 7;stroke-linecap:round}
:is(:hover,:focus-visible)>:is(.wire,.disc){stroke:var(--blue);stroke-width:4;stroke-opacity:1}
.leader:is(:hover,:focus-visible) .disc{stroke-width:14}
.cut .wire{stroke:var(--bad);stroke-dasharray:3 7}
.feat,.packet{pointer-events:none}
.feat path{stroke:var(--ink);stroke-width:20;stroke-linecap:round}
.feat text{fill:var(--back);font-size:13px}
.over{display:none}
.packet path{fill:var(--tint);stroke:var(--edge);stroke-width:1.5}
.packet text{font-size:12px}
.hollow path{fill:var(--panel)}
.dot path{fill:var(--edge);stroke:none}
.lost path{fill:none;stroke:var(--bad);stroke-width:3}
.drawn{position:relative;flex:1 1 15em;min-height:10em;max-height:20em}
.drawn svg{position:absolute;inset:0;max-height:none}
.tone-plain{--deep:var(--ink);--edge:var(--grey);--tint:var(--disc)}
.tone-muted{--deep:var(--dim);--edge:var(--grey);--tint:color-mix(in oklab,var(--line) 60%,var(--back))}
.tone-lit{--deep:var(--blue);--edge:var(--blue);--tint:color-mix(in oklab,var(--blue) 14%,var(--disc))}
.tone-harm{--deep:var(--bad);--edge:var(--bad);--tint:color-mix(in oklab,var(--bad) 12%,var(--disc))}
.drawn g{fill:var(--tint);stroke:var(--edge);stroke-width:1.5;stroke-linecap:round;stroke-linejoin:round}
.drawn circle{fill:inherit}
.drawn text{fill:var(--deep);stroke:none;font-weight:inherit}
.drawn .is-strong{fill:var(--deep);stroke:var(--deep);font-weight:600}
.drawn .is-dashed{fill:var(--disc);stroke-width:2;stroke-dasharray:4 4}
.drawn .is-dotted{stroke-dasharray:.5 3.5}
.drawn .is-pale{stroke:none}
.is-pale>text{fill:var(--on-deep);font-weight:600}
.drawn .line{fill:none}
.line.is-strong{stroke-width:3}
.line.is-pale{stroke:var(--line);stroke-width:1}
.tip{fill:var(--edge);stroke-dasharray:none}
@media (prefers-reduced-motion:no-preference){.roles g:not(.line){transition:transform .15s ease-out}}
.logs{display:var(--logs,flex);flex-direction:column;max-height:100%;overflow:auto;gap:3px;font-size:.85em;line-height:1.1}
.row{display:grid;grid-template-columns:clamp(4.4em,var(--name) + 1em,8em) var(--columns);grid-template-rows:minmax(0,1fr);gap:4px;align-items:center;flex:0 1 2.4em;min-height:1.9em;padding-right:4px}
.crowd .row:not(.head){flex-basis:2.2em;min-height:1.35em}
main.is-ringless:not(.is-paneled) .logs{align-self:center;width:min(100%,5.5em + var(--count)*4.3em);font-size:clamp(.9em,3.2cqw,1.15em)}
.is-ringless:not(.is-paneled) .row:not(.head){flex-basis:2.5em}
.is-ringless:not(.is-paneled) :is(.legend,.remark){font-size:.75em}
.row.focused b{color:var(--blue)}
.down>.cell{opacity:.7}
b{overflow-wrap:anywhere}
.row b small{font-size:max(11px,.75em)}
small{display:block;color:var(--dim);font-weight:400}
.head>small{text-align:left}
.row>b+small{grid-column:2/-1}
.head{flex:none;min-height:0;color:var(--dim);text-align:center}
.cell,.key{position:relative;display:grid;align-content:center;border:1.5px dashed var(--edge);border-radius:.45em;text-align:center}
.cell{align-self:stretch;container-type:size}
.cell span{overflow:hidden;text-overflow:ellipsis;white-space:pre;font-size:clamp(11px,27cqw,1em);font-weight:600}
i{font-size:1.1em;font-style:normal;font-weight:700}
@container (min-width:23px){.named i{font-size:max(11px,.7em);font-weight:400}}
@container (min-width:38px){.named i:before{content:var(--term-key)}}
@container (max-height:21px){.named{grid-auto-flow:column}.named i{display:none}}
.committed{border-style:solid;background:var(--tint)}
.cell.open:not(.named){background-color:color-mix(in oklab,var(--tint) 35%,var(--back))}
.undecided{border-style:solid;background:color-mix(in oklab,var(--tint) 55%,var(--back))}
.unsaved{border-style:dotted}
.vacant{border-color:#0000}
.repaired{box-shadow:0 0 0 2px color-mix(in oklab,var(--edge) 25%,#0000)}
.compared{outline:2px solid var(--ink)}
.chosen{outline:3px solid color-mix(in oklab,var(--blue) 45%,#0000)}
.cell.harm,.key.harm{border:2px solid var(--bad);background:color-mix(in oklab,var(--bad) 14%,var(--panel))}
.sign,.next{position:absolute;z-index:1;font-style:normal}
.sign{top:-2px;right:-.5em;width:1.15em;border-radius:50%;background:var(--ink);color:var(--back);font-size:.9em;font-weight:700;line-height:1.15}
.vacant .sign{top:calc(50% - .58em);right:calc(50% - .58em)}
.vacant:not(.compared) .next{top:calc(50% - .35em)}
.next{top:-3px;left:calc(50% - .45em);width:.9em;height:.7em;background:var(--blue);clip-path:polygon(0 0,100% 0,50% 100%)}
.back{width:2.2em;clip-path:polygon(0 0,41% 0,20% 100%,0 0,50% 40%,68% 0,68% 28%,100% 28%,100% 52%,68% 52%,68% 80%,50% 40%)}
.key.next{position:static;border:0;border-radius:0}
.key.compared{border:0;outline-offset:-2px}
.cell.compared,.cell.pinned{z-index:1}
s{justify-self:start;box-sizing:border-box;max-width:100%;overflow:hidden;padding:.15em .3em;border:1.5px dashed var(--edge);border-radius:.4em;color:var(--dim);font-size:.85em;text-overflow:ellipsis;white-space:pre;rotate:8deg;translate:0 .15em}
.cell.deleted{color:var(--dim)}
.last{grid-column:-2}
.head>.last{text-align:center}
.applies{position:relative;margin:0 1px 0 .3em;border-top:1.5px solid var(--grey);opacity:.55}
.applies:after{content:"";position:absolute;top:-5px;right:-1px;width:8px;height:8.5px;background:var(--grey);clip-path:polygon(0 0,100% 50%,0 100%)}
.data{overflow:hidden;padding:.3em .2em;border:1.5px solid var(--line);border-radius:1em;background:var(--panel);font-weight:600;text-align:center;text-overflow:ellipsis;white-space:pre}
.data.none{background:none;color:var(--dim);font-weight:400}
.fresh{border-color:light-dark(#0a6e4f,#4fd1a5)}
.remark{flex:none;font-size:.9em;line-height:1.3}
.remark:empty{display:none}
:is(.is-chosen,.figure) .remark{display:block;min-height:1.3em}
:is(.is-chosen,.figure) .logs .legend{min-height:2.2em;align-content:start}
.is-chosen .logs .legend{margin-top:.4em}
:host([hide~=terms]) :is(.named i,:not(.crashed)>.label),:host([hide~=titles]) :is(.title,.row b small),:host([hide~=legend]) .legend,:host([hide~=progress]) :is([data-mark=known],[data-mark=unsaved]),:host([hide~=progress]) .known:after{display:none}
:host([hide~=terms]) :not(.crashed)>.disc~text{translate:0 7px}
.loss{color:var(--bad);font-weight:600}
.doomed,.cell.deleted,.key.deleted{background-image:linear-gradient(to top left,#0000 calc(50% - 1.2px),var(--dim),#0000 calc(50% + 1.2px))}
.safe:before,.unknown:before{content:"?";position:absolute;top:-3px;right:-3px;width:7px;height:8px;font:700 11px/1 system-ui}
.key.safe:before,.key.unknown:before{top:1px;right:2px}
.safe:before{content:"";background:light-dark(#35506b,#a9c1da);clip-path:polygon(50% 0,100% 18%,92% 68%,50% 100%,8% 68%,0 18%)}
.election{min-height:3.8em;line-height:1.3}
.known:after{content:"";position:absolute;inset:0 -4px 0 auto;border-left:2px solid var(--dim)}
.legend,.legend>*{display:flex;flex-wrap:wrap;gap:0 .6em;align-items:center;color:var(--dim)}
.logs .legend{flex:none;min-height:1.2em;font-size:.9em}
.legend .note{display:none}
.key{width:1em;height:.8em;border-radius:3px}
.key.known{width:0;border:0}
.saved{background:var(--line)}
footer{display:flex;flex-wrap:wrap;gap:.4em;align-items:center}
footer small{flex:1 1 6em;font-size:.8em;line-height:1.15}
button{min-height:40px;padding:0 .55em;border:1px solid var(--line);border-radius:9px;background:var(--panel);color:inherit;font:inherit;font-size:.95em}
[aria-disabled=true]{opacity:.45}
.main{border-color:#0000;background:var(--blue);color:var(--on-deep);font-weight:600}
button:focus-visible{outline:2px solid var(--blue);outline-offset:2px}
@container (max-width:22px){.cell span{display:none}}
@container (max-width:539px){.joint .voter{width:1.5em;height:1.5em}.joint .voter span{display:none}.introduction .short{display:none}}
@container (min-width:540px){main{grid-template:minmax(0,1fr)/1fr 1fr;gap:0 3cqw}:is(.is-long,.is-paneled){grid-template-columns:3fr 4fr}.answers{margin-top:.3em}main{grid-auto-rows:auto}main:not(.is-long) .logs{font-size:.92em}main:not(.is-long) .logs:not(.crowd) .row:not(.head){flex-basis:2.55em}.logs .legend{font-size:max(12px,.8em)}.side{height:100%}.is-ringless .side{flex-direction:row;align-items:center;gap:3cqw}.is-ringless.is-paneled .side>*{flex:1 1 0;min-width:0}.is-ringless .drawn{height:16em;max-height:100%}
:host(:not([hide-logs]:not([hide-logs=false]))) :is(:not(.live)>*,.is-silent).is-metered:not(.is-ringless,.is-sideless){grid-template-rows:minmax(2.5em,auto) minmax(0,1fr);--second-goal:none;--ring:1/3;--meter:2;--under:2;--inline:auto auto;--row:2;--stack:row;--stacked:center;--title:1.8}
.ring{grid-row:var(--ring,1)}.side{grid-area:var(--under,1)/2}.meter{grid-column:var(--meter,1);grid-template-columns:var(--inline);align-items:start;column-gap:.5em}.meter>div{grid-column:var(--row,1)}.counts{line-height:var(--title,1.2)}
.live{position:relative}.live .legend{min-height:2.8em;align-content:start}.live .note{display:flex}.live .say{min-height:4.2em;padding-right:14.5em}.live main:not(.is-silent) .meter{position:absolute;grid-area:auto;top:0;right:0;--inline:auto auto;--row:2;--stack:row;--stacked:center;--title:2;font-size:.75em}.live .voter{width:2.2em;height:2.2em}}
`;
