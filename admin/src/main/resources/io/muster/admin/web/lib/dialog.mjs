// Modal dialogs. The browser keeps the focus inside, closes them with Escape, and gives the focus back.

import { changed, isLive, newKey, world } from './api.mjs';
import { $, html, show } from './html.mjs';
import { icon, shape } from './icons.mjs';
import { cli, quiet } from './parts.mjs';
import { toast } from './toast.mjs';

const REASON_BYTES_MAX = 160;

let draw = null;

export const drawDialog = () => world.cluster ? draw?.() : $('dialog')?.close();

/**
 * Opens a dialog. `view` and `onSubmit` receive the values of its fields. They may read the address, so the dialog
 * closes when that changes.
 */
export function openDialog(kind, view, onSubmit)
{
    $('dialog')?.remove();
    const dialog = Object.assign(document.createElement('dialog'), { className: kind });
    const form = dialog.appendChild(document.createElement('form'));
    const values = () => Object.fromEntries(new FormData(form));
    dialog.setAttribute('aria-labelledby', 'dialog-title');
    const address = location.hash;
    draw = () => location.hash !== address ? dialog.close() : dialog.isConnected && show(form, view(values()));
    dialog.addEventListener('input', draw);
    dialog.addEventListener('click', event => event.target.closest('[data-close]') && dialog.close());
    // The second click on the button that opens a dialog may land on the button that confirms it.
    dialog.addEventListener('click', event => event.detail > 1 && event.target.closest('[type=submit]') &&
        event.preventDefault());
    dialog.addEventListener('close', () => dialog.remove());
    form.addEventListener('submit', event =>
    {
        event.preventDefault();
        if (location.hash === address)
        {
            onSubmit(values(), dialog);
        }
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

/** True if a request with this problem may have been applied. */
export const isUnknown = problem => !(problem.status < 500);

export const reportOf = problem =>
    `${problem.code} ${problem.detail}.${isUnknown(problem) ? ' It may have been applied; see Audit.' : ''}`;

/**
 * Asks for a confirmation, and stays open until the request has succeeded. `questionOf` receives the values of the
 * fields, and is called again with each new state. It returns: title, notice (for players), subject (the text that
 * will change), warnings, fields, checks [[true, false or undefined while pending, text, value]], steps, keeps,
 * command, typed (a name that must be typed), and send, which receives the idempotency key and returns any problem.
 */
export function ask(questionOf)
{
    // While a request may have been applied, `sent` keeps its question, so that only the same request can follow.
    let attempt = { key: newKey() };
    const questionNow = values => attempt.sent ?? questionOf(values);
    openDialog('ask', values => view(questionNow(values), values, attempt), async (values, dialog) =>
    {
        const { key, sent: earlier } = attempt;
        const sent = questionNow(values);
        if (!isConfirmed(sent, values, attempt))
        {
            return;
        }
        attempt = { key, sent, isWaiting: true };
        changed();
        const problem = await sent.send(key);
        attempt = problem && (earlier || isUnknown(problem)) ? { key, sent, problem } : { key: newKey(), problem };
        if (!problem)
        {
            dialog.close();
        }
        else if (dialog.open)
        {
            draw();
            $('[role=alert]', dialog)?.focus();
        }
        else
        {
            toast(() => ({ kind: 'bad', title: sent.title, text: reportOf(problem) }));
        }
        changed();
    });
}

function checksOf({ checks }, { reason = '' })
{
    const bytes = new TextEncoder().encode(reason).length;
    return !isLive() ? [[false, 'This page is live']] : bytes <= REASON_BYTES_MAX ? checks :
        [...checks, [false, `The reason has at most ${REASON_BYTES_MAX} bytes`, bytes]];
}

const isConfirmed = (question, values, { isWaiting }) => !isWaiting &&
    checksOf(question, values).every(([holds]) => holds) &&
    (!question.typed || values.typed?.trim() === question.typed);

const problemLine = ({ problem, sent }) => problem && html`<p class="banner bad" role="alert" tabindex="-1">
    ${shape('bad')}<span><b>${problem.code}</b> ${problem.detail}. ${sent ? 'The request may have been applied. ' +
    'Send it again from this dialog, and it is applied only once.' : ''}</span></p>`;

const checkLine = ([holds, text, value]) => html`<li class="${holds === false && 'failed'}">
    <span class="yes s-${holds ? 'ok' : 'bad'}"><span class="unseen">${holds ? 'yes:' : 'no:'}</span>
    ${holds === undefined ? shape('wait') : icon(holds ? 'check' : 'cross')}</span>
    <span>${text}</span><span class="value">${value}</span></li>`;

function view(question, values, attempt)
{
    const { title, notice, subject, warnings = [], fields, steps, keeps, typed, command } = question;
    const checks = checksOf(question, values);
    const label = attempt.isWaiting ? 'Sending…' : attempt.sent ? 'Send again' : title;
    const items = lines => lines.map(line => html`<li>${line}</li>`);
    return html`${heading(title + '?')}<div class="ask-body"><div ${!attempt.problem && 'hidden'}>
        ${problemLine(attempt)}</div><p class="lead">${notice}</p>
        <blockquote ${!subject && 'hidden'}>${subject}</blockquote>
        <section ${!warnings.length && 'hidden'}><h3>${question.warningsTitle ?? 'Games that cannot move'}</h3>
        <ul>${items(warnings)}</ul></section>
        <div class="fields" ${attempt.sent && 'inert'}>${fields}</div>
        <section class="checks"><h3>${checks.some(([holds]) => holds === false) ? 'Not possible now' : 'Preconditions'}
        ${quiet('checked every second')}</h3><ul>${checks.map(checkLine)}</ul></section>
        <div class="two"><section><h3>What happens</h3><ol>${items(steps)}</ol></section>
        <section><h3>What remains</h3><ul>${items(keeps)}</ul></section></div>
        ${typed && html`<label class="typed"><span>Type <b>${typed}</b> to confirm</span>
        <input name="typed" ${attempt.sent && 'readonly'} autocomplete="off" autocapitalize="none"
        spellcheck="false"></label>`}</div>
        <footer>${command && !attempt.sent && cli(command)}
        <span class="quiet audit-note">The audit records it for ${world.caller.name}.</span>
        <button class="btn" type="button" data-close>Cancel</button>
        <button class="btn ${typed ? 'danger filled' : 'primary'}" type="submit"
        ${!isConfirmed(question, values, attempt) && 'disabled'}>${label}</button></footer>`;
}
