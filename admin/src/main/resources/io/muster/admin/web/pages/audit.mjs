// Lists the operations with their operators and reasons.

import { titleOf } from '../lib/cluster.mjs';
import { number, when } from '../lib/format.mjs';
import { html } from '../lib/html.mjs';
import { head, link, quiet } from '../lib/parts.mjs';
import { href } from '../lib/route.mjs';
import { operationSearch, outcome } from './operations.mjs';

export const title = 'Audit';
export const key = 'a';
export const role = 'operator';

export const view = () => html`${head(title, `Every change, with its operator and reason, from the replicated log.
    Requests that the admin API itself refuses are in the log file of its process.`)}
    ${operationSearch('/v1/audit', [
        ['Time', operation => when(operation.beganMs, false)],
        ['Operator', ({ by, cancelledBy }) => [by, cancelledBy && quiet(`, cancelled by ${cancelledBy}`)]],
        ['Operation', titleOf],
        ['State', outcome],
        ['Reason', operation => operation.reason, 'text'],
        ['Parameters', operation => quiet(operation.parameters), 'text p3'],
        ['Replay at', ({ position }) => link(href('replay', { position }), number(position)), 'num']
    ])}`;
