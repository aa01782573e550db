// Ctrl K: finds a page, node, user, instance or action by a few letters.

import { masters, nodes } from './cluster.mjs';
import { openDialog } from './dialog.mjs';
import { $, $$, html } from './html.mjs';
import { icon } from './icons.mjs';
import { button, link } from './parts.mjs';
import { href } from './route.mjs';

const ENTRIES_MAX = 9;

function entries(pages, text)
{
    const to = (name, path, where) => ({ name, markup: link(href(path, { where }), name, 'btn quiet') });
    const action = (name, verb, target) => ({ name, markup: button(name, verb, target, 'quiet') });
    const named = [
        ...Object.entries(pages).map(([path, page]) => to(page.title, path)),
        ...nodes().map(({ name }) => to(name, 'nodes/' + name)),
        ...masters().map(({ name }) => action('Promote ' + name, 'promote', name)),
        ...nodes().map(({ name }) => action('Drain ' + name, 'drain', name))
    ].filter(({ name, markup }) => markup && name.toLowerCase().includes(text.toLowerCase()));
    const byId = [to('Instance ' + text, 'instances/' + text), to('User ' + text, 'users/' + text),
        to('Account ' + text, 'accounts/' + text)];
    const all = /^\d+$/.test(text) ? [...byId, ...named] : [...named, to('User ' + text, 'users', `name="${text}"`)];
    return all.slice(0, ENTRIES_MAX);
}

export function openPalette(pages)
{
    const view = ({ text = '' }) => html`<label class="query-field">${icon('search')}
        <span class="unseen" id="dialog-title">Go to</span>
        <input name="text" autocomplete="off" placeholder="A page, user, instance, node or action"></label>
        <ul data-close>${entries(pages, text.trim()).map(({ markup }) => html`<li>${markup}</li>`)}</ul>`;
    const dialog = openDialog('palette', view, () => $('.btn', dialog).click());
    dialog.onkeydown = event =>
    {
        const stops = $$('input, .btn', dialog);
        stops[stops.indexOf(event.target) + { ArrowDown: 1, ArrowUp: -1 }[event.key]]?.focus();
    };
}
