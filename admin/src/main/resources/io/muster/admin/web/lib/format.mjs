// Numbers, sizes and times for people. An unknown value is a dash.

import { nowMs } from './api.mjs';
import { html } from './html.mjs';

const THIN = '\u202f';
const SIZES = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
const PERIODS = [[86_400_000, 'd'], [3_600_000, 'h'], [60_000, 'min'], [1_000, 's']];

const known = format => value => Number.isFinite(value) ? format(value) : '–';
const digits = value => String(Number(value.toPrecision(3)));

export const number = known(value => Math.round(value).toLocaleString('en-US'));
export const plural = (count, word) => `${number(count)} ${word}${count === 1 ? '' : 's'}`;

/** Leaves names such as master-1 and admin.port as they are. */
export const capitalized = text => text.replace(/^[a-z](?![a-z]*[-.]\w)/, first => first.toUpperCase());

export const rate = known(value => (value >= 1e6 ? `${digits(value / 1e6)}${THIN}M` :
    value >= 1e4 ? `${digits(value / 1e3)}${THIN}K` : value >= 10 ? number(value) : Number(value.toFixed(1))) + '/s');

export const bytes = known(value =>
{
    const unit = Math.min(SIZES.length - 1, Math.floor(Math.log2(Math.max(1, value)) / 10));
    return digits(value / 1024 ** unit) + THIN + SIZES[unit];
});

/** Formats a duration, such as 0.62 ms, 2.6 s or 3 min 12 s. */
export const span = known(ms =>
{
    if (ms < 60_000)
    {
        return ms < 1_000 ? `${digits(ms)}${THIN}ms` : `${digits(ms / 1_000)}${THIN}s`;
    }
    const [[large, unit], [small, smallUnit]] = PERIODS.filter(([length]) => length <= ms);
    const rest = Math.floor(ms % large / small);
    return Math.floor(ms / large) + THIN + unit + (rest ? ` ${rest}${THIN}${smallUnit}` : '');
});

/** Returns relative, local or UTC. */
export const timeMode = () => localStorage.getItem('muster.times') ?? 'relative';

const shifted = ms => new Date(ms - (timeMode() === 'UTC' ? 0 : 60_000 * new Date(ms).getTimezoneOffset()));
const day = ms => shifted(ms).toISOString().slice(0, 10);

export const clock = known(ms => shifted(ms).toISOString().slice(11, 19));

function ago(ms)
{
    const period = PERIODS.find(([length]) => length <= nowMs() - ms);
    return period ? `${Math.floor((nowMs() - ms) / period[0])}${THIN}${period[1]} ago` : 'just now';
}

export function when(ms, isRelative = timeMode() === 'relative')
{
    const iso = new Date(ms).toISOString();
    const text = isRelative ? ago(ms) : (day(ms) === day(nowMs()) ? '' : day(ms) + ' ') + clock(ms);
    return html`<time datetime="${iso}" title="${iso}">${text}</time>`;
}

/** Formats any value of a record or message, such as `seat=1 tags=[fresh]`. */
export function plain(value)
{
    if (Array.isArray(value))
    {
        return `[${value.map(plain).join(', ')}]`;
    }
    return value instanceof Object ?
        Object.entries(value).map(([name, inner]) => `${name}=${plain(inner)}`).join(' ') : String(value);
}
