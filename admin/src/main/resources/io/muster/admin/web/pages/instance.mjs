// The past of one instance: its state at any tick, as any seat sees it, and its moves. The admin process replays it.

import { call, changed } from '../lib/api.mjs';
import { number } from '../lib/format.mjs';
import { $, html } from '../lib/html.mjs';
import { icon, shape } from '../lib/icons.mjs';
import { box, errorState, head, link, loading, panel, playerText, quiet, table } from '../lib/parts.mjs';
import { here, href, route, withQuery } from '../lib/route.mjs';

/** The limit of the parameter `open`. Beyond it the branches that were opened first close. */
const OPEN_CHARS_MAX = 2_000;

/** A replay is expensive. So each reader has one request at a time, and its last result remains on the page. */
class Reader
{
    result = {};

    read(id, path)
    {
        if (id !== this.id)
        {
            Object.assign(this, { id, result: {}, path: null });
        }
        if (path !== this.path && !this.isBusy)
        {
            Object.assign(this, { path, isBusy: true });
            call('GET', path).then(result =>
            {
                this.result = id === this.id ? { ...result, path, known: result.data ?? this.result.known } : {};
                this.isBusy = false;
                changed();
            });
        }
        return { ...this.result, isCurrent: this.result.path === path };
    }
}

const states = new Reader();
const pages = new Reader();
/** The address for which the page of moves was last chosen. */
let chosenFor = null;
let movesPath = null;
let scrolledFor = null;

const openPaths = nodes =>
    nodes.filter(node => node.children).flatMap(node => [node.path, ...openPaths(node.children)]);

export const actions = {
    branch(path)
    {
        const shown = openPaths(states.result.known.state);
        const open = shown.includes(path) ? shown.filter(it => it !== path) :
            [...shown.filter(it => !path.startsWith(it + '.')), ...shown.filter(it => path.startsWith(it + '.')), path];
        while (open.join().length > OPEN_CHARS_MAX)
        {
            open.shift();
        }
        location.replace(here({ open: open.join() || '.' }));
    },
    turn(query)
    {
        movesPath = `/v1/instances/${route().open}/moves?${query}`;
    },
    again()
    {
        states.path = pages.path = null;
    }
};

export function view(id, { tick, seat, open })
{
    const state = states.read(id, withQuery(`/v1/instances/${id}/state`, { tick, seat, open }));
    const { known, problem, isCurrent } = state;
    if (isCurrent && state.data && !tick)
    {
        // The last tick of a running instance moves on, but the address must keep its meaning.
        location.replace(here({ tick: known.tick }));
    }
    const lead = known ? `${known.gameType} after tick ${number(known.tick)}. Nothing here affects the game.` :
        !problem && 'Replaying the game…';
    return html`${head(`Instance ${id}`, lead, html`${link(href('instances/' + id), 'Details', 'btn')}
        ${link(here({ tick: '' }), 'Latest tick', 'btn')}`)}
        <div class="jobs">${problem && box(failure(problem))}${known && warnings(known)}</div>
        ${known && html`${controls(known, Number(tick ?? known.tick), seat)}<div class="cols past">
        ${panel('State', problem ? '' : tree(known), isCurrent ? viewOf(seat) : 'replaying…')}
        ${tick && moves(id, Number(tick))}</div>`}`;
}

const failure = problem => html`${errorState(problem)}<p class="retry"><button class="btn small" type="button"
    data-do="again">Retry</button></p>`;

const banner = text => html`<p class="banner bad">${shape('bad')}<span>${text}</span></p>`;

const warnings = ({ exception, difference }) => [
    exception && banner(html`<b>The game threw in this tick.</b> ${playerText(exception)}`),
    difference && banner(html`<b>The replay differs from the live run,</b> so the jar may be another version, or the
        game is not deterministic. First at ${difference}`)];

const viewOf = seat => !seat ? 'with hidden fields' : `as seen by ${seat === 'spectators' ? seat : 'seat ' + seat}`;

function controls({ firstTick, lastTick, seats, state }, tick, seat = '')
{
    const step = (to, glyph, label, shortcut) => html`<a class="btn icon-only" aria-label="${label}"
        data-key="${shortcut}" href="${here({ tick: Math.max(firstTick, Math.min(lastTick, to)) })}">
        ${icon(glyph)}</a>`;
    const views = [['', 'the server'], ['spectators', 'spectators'],
        ...seats.filter(it => it.player !== null || String(it.seat) === seat)
            .map(it => [String(it.seat), `seat ${it.seat}: ${it.player ?? 'free'}`])];
    return box(html`<div class="place ticks"><span class="steps">${step(tick - 1, 'stepBack', 'Previous tick', ',')}
        ${step(tick + 1, 'stepOn', 'Next tick', '.')}</span>
        <input class="grow" type="range" name="tick" data-param min="${firstTick}" max="${lastTick}" value="${tick}"
        aria-label="Tick"><form><label class="field inline">Tick<input name="tick" value="${tick}" pattern="[0-9]+">
        of ${number(lastTick)}</label></form>
        ${state && html`<label class="field inline">As seen by<select name="seat" data-param>
        ${views.map(([value, text]) => html`<option id="seat-${value}-${value === seat && 'chosen'}" value="${value}"
        ${value === seat && 'selected'}>${text}</option>`)}</select></label>`}</div>`);
}

const notes = list => list.map(note => html`<p class="note">${note[0].toUpperCase() + note.slice(1)}.</p>`);

const tree = known => known.state ? html`<div class="tree">${branches(known.state)}</div>${notes(known.notes)}` :
    html`<p class="quiet">A game of bytes declares no fields. Only a typed game has a state to show.</p>`;

const branches = nodes => html`<ul>${nodes.map(({ name, value, path, size, children }) => html`<li>${path ?
    html`<button type="button" data-do="branch" data-arg="${path}" aria-expanded="${String(Boolean(children))}">
    <b>${playerText(name)}</b> ${quiet(html`(${number(size)}) ${!children && playerText(value)}`)}</button>
    ${children && branches(children)}` : html`<b>${playerText(name)}</b> ${playerText(value)}`}</li>`)}</ul>`;

const isOn = (page, tick) => tick >= page.from && tick < (page.next ?? page.lastTick + 1);

/** The page of moves changes only when the tick leaves it, so that a click on a move does not shift the list. */
function moves(id, tick)
{
    const page = pages.id === id && pages.result.data;
    if (chosenFor !== `${id}/${tick}` && !(page && isOn(page, tick)))
    {
        movesPath = `/v1/instances/${id}/moves?around=${tick}`;
    }
    chosenFor = `${id}/${tick}`;
    const { data, problem, isCurrent } = pages.read(id, movesPath);
    if (data && scrolledFor !== `${chosenFor}/${data.from}`)
    {
        scrolledFor = `${chosenFor}/${data.from}`;
        queueMicrotask(scrollToMove);
    }
    const turn = (label, query) => html`<button class="btn small" type="button" data-do="turn"
        data-arg="${query}">${label}</button>`;
    return !data ? panel('Moves', problem ? failure(problem) : loading()) : panel('Moves',
        html`${moveTable(data.items, isOn(data, tick) ? tick : -1)}${notes(data.notes)}${data.difference && notes(
            ['the replay differs from the live run at ' + data.difference])}`,
        isCurrent ? `ticks ${number(data.from)} to ${number(data.next ? data.next - 1 : data.lastTick)},
            with hidden fields` : 'replaying…',
        [data.from > data.firstTick && turn('Earlier', 'around=' + (data.from - 1)),
            data.next && turn('Later', 'from=' + data.next)]);
}

/** Scrolls only the list, and only if the move of the tick is out of its view. */
function scrollToMove()
{
    const list = $('.past .scroll');
    const row = $('.past tr:has([aria-current])');
    const top = row?.offsetTop ?? 0;
    if (list && (top < list.scrollTop || top + (row?.offsetHeight ?? 0) > list.scrollTop + list.clientHeight))
    {
        list.scrollTop = top - list.clientHeight / 2;
    }
}

function moveTable(items, tick)
{
    const reached = items.findLast(move => move.tick <= tick)?.tick;
    return table('Moves', [
        ['Tick', move => html`<a class="row-link" href="${here({ tick: move.tick })}"
            ${move.tick === reached && html`aria-current="step"`}>${number(move.tick)}</a>`, 'num'],
        ['Player', move => 'seat' in move && html`${quiet(move.seat)} ${playerText(move.player)}`],
        ['Move and effects', move => html`${move.crashed && shape('bad')} <b>${playerText(move.call)}</b>
            ${move.effects.map(effect => html`<div>${playerText(effect)}</div>`)}`, 'text']
    ], items);
}
