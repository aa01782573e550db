// The parts of pages. Each is a function from values to markup.

import { hasRole } from './api.mjs';
import { isOffered, nodeName, obstacle } from './cluster.mjs';
import { capitalized } from './format.mjs';
import { html } from './html.mjs';
import { icon, shape } from './icons.mjs';
import { nameOf } from './names.mjs';
import { here, href, opening, route } from './route.mjs';

const STATES = {
    ok: ['up', 'follower', 'running', 'seated', 'done', 'open', 'online'],
    leader: ['leader'],
    busy: ['starting', 'draining', 'offered', 'accepted'],
    warn: ['refused', 'paused', 'reconnecting'],
    bad: ['down', 'unreachable', 'unhealthy', 'failed'],
    wait: ['away', 'waiting']
};

export const shapeOf = word => Object.keys(STATES).find(kind => STATES[kind].includes(word)) ?? 'off';
export const state = (word, kind = shapeOf(word)) =>
    html`<span class="status s-${kind}">${shape(kind)}<span>${word}</span></span>`;

export const link = (target, label, kind) => html`<a ${kind && html`class="${kind}"`} href="${target}">${label}</a>`;
export const nodeLink = id => id > 0 ? link(href('nodes/' + nodeName(id)), nodeName(id)) : '–';
/** The text of a player, isolated so that its writing direction cannot reorder the text around it. */
export const playerText = text => html`<bdi>${text}</bdi>`;
export const accountLink = (id, name = nameOf(id)) =>
    id > 0 ? link(href('accounts/' + id), name ? playerText(name) : id) : '–';
export const quiet = text => html`<span class="quiet">${text}</span>`;

/** A value that a click copies. */
export const copyable = text => html`<button class="id" type="button" data-do="copy" data-arg="${text}"
    aria-label="Copy ${text}">${text}${icon('copy')}</button>`;

export const cli = command => html`<span class="cli"><code>${command}</code><button class="btn quiet icon-only"
    type="button" data-do="copy" data-arg="${command}" aria-label="Copy the command">${icon('copy')}</button></span>`;

/** A button for an action. If that is not available at present, the button remains and gives the reason. */
export function button(label, action, arg = '', kind = 'small', role = 'operator')
{
    const reason = obstacle(role);
    return isOffered(action, arg) && html`<button class="btn ${kind}" type="button" data-do="${action}"
        data-arg="${arg}" ${reason && html`aria-disabled="true" title="${reason}"`}
        >${reason && icon('lock')}${label}</button>`;
}

/** A bar from 0 to 1. It is drawn with attributes, since the page permits no inline style. */
export const meter = (share, words, kind = '') => html`<span class="meter ${kind}">
    <svg viewBox="0 0 100 4" preserveAspectRatio="none" aria-hidden="true"><rect class="track" width="100" height="4"/>
    <rect class="fill" width="${100 * Math.min(1, share || 0)}" height="4"/></svg><span>${words}</span></span>`;

export const head = (title, lead, buttons) => html`<header class="page-head">
    <div><h1>${title}</h1><p class="lead">${lead}</p></div><div class="page-actions">${buttons}</div></header>`;

export const panel = (title, body, note, more) => html`<section class="panel"><header class="panel-head">
    <h2>${title}</h2><p class="quiet">${note}</p><div class="panel-more">${more}</div></header>${body}</section>`;

export const box = body => html`<div class="panel flush">${body}</div>`;

/** A list, and beside it the detail that is open, if any. */
export const withDetail = (list, opened) =>
    html`<div class="with-detail ${opened && 'opened'}"><div class="stack">${list}</div>${opened}</div>`;

export const detail = (title, body) => html`<section class="detail" aria-label="Details" tabindex="-1"><header>
    <h2>${title}</h2><a class="btn quiet icon-only" href="${opening()}" aria-label="Close">${icon('cross')}</a>
    </header>${body}</section>`;

export const facts = (pairs, kind) => html`<dl class="facts ${kind}">${pairs.filter(Boolean)
    .map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>`;

export const emptyState = (title, text, command) => html`<div class="nothing"><p class="nothing-title">${title}</p>
    <p>${text}</p>${command && html`<p>${cli(command)}</p>`}</div>`;

export const errorState = problem => html`<div class="nothing" role="alert">
    <p class="nothing-title">${shape('bad')} ${capitalized(problem.detail)}</p>
    <p><code>${problem.code}</code> ${problem.title}</p></div>`;

export const loading = () => html`<p class="nothing" role="status">Waiting for the admin API…</p>`;

/** Shows the result of a read, its problem, or that it is pending. */
export const loaded = ({ data, problem }, view) => data ? view(data) : problem ? errorState(problem) : loading();

/** Shows a part of a page only to operators and admins. */
export const forOperators = view => hasRole('operator') ? view() : html`<p class="quiet">${obstacle('operator')}</p>`;

/** Radio buttons for a parameter of the address. */
export const choice = (name, label, options, chosen) => html`<fieldset class="choice">
    <legend class="unseen">${label}</legend>${options.map(value => html`<label class="${value === chosen && 'on'}">
    <input type="radio" data-param name="${name}" value="${value}" ${value === chosen && 'checked'}>
    <span>${value}</span></label>`)}</fieldset>`;

export const select = (name, label, options) => html`<label class="field">${label}<select name="${name}">
    ${options.map(([value, text = value]) => html`<option value="${value}">${text}</option>`)}</select></label>`;

/** A form that puts a text into the address, and returns to the first page of the parameter `cursor`. */
export const queryForm = (name, value, label, cursor) => html`<form class="query"><label class="query-field">
    ${icon('search')}<input name="${name}" value="${value}" aria-label="${label}" placeholder="${label}" data-key="/"
    autocomplete="off"></label><input type="hidden" name="${cursor}"><button class="btn primary">Find</button></form>`;

/** Links to the first and the next page of a read, whose cursor is a parameter of the address. */
export const pageLinks = (cursor, { data }) => [
    route().params[cursor] && link(here({ [cursor]: '' }), 'First page', 'more'),
    data?.next && link(here({ [cursor]: data.next }), 'Next page', 'more')];

/** A table that scrolls by itself. A column is [heading, function from a row to its cell, class]. */
export function table(label, columns, rows)
{
    const { open } = route();
    const line = row => html`<tr class="${open && [String(row.id), row.name].includes(open) && 'chosen'}">
        ${columns.map(([, cell, kind]) => html`<td class="${kind}">${cell(row)}</td>`)}</tr>`;
    const none = html`<tr><td class="quiet" colspan="${columns.length}">none</td></tr>`;
    return html`<div class="scroll" tabindex="0" role="region" aria-label="${label}"><table><thead><tr>
        ${columns.map(([heading, , kind]) => html`<th scope="col" class="${kind}">${heading}</th>`)}</tr></thead>
        <tbody>${rows.length ? rows.map(line) : none}</tbody></table></div>`;
}
