// Short reports of actions. A failure remains until it is dismissed.

import { changed, world } from './api.mjs';
import { $, html, show } from './html.mjs';
import { icon, shape } from './icons.mjs';

const SHOWN_MS = 8_000;
const TOASTS_MAX = 4;

let toasts = [];
let count = 0;

/** Shows a report. `content` returns its kind (ok, busy or bad), title and text, and is called while it is busy. */
export function toast(content)
{
    toasts = [...toasts, { id: ++count, content, kind: 'busy' }].slice(-TOASTS_MAX);
    changed();
}

export function dismissToast(id)
{
    toasts = toasts.filter(other => other.id !== Number(id));
}

export function drawToasts()
{
    toasts.filter(({ kind }) => kind === 'busy')
        .forEach(shown => Object.assign(shown, shown.content(), { at: performance.now() }));
    toasts = toasts.filter(({ kind, at }) => world.caller && (kind !== 'ok' || performance.now() - at < SHOWN_MS));
    show($('#toasts'), toasts.map(({ id, kind, title, text }) => html`<div class="toast ${kind}" id="toast-${id}">
        ${shape(kind)}<div><p class="toast-title">${title}</p><p>${text}</p></div>
        <button class="btn quiet icon-only" data-do="dismiss" data-arg="${id}" aria-label="Dismiss">${icon('cross')}
        </button></div>`));
}
