// The frame of the console. It shows the page of the address whenever the state changes, and dispatches all input.
// A page is a module with `title`, `key`, `view(route)`, and optionally `role` and `actions`.

import { changes } from './actions.mjs';
import { changed, checkStream, dropUnusedReads, hasRole, isLive, signOut, world } from './lib/api.mjs';
import { drawCharts } from './lib/chart.mjs';
import {
    activeOperations, isDown, isInService, isLoneServer, isOffered, masters, nodes, obstacle
} from './lib/cluster.mjs';
import { drawDialog, inform } from './lib/dialog.mjs';
import { clock, number, timeMode } from './lib/format.mjs';
import { $, $$, html, show } from './lib/html.mjs';
import { icon, shape } from './lib/icons.mjs';
import { logo } from './lib/lanes.mjs';
import { openPalette } from './lib/palette.mjs';
import { facts, head, loading, state } from './lib/parts.mjs';
import { here, href, opening, route } from './lib/route.mjs';
import { dismissToast, drawToasts, toast } from './lib/toast.mjs';
import * as accountsPage from './pages/accounts.mjs';
import * as apiPage from './pages/api.mjs';
import * as areasPage from './pages/areas.mjs';
import * as auditPage from './pages/audit.mjs';
import * as chatPage from './pages/chat.mjs';
import * as crashesPage from './pages/crashes.mjs';
import * as drillsPage from './pages/drills.mjs';
import * as enginesPage from './pages/engines.mjs';
import * as eventsPage from './pages/events.mjs';
import * as gamesPage from './pages/games.mjs';
import * as guildsPage from './pages/guilds.mjs';
import * as instancesPage from './pages/instances.mjs';
import * as leaderboardsPage from './pages/leaderboards.mjs';
import * as mastersPage from './pages/masters.mjs';
import * as matchesPage from './pages/matches.mjs';
import * as nodesPage from './pages/nodes.mjs';
import * as operationsPage from './pages/operations.mjs';
import * as overviewPage from './pages/overview.mjs';
import * as partiesPage from './pages/parties.mjs';
import * as playPage from './pages/play.mjs';
import * as replayPage from './pages/replay.mjs';
import * as signinPage from './pages/signin.mjs';
import * as servicesPage from './pages/services.mjs';
import * as timelinePage from './pages/timeline.mjs';
import * as usersPage from './pages/users.mjs';

const GROUPS = {
    Cluster: { overview: overviewPage, masters: mastersPage, nodes: nodesPage, operations: operationsPage },
    Content: {
        games: gamesPage, services: servicesPage, areas: areasPage, instances: instancesPage, engines: enginesPage
    },
    Players: { users: usersPage, accounts: accountsPage, matches: matchesPage },
    Social: { parties: partiesPage, guilds: guildsPage, chat: chatPage, leaderboards: leaderboardsPage },
    History: { timeline: timelinePage, crashes: crashesPage, replay: replayPage, audit: auditPage, events: eventsPage },
    Tools: { drills: drillsPage, api: apiPage, play: playPage }
};
const PAGES = Object.assign(Object.create(null), ...Object.values(GROUPS));
const KEYS = [['Ctrl K', 'go anywhere'], ['/', 'search'], ['t', 'relative, local or UTC times'], ['Esc', 'close'],
    ['← →', 'read the values of a chart'], [', .', 'previous and next entry or tick in a replay'],
    ...Object.values(PAGES).map(page => ['g ' + page.key, page.title])];

const root = document.documentElement.dataset;
const isShown = ([path]) => path !== 'drills' || !world.cluster || isOffered('drill');
const shownPages = () => Object.assign(Object.create(null), Object.fromEntries(Object.entries(PAGES).filter(isShown)));
const pageNow = () => world.caller === null ? signinPage : shownPages()[route().page] ?? overviewPage;
let isScheduled = false;
let previousKey = '';

function draw()
{
    const page = pageNow();
    isScheduled = false;
    document.body.classList.toggle('signed-out', !world.cluster);
    document.body.classList.toggle('stale', Boolean(world.cluster) && !isLive());
    show($('#side'), world.cluster && side());
    show($('#bar'), world.cluster && bar());
    show($('#main'), html`<div class="notice">${world.cluster && !isLive() && notLive()}</div>
        <div class="stack" id="page-${page.key}">${content(page)}</div>`);
    drawCharts();
    drawToasts();
    drawDialog();
    dropUnusedReads();
}

/** The title and the icon also change while the tab is hidden. */
function onChange()
{
    const alerts = world.cluster?.alerts.length;
    const image = 'data:image/svg+xml,' + encodeURIComponent((world.cluster ? clusterLogo() : logo()).text);
    document.title = `${alerts ? `(${alerts}) ` : ''}${pageNow().title} · Muster`;
    if ($('#favicon').href !== image)
    {
        $('#favicon').href = image;
    }
    if (!isScheduled)
    {
        isScheduled = true;
        requestAnimationFrame(draw);
    }
}

function content(page)
{
    if (page !== signinPage && !world.cluster)
    {
        return loading();
    }
    return page.role && !hasRole(page.role) ? head(page.title, obstacle(page.role)) : page.view(route());
}

const clusterLogo = () => logo(masters().map(master => master.state));

const notLive = () => html`<p class="banner bad" role="alert">${shape('bad')}<span><b>Not live.</b> This is the state
    of ${clock(world.cluster.timeMs)}. Actions are off until the admin API replies; the page keeps trying.</span></p>`;

const tool = (action, glyph, label) => html`<button class="btn quiet icon-only" data-do="${action}"
    aria-label="${label}" title="${label}">${icon(glyph)}</button>`;

function side()
{
    const entry = ([path, page]) => html`<li><a ${page === pageNow() && html`class="on" aria-current="page"`}
        href="${href(path)}">${icon(path)}${page.title}${badge(path)}</a></li>`;
    const group = ([name, pages]) => html`<h2>${name}</h2>
        <ul>${Object.entries(pages).filter(isShown).map(entry)}</ul>`;
    const form = isLoneServer() ? 'one server' :
        `${masters().filter(isInService).length} of ${masters().length} masters, term ${world.cluster.term}`;
    return html`<button class="skip" data-do="skip">Skip to the page</button><div class="brand">${clusterLogo()}<div>
        <p class="cluster">Muster</p><p class="quiet">${form}</p></div>
        <span class="nav-toggle">${tool('menu', 'menu', 'Menu')}</span>
        </div><nav aria-label="Pages">${Object.entries(GROUPS).map(group)}</nav>`;
}

function badge(path)
{
    const { players, instances } = world.cluster.rates;
    const down = { masters, nodes }[path]?.().filter(isDown).length;
    const count = { users: players, instances, operations: activeOperations().length }[path];
    return down ? html`<span class="badge">${shape('bad')}${down} down</span>` :
        count > 0 && html`<span class="count">${number(count)}</span>`;
}

const bar = () => html`<button class="palette-open" data-do="palette">${icon('search')}
    <span>Go to a page, user, instance, node or action</span><kbd aria-hidden="true">Ctrl K</kbd></button>
    <p class="live">${isLive() ? state('live', 'ok') : state('not live', 'bad')}
    <span class="quiet live-at">at ${number(world.cluster.position)}, from ${world.cluster.replica}</span></p>
    <div class="bar-buttons"><button class="btn quiet" data-do="times" aria-label="Times: ${timeMode()}">
    ${icon('clock')}<span class="wide-only">${timeMode()}</span></button>
    ${tool('theme', root.theme, 'Theme: ' + root.theme)}${tool('keys', 'keyboard', 'Keys')}
    <p class="who"><b>${world.caller.name}</b><span class="role r-${world.caller.role}">${world.caller.role}</span></p>
    ${tool('signOut', 'exit', 'Sign out')}</div>`;

/** Stores and returns the next value of a preference. */
function cycle(name, values, present)
{
    const next = values[(values.indexOf(present) + 1) % values.length];
    localStorage.setItem('muster.' + name, next);
    return next;
}

const ACTIONS = {
    ...changes,
    signOut: async () => await signOut() && toast(() => ({ kind: 'bad', title: 'You are still signed in' })),
    dismiss: dismissToast,
    navigate: params => location.hash = here(params),
    copy: text => navigator.clipboard.writeText(text).then(() => toast(() => ({ kind: 'ok', title: 'Copied', text }))),
    palette: () => openPalette(shownPages()),
    theme: () => root.theme = cycle('theme', ['system', 'light', 'dark'], root.theme),
    times: () => cycle('times', ['relative', 'local', 'UTC'], timeMode()),
    keys: () => inform('Keys', facts(KEYS.map(([keys, purpose]) => [html`<kbd>${keys}</kbd>`, purpose]))),
    menu: () => $('#side').classList.toggle('open'),
    skip: () => $('#main').focus()
};

async function act(name, arg)
{
    await (pageNow().actions?.[name] ?? ACTIONS[name])(arg);
    changed();
}

/** A double click changes the cluster once. */
function onClick(event)
{
    const pressed = event.target.closest('[data-do]');
    if (pressed?.hasAttribute('aria-disabled'))
    {
        toast(() => ({ kind: 'bad', title: 'Not available', text: pressed.title }));
    }
    else if (pressed && !(event.detail > 1 && pressed.dataset.do in changes))
    {
        act(pressed.dataset.do, pressed.dataset.arg);
    }
}

/** A form without an action puts its values into the address. */
function onSubmit(event)
{
    event.preventDefault();
    act(event.target.dataset.action ?? 'navigate', Object.fromEntries(new FormData(event.target)));
}

function onKey(event)
{
    const hasModifier = event.ctrlKey || event.metaKey || event.altKey;
    if (!world.cluster || $('dialog[open]'))
    {
        return;
    }
    if (hasModifier && event.key === 'k')
    {
        event.preventDefault();
        act('palette');
    }
    else if (event.key === 'Escape')
    {
        location.hash = opening();
    }
    else if (!hasModifier && !event.target.matches('input, select, textarea'))
    {
        onShortcut(event);
    }
}

function onShortcut(event)
{
    const path = previousKey === 'g' && Object.keys(PAGES).find(name => PAGES[name].key === event.key);
    const control = $$('[data-key]').find(element => element.dataset.key === event.key);
    previousKey = event.key;
    if (path)
    {
        location.hash = href(path);
    }
    else if (control)
    {
        event.preventDefault();
        control.focus();
        control.click();
    }
    else if (event.key === 't' || event.key === '?')
    {
        act(event.key === 't' ? 'times' : 'keys');
    }
}

/** Moves the focus to a new page or detail, and back to the row of a detail that closes. */
function onAddress(event)
{
    const [, page, open] = new URL(event.oldURL).hash.split('?')[0].split('/');
    $('#side').classList.remove('open');
    draw();
    changed();
    if (page !== route().page)
    {
        scrollTo(0, 0);
        $('#main').focus({ preventScroll: true });
    }
    else if (open !== route().open)
    {
        ($('.detail') ?? $$('.row-link').find(row => row.hash === opening(open)))?.focus();
    }
}

const onChoice = ({ target }) => 'param' in target.dataset && act('navigate', { [target.name]: target.value });

addEventListener('click', onClick);
addEventListener('keydown', onKey);
addEventListener('hashchange', onAddress);
addEventListener('change', onChoice);
['changed', 'input', 'resize'].forEach(name => addEventListener(name, onChange));
$('#main').addEventListener('submit', onSubmit);
await signinPage.begin();
setInterval(checkStream, 1_000);
