// The search of a table in the language of `muster find`, with completion, its plan, and pages of results.

import { read } from './api.mjs';
import { capitalized, number, plural, span } from './format.mjs';
import { $, html } from './html.mjs';
import { icon } from './icons.mjs';
import { box, emptyState, link, loaded, quiet, table } from './parts.mjs';
import { here, route, withQuery } from './route.mjs';

/** The master returns one page at a time, so the size of a table does not slow the browser down. */
const PAGE_ROWS = 50;
const SHORT_NAMES = ['free', 'seats', 'away', 'created', 'type', 'tag'];

const termsOf = where => where.match(/(?:[^\s"]|"[^"]*")+/g) ?? [];
const searching = where => here({ where, after: '' });
const chip = where => link(searching(where), html`<code>${where}</code>`, 'chip');

/**
 * Returns the form and the results. A search has: path, noun, examples, terms (a function from the rows to conditions
 * for the completion), columns, order, and empty (markup for a table without any record).
 */
export function search(spec)
{
    const { where = '', order = spec.order, after, explain } = route().params;
    const result = read(withQuery(spec.path, { where, order, after, explain, limit: PAGE_ROWS }));
    const isInvalid = where && result.problem?.status < 500;
    return html`${form(spec, where, result.data?.items ?? [], isInvalid)}
        ${isInvalid ? mistake(where, result.problem) : loaded(result, page => results(spec, page, result.tookMs))}`;
}

function form(spec, where, rows, isInvalid)
{
    const complete = ($('[name=where]')?.value ?? '').replace(/\S*$/, '');
    const terms = termsOf(where);
    const removal = (term, i) => html`<a class="chip on" href="${searching(terms.toSpliced(i, 1).join(' '))}"
        aria-label="Remove ${term}"><code>${term}</code>${icon('cross')}</a>`;
    return html`<form class="query" role="search"><label class="query-field ${isInvalid && 'bad'}">${icon('search')}
        <span class="unseen">Conditions</span><input name="where" value="${where}" list="terms" data-key="/"
        placeholder="${spec.examples[0]}" autocomplete="off" autocapitalize="none" spellcheck="false">
        <kbd aria-hidden="true">/</kbd></label><input type="hidden" name="after"><datalist id="terms">
        ${[...new Set(spec.terms(rows))].sort().map(term => html`<option value="${complete + term}"></option>`)}
        </datalist><button class="btn primary">Find</button></form>
        <p class="query-foot">${where ? terms.map(removal) : [quiet('For example'), spec.examples.map(chip)]}</p>`;
}

/** Marks the term that the server has refused, as a compiler does. */
function mistake(where, problem)
{
    const known = problem.detail.match(/There are (.*)/)?.[1].split(', ').concat(SHORT_NAMES);
    const names = termsOf(where).map(term => term.split(/[=<>]/)[0]);
    const wrong = (known ? names.find(name => !known.includes(name)) : problem.detail.match(/^'(.*)'/)?.[1]) ?? where;
    const at = Math.max(0, where.indexOf(wrong));
    const [before, after] = [where.slice(0, at), where.slice(at + wrong.length)];
    const meant = problem.detail.match(/did you mean (\S+)\?/)?.[1];
    return html`<div class="problem" role="alert"><pre>${before}<mark>${wrong}</mark>${after}</pre>
        <p><code>${problem.code}</code> ${capitalized(problem.detail)}</p>
        ${meant && html`<p>Try ${chip(before + meant + after)}</p>`}</div>`;
}

function results(spec, page, tookMs)
{
    const { where, after, explain } = route().params;
    const none = where || after ? emptyState(`No ${spec.noun} matches`, 'Remove a condition above.') : spec.empty;
    return html`<div><div class="found"><p><b>${plural(page.items.length, spec.noun)}${page.next && ' and more'}</b>
        ${quiet(`from ${page.replica} at position ${number(page.position)}, in ${span(Math.round(tookMs))}`)}</p>
        ${link(here({ explain: explain ? '' : 'true' }), explain ? 'Hide the plan' : 'Explain', 'more')}
        ${explain && html`<p class="explain">${page.explanation}</p>`}</div>
        ${box(page.items.length ? table('Results', spec.columns, page.items) : none)}
        <p class="pager">${after && link(here({ after: '' }), 'First page', 'btn small')}
        ${page.next && link(here({ after: page.next }), `Next ${PAGE_ROWS}`, 'btn small')}</p></div>`;
}

/** A column heading that sorts by a numeric field. */
export const sortable = (heading, order) =>
    link(here({ order, after: '' }), `${heading} ${route().params.order === order ? '↑' : '↕'}`);

/** Reads one record. `view` receives undefined if it does not exist. */
export const withRecord = (path, id, view) =>
    loaded(read(withQuery(path, { where: 'id=' + id }), 500), page => view(page.items[0]));
