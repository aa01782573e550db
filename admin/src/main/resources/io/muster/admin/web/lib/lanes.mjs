// The log, with a lane for each master. The scale is logarithmic, so that a snapshot hundreds of MiB back and a lag of
// a few bytes fit into one picture.

import { isDown, lagOf, masters } from './cluster.mjs';
import { bytes, number } from './format.mjs';
import { html } from './html.mjs';
import { shape } from './icons.mjs';
import { quiet, shapeOf } from './parts.mjs';

const TICKS = [2 ** 30, 2 ** 26, 2 ** 22, 2 ** 18];

const scaled = behind => Math.log2(1 + behind / 2 ** 14);
const xOf = behind => Math.max(0, 1000 * (1 - scaled(behind) / scaled(2 ** 32)));
const stroke = (kind, x, half) => html`<line class="${kind}" x1="${x}" x2="${x}" y1="${14 - half}" y2="${14 + half}"/>`;
const key = (drawing, text) => html`<span class="key"><svg viewBox="0 0 12 10">${drawing}</svg>${text}</span>`;

export const lanes = () => html`<div class="lanes"><div class="lane-axis" aria-hidden="true"><span></span>
    <div class="lane-ticks">${TICKS.map((behind, i) => html`<span class="tick t${i}">${bytes(behind)}</span>`)}
    <span class="tick head">newest</span></div><span>behind</span></div>${masters().map(lane)}
    <div class="lane-key" aria-hidden="true">${key(html`<rect class="kept" y="3" width="12" height="4"/>`, 'log kept')}
    ${key(html`<line class="snap" x1="6" x2="6" y2="10"/>`, 'snapshot')}
    ${key(html`<rect class="rec" x="5" width="3" height="10"/>`, 'recorded')}
    ${key(html`<circle class="app" cx="6" cy="5" r="4"/>`, 'applied')}</div></div>`;

const lane = master => html`<div class="lane ${master.state}"><span class="lane-name">${shape(shapeOf(master.state))}
    <span><b>${master.name}</b>${quiet(master.state)}</span></span>
    <svg class="lane-track" viewBox="0 0 1000 28" preserveAspectRatio="none" aria-hidden="true">
    <line class="${isDown(master) ? 'missing' : 'rail'}" x2="1000" y1="14" y2="14"/>
    ${TICKS.map(behind => stroke('grid', xOf(behind), 14))}${lagOf(master) >= 0 && track(master)}
    ${stroke('newest', 1000, 14)}</svg><span class="lane-back"><b>${bytes(lagOf(master))}</b>
    ${quiet(isDown(master) ? 'no reply' : 'at ' + number(master.status.applied_position))}</span></div>`;

function track(master)
{
    const x = name => xOf(lagOf(master, name + '_position') || 0);
    const width = Math.max(0, x('applied') - x('log_start'));
    return html`<rect class="kept" x="${x('log_start')}" width="${width}" y="10" height="8"/>
        ${master.status.snapshot_position > 0 && stroke('snap', x('snapshot'), 9)}
        ${stroke('rec', x('recorded'), 9)}${stroke('app', x('applied'), 0)}`;
}

/** The logo shows the states of the masters. It has its own colours, since it is also the icon of the tab. */
export function logo(states = ['follower', 'leader', 'follower'])
{
    const colours = { leader: '#2f8fe0', follower: '#84919b' };
    const bars = states.slice(0, 3).map((word, i) => html`<path stroke="${colours[word] ?? '#e0562b'}"
        d="M${[2, 7, 4.5][i]} ${4.5 + 5.5 * i}${colours[word] ? 'H15' : 'h3'}"/>`);
    return html`<svg xmlns="http://www.w3.org/2000/svg" class="mark-svg" viewBox="0 0 20 20" aria-hidden="true"
        stroke-width="3.2" stroke-linecap="round">${bars}<path d="M18.5 2v16" stroke="#84919b" stroke-width="1.6"/>
        </svg>`;
}
