// Modal dialogs. The browser keeps the focus inside, closes them with Escape, and gives the focus back.

import { isLive, world } from './api.mjs';
import { $, html, show } from './html.mjs';
import { icon, shape } from './icons.mjs';
import { cli, quiet } from './parts.mjs';

let draw = null;

export const drawDialog = () => world.cluster ? draw?.() : $('dialog')?.close();

/** Opens a dialog. `view` and `onSubmit` receive the values of its fields. */
export function openDialog(kind, view, onSubmit)
{
    $('dialog')?.remove();
    const dialog = Object.assign(document.createElement('dialog'), { className: kind });
    const form = dialog.appendChild(document.createElement('form'));
    const values = () => Object.fromEntries(new FormData(form));
    dialog.setAttribute('aria-labelledby', 'dialog-title');
    draw = () => dialog.isConnected && show(form, view(values()));
    dialog.addEventListener('input', draw);
    dialog.addEventListener('click', event => event.target.closest('[data-close]') && dialog.close());
    dialog.addEventListener('close', () => dialog.remove());
    form.addEventListener('submit', event =>
    {
        event.preventDefault();
        onSubmit(values(), dialog);
    });
    document.body.append(dialog);
    draw();
    dialog.showModal();
    return dialog;
}

const heading = title => html`<header><h2 id="dialog-title" tabindex="-1">${title}</h2>
    <button class="btn quiet icon-only" type="button" data-close aria-label="Close">${icon('cross')}</button></header>`;

export const inform = (title, body) =>
    openDialog('ask', () => html`${heading(title)}<div class="ask-body">${body}</div>`);

/**
 * Asks for a confirmation. `questionOf` receives the values of the fields, and is called again with each new state.
 * It returns: title, notice (for players), warnings, fields, checks [[true, false or undefined while pending, text,
 * value]], steps, keeps, command, typed (a name that must be typed), and run.
 */
export function ask(questionOf)
{
    openDialog('ask', values => view(questionOf(values), values), (values, dialog) =>
    {
        const question = questionOf(values);
        if (isConfirmed(question, values))
        {
            dialog.close();
            question.run();
        }
    });
}

const isConfirmed = ({ checks, typed }, values) =>
    isLive() && checks.every(([holds]) => holds) && (!typed || values.typed?.trim() === typed);

const checkLine = ([holds, text, value]) => html`<li class="${holds === false && 'failed'}">
    <span class="yes s-${holds ? 'ok' : 'bad'}"><span class="unseen">${holds ? 'yes:' : 'no:'}</span>
    ${holds === undefined ? shape('wait') : icon(holds ? 'check' : 'cross')}</span>
    <span>${text}</span><span class="value">${value}</span></li>`;

function view(question, values)
{
    const { title, notice, warnings = [], fields, steps, keeps, typed, command } = question;
    const checks = isLive() ? question.checks : [[false, 'This page is live']];
    const items = lines => lines.map(line => html`<li>${line}</li>`);
    return html`${heading(title + '?')}<div class="ask-body"><p class="lead">${notice}</p>
        <section ${!warnings.length && 'hidden'}><h3>${question.warningsTitle ?? 'Games that cannot move'}</h3>
        <ul>${items(warnings)}</ul></section>
        <div class="fields">${fields}</div>
        <section class="checks"><h3>${checks.some(([holds]) => holds === false) ? 'Not possible now' : 'Preconditions'}
        ${quiet('checked every second')}</h3><ul>${checks.map(checkLine)}</ul></section>
        <div class="two"><section><h3>What happens</h3><ol>${items(steps)}</ol></section>
        <section><h3>What remains</h3><ul>${items(keeps)}</ul></section></div>
        ${typed && html`<label class="typed"><span>Type <b>${typed}</b> to confirm</span>
        <input name="typed" autocomplete="off" autocapitalize="none" spellcheck="false"></label>`}</div>
        <footer>${command && cli(command)}
        <span class="quiet audit-note">The audit records it for ${world.caller.name}.</span>
        <button class="btn" type="button" data-close>Cancel</button>
        <button class="btn ${typed ? 'danger filled' : 'primary'}" type="submit"
        ${!isConfirmed(question, values) && 'disabled'}>${title}</button></footer>`;
}
