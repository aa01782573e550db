// The names of accounts. Most records store only the id of an account, so the names are read apart, many at once.

import { call, changed, hasRole } from './api.mjs';

const IDS_MAX = 100;
const KEPT_MS = 60_000;
const RETRY_MS = 5_000;

/** The name, and the time of the next read, by the id. */
const known = new Map();
const wanted = [];

/** Returns the name of an account, or undefined until the name has arrived. Only operators may read names. */
export function nameOf(accountId)
{
    const id = String(accountId);
    const entry = known.get(id) ?? { dueAt: 0 };
    if (performance.now() >= entry.dueAt && /^[1-9]\d{0,17}$/.test(id) && hasRole('operator'))
    {
        known.set(id, Object.assign(entry, { dueAt: Infinity }));
        if (wanted.push(id) === 1)
        {
            queueMicrotask(readWanted);
        }
    }
    return entry.name;
}

/** Makes the next use of each name read the name again. */
export const expireNames = () => known.forEach(entry => entry.dueAt = 0);

function readWanted()
{
    while (wanted.length)
    {
        const ids = wanted.splice(0, IDS_MAX);
        call('GET', '/v1/account-names?ids=' + ids.join(',')).then(({ data }) =>
        {
            ids.forEach(id => known.set(id, data ?
                { name: data.items.find(it => String(it.id) === id)?.name, dueAt: performance.now() + KEPT_MS } :
                { ...known.get(id), dueAt: performance.now() + RETRY_MS }));
            changed();
        });
    }
}
