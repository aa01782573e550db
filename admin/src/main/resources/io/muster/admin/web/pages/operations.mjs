// Lists running and ended operations.

import { activeOperations, gameCounts, titleOf } from '../lib/cluster.mjs';
import { capitalized, number, plural, span, when } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { button, copyable, emptyState, head, meter, state } from '../lib/parts.mjs';
import { search } from '../lib/search.mjs';

export const title = 'Operations';
export const key = 'e';

export const outcome = operation => state(operation.state, operation.state === 'running' ? 'busy' : undefined);

export const operationSearch = (path, columns) => search({
    path, columns,
    noun: 'operation',
    order: 'newest',
    examples: ['kind=drain', 'state=failed'],
    terms: rows => ['id=', 'state=running', 'state=done', 'state=failed', 'state=refused', 'state=cancelled',
        ...rows.map(row => 'kind=' + row.kind)],
    empty: emptyState('No operation yet', 'Every change by an operator is an operation, such as:', './muster snapshot')
});

export const view = () => html`${head(title,
    `${plural(activeOperations().length, 'operation')} running. An operation continues when you close this page.`)}
    <div class="jobs">${activeOperations().map(operation => progressCard(operation))}</div>
    ${operationSearch('/v1/operations', [
        ['Id', operation => copyable(operation.name)],
        ['Operation', titleOf],
        ['State', outcome],
        ['Result', resultOf, 'text p2'],
        ['Duration', operation => operation.endedMs ? span(operation.endedMs - operation.beganMs) : '–', 'num p3'],
        ['Began', operation => when(operation.beganMs), 'num']
    ])}`;

const resultOf = ({ code, phase, leader, moved, away, lost, ...counts }) => [code, phase, leader && `${leader} leads`,
    gameCounts(counts),
    moved + away + lost && `${number(moved)} moved, ${number(away)} reconnecting, ${number(lost)} lost`]
    .filter(Boolean).join(', ');

export function progressCard(operation, kind)
{
    const { id, name, done, total, beganMs } = operation;
    return html`<div class="job ${kind}"><header><b>${capitalized(titleOf(operation))}</b>${outcome(operation)}
        <span class="row-actions">${button('Cancel', 'cancel', id)}</span></header>
        ${total > 0 && meter(done / total, `${number(done)} of ${number(total)}`, 'busy wide')}
        <p class="job-line"><span>${name}, began ${when(beganMs)}</span><span>${resultOf(operation)}</span></p></div>`;
}
