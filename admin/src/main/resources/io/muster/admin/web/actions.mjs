// The changes that operators can request. There are three levels of confirmation, as on the command line: a click for
// harmless ones, a dialog for most, and a typed name for those that force or kill.

import { call, changed, hasRole, read, world } from './lib/api.mjs';
import {
    activeOperations, events, gameCounts, isActive, isDown, isInService, lagOf, masters, nodes, processOf, targetOf
} from './lib/cluster.mjs';
import { ask, inform, reportOf } from './lib/dialog.mjs';
import { bytes, capitalized, plural, span } from './lib/format.mjs';
import { html } from './lib/html.mjs';
import { kindOf } from './lib/kinds.mjs';
import { button, cli, select } from './lib/parts.mjs';
import { withQuery } from './lib/route.mjs';
import { toast } from './lib/toast.mjs';

const CHECK_MS = 500;
const FORECAST_MS = 5_000;

/** Sends a request without a dialog, and reports its operation until that has ended. */
async function post(title, path, body)
{
    let reply = {};
    toast(() => ({ title, ...progressOf(reply, !body) }));
    reply = await call('POST', path, body);
    changed();
}

/** Begins the operation of a dialog, and reports it until it has ended. */
async function begin(title, request, key)
{
    const { data, problem } = await call('POST', '/v1/operations', request, { 'Idempotency-Key': key });
    if (data)
    {
        toast(() => ({ title, ...progressOf({ data }) }));
    }
    return problem;
}

function progressOf({ data, problem }, isCancellation)
{
    if (problem)
    {
        return { kind: 'bad', text: reportOf(problem) };
    }
    if (!data || isCancellation)
    {
        return { kind: data ? 'ok' : 'busy', text: data ? 'The masters have accepted it.' : 'Sending…' };
    }
    const operation = isActive(data) && world.cluster && read('/v1/operations/' + data.id, CHECK_MS).data || data;
    return {
        kind: isActive(operation) ? 'busy' : ['done', 'cancelled'].includes(operation.state) ? 'ok' : 'bad',
        text: [`${operation.name}: ${operation.state}`, operation.code, operation.phase, gameCounts(operation),
            operation.restarted?.length && 'restarted: ' + operation.restarted.join(' '),
            operation.down?.length && 'no reply: ' + operation.down.join(' ')].filter(Boolean).join(', ')
    };
}

/** Asks before an operation. A question also has the `request`. */
const askBefore = questionOf => ask(values =>
{
    const question = questionOf(values);
    return {
        ...question,
        fields: [question.fields, html`<label class="field grow">Reason<input name="reason"></label>`],
        send: key => begin(question.title, { ...question.request, reason: values.reason }, key)
    };
});

/** The server makes the same checks as the command line. */
function serverCheck(text, kind, target, by)
{
    const { data, problem } = read(withQuery('/v1/checks/' + kind, { target, by }), CHECK_MS);
    const refusal = problem ?? (data?.possible === false && data);
    return refusal ? [false, capitalized(refusal.detail), refusal.code] : [data?.possible, text];
}

/** Names the games that cannot leave a game node. The server reads all its instances, so this is asked less often. */
function gamesAtRisk(process, kind, options)
{
    const query = { target: process.name, games: true, ...options };
    const games = process.kind === 'game' && read(withQuery('/v1/checks/' + kind, query), FORECAST_MS).data?.games;
    return games ? games.sentences : [];
}

const leaderCheck = () => [Boolean(world.cluster.leader), 'A master leads', world.cluster.leader];

/** The log has a lock for each node, and one for the cluster. */
const lockOf = (kind, name) => /^(roll|drill|finalize|restore)|master-/.test(kind + name) ? 'the cluster' : name;

function idleCheck(name, kind = '')
{
    const lock = lockOf(kind, name);
    const other = activeOperations().find(operation => lockOf(operation.kind, targetOf(operation)) === lock);
    return [!other, `No other operation works on ${lock}`, other?.name];
}

const masterCheck = master => [isInService(master), `${master.name} is in service`,
    isDown(master) ? button('Start…', 'start', master.name) : `${bytes(lagOf(master))} behind`];

const peersOf = node => nodes().filter(other => other.kind === node.kind && other.name !== node.name);
const gamesOf = node => (node.status.game_types ?? '').split(',');

/** True if no other node in service does the same work, or runs one of its games. */
const isLast = node => node.kind !== 'master' && !isDown(node) &&
    gamesOf(node).some(game => !peersOf(node).some(peer => isInService(peer) && gamesOf(peer).includes(game)));

const seconds = list => list.map(s => [s, span(1_000 * s)]);

function leaderNotice()
{
    const last = events().find(event => event.waitMs);
    return `Logins and joins of ${plural(world.cluster.rates.players, 'player')} wait during the election` +
        (last ? `; in term ${last.term} for at most ${span(last.waitMs)}.` : '.') + ' Running games continue.';
}

/** Describes the effect on players when a process is emptied. */
function noticeOf(process)
{
    const { name, state } = process;
    if (isLast(process))
    {
        return `No other node in service can do the work of ${name}, so players will notice an outage.`;
    }
    return state === 'leader' ? leaderNotice() : kindOf(process).emptied(process);
}

const changeLeader = kind => name => askBefore(() => ({
    title: `${capitalized(kind)} ${name}`,
    notice: leaderNotice(),
    checks: [...masters().map(masterCheck), idleCheck(name),
        serverCheck('The data are equal, and no snapshot runs', kind, name)],
    steps: ['The leader steps down.', `${kind === 'promote' ? name : 'Another master'} is elected.`,
        'The nodes send their waiting commands to it.'],
    keeps: ['Every acknowledged command.', 'All connections and seats.'],
    command: kind === 'promote' ? `./muster promote ${name}` : './muster demote',
    request: { kind, target: name, expectTerm: world.cluster.term }
}));

const drain = name => askBefore(({ spreadS = '30', deadlineS = '3600', atDeadline = 'keep', force }) =>
{
    const node = processOf(name);
    const room = peersOf(node).filter(isInService).reduce((sum, peer) => sum + peer.capacity - peer.load, 0);
    return {
        title: 'Drain ' + name,
        notice: noticeOf(node),
        warnings: gamesAtRisk(node, 'drain', { atDeadline }),
        fields: [node.kind === 'session' && select('spreadS', 'Move players over', seconds([30, 5, 300])),
            select('deadlineS', 'Deadline', seconds([3_600, 600, 86_400])),
            select('atDeadline', 'At the deadline', [['keep', 'keep the rest'], ['stop', 'end the rest'], ['cancel']]),
            hasRole('admin') && select('force', 'Force', [['', 'no'], ['yes']])],
        checks: [leaderCheck(), idleCheck(name),
            !force && [!isLast(node), 'Another node can do its work'],
            node.kind === 'session' && room > 0 && [room >= node.load, 'The others have room', plural(room, 'player')]
        ].filter(Boolean),
        steps: [`${name} takes no new ${kindOf(node).unit}s.`, 'The drain is done when the last one has left.'],
        keeps: ['The process keeps running.', 'You can cancel the drain, or close this page.'],
        typed: force && name,
        command: `./muster drain ${name} --spread ${spreadS}s --deadline ${deadlineS}s --at-deadline ${atDeadline}` +
            (force ? ' --force' : ''),
        request: { kind: 'drain', target: String(node.id), spreadMs: 1_000 * spreadS, deadlineMs: 1_000 * deadlineS,
            atDeadline, force: Boolean(force) }
    };
});

const stopping = kind => name => askBefore(({ graceS = '30', by: chosen }) =>
{
    const process = processOf(name);
    const isMaster = process.kind === 'master';
    const peers = peersOf(process).map(peer => peer.name).sort();
    const by = kind === 'replace' ? chosen ?? peers[0] : undefined;
    return {
        title: `${capitalized(kind)} ${name}`,
        notice: process.kind === 'game' && !isLast(process) ?
            'Its instances move. Those that cannot are saved, or end after the grace time.' : noticeOf(process),
        warnings: gamesAtRisk(process, kind, { by }),
        fields: [by && select('by', 'By', peers.map(peer => [peer])),
            !isMaster && select('graceS', 'Grace time', seconds([30, 2, 600, 3_600]))],
        checks: [leaderCheck(), idleCheck(name), serverCheck('The admin API permits it', kind, name, by)],
        typed: !by && isLast(process) && name,
        steps: [by && `${by} is started if it does not run.`,
            isMaster ? 'If it leads, another master takes over.' : `${name} is drained, at most for the grace time.`,
            kind === 'restart' ? 'Its process stops, and starts again.' : 'Its process stops.'].filter(Boolean),
        keeps: ['Its files and settings.', 'Every acknowledged command.'],
        command: `./muster ${kind} ${name}${by ? ' --by ' + by : ''}${isMaster ? '' : ` --grace ${graceS}s`}`,
        request: { kind, target: name, by, graceMs: 1_000 * graceS }
    };
});

/** An operation is an entry of the log, so without a leader only the command line can start a process. */
const start = name => askBefore(() => ({
    title: 'Start ' + name,
    notice: world.cluster.leader ? 'Players notice nothing.' :
        'Without a leader, use the command below. On another machine, add --hosts FILE.',
    checks: [leaderCheck(), idleCheck(name), serverCheck('Its process has ended', 'start', name)],
    steps: ['The host agent starts the process.', 'The operation is done when the process is ready.'],
    keeps: ['Its files, settings and build.'],
    command: `./muster start ${name}`,
    request: { kind: 'start', target: name }
}));

const kick = id => askBefore(() =>
{
    const user = read('/v1/users?where=id=' + id, CHECK_MS).data?.items[0];
    return {
        title: `Kick ${user?.name ?? 'user ' + id}`,
        notice: `The player is logged out${user?.instance ? ` and loses its seat in instance ${user.instance}` : ''}.`,
        checks: [leaderCheck(), serverCheck('The user exists', 'kick', 'id:' + id)],
        steps: ['The master removes the user.', 'Its session node closes the connection.'],
        keeps: ['The player can log in again, as a new user.'],
        command: `./muster kick id:${id}`,
        request: { kind: 'kick', target: 'id:' + id }
    };
});

const closeInstance = id => askBefore(() =>
{
    const instance = read('/v1/instances?where=id=' + id, CHECK_MS).data?.items[0];
    return {
        title: 'Close instance ' + id,
        notice: `The game ends now for ${plural(instance?.seatsTaken, 'player')}.`,
        checks: [leaderCheck(), serverCheck('The instance exists', 'close-instance', id)],
        steps: ['The game is terminated.', 'Its players lose their seats, and are notified.'],
        keeps: ['The players stay connected.', 'Its journal, for a replay.'],
        command: `./muster close-instance ${id}`,
        request: { kind: 'close-instance', target: id }
    };
});

/** The field of the cluster's summary that each limit bounds. */
const COUNTED = { 'master.usersMax': 'users', 'master.instancesMax': 'instances', 'master.nodesMax': 'nodes' };

const changeSetting = name => askBefore(({ value = '' }) =>
{
    const setting = read('/v1/settings', Infinity).data?.items.find(row => row.name === name);
    const range = setting?.range.replace(/^.*?, /, '');
    const used = COUNTED[name] && read('/v1/cluster', CHECK_MS).data?.[COUNTED[name]];
    const isBelowUse = Number(value) > 0 && Number(value) < used;
    return {
        title: 'Change ' + name,
        notice: isBelowUse ? `The cluster has ${used} ${COUNTED[name]}. They stay, but new ones are refused.` :
            setting && `${capitalized(setting.purpose)}. It is ${setting.value} now.`,
        fields: html`<label class="field">New value<input name="value" maxlength="64" autocomplete="off"></label>`,
        checks: [leaderCheck(), [value ? true : undefined, 'There is a new value', range]],
        steps: ['All masters apply the value at the same position of the log.'],
        keeps: ['No process restarts.'],
        typed: isBelowUse && name,
        command: `./muster settings set ${name} ${value || 'VALUE'}`,
        request: { kind: 'change-setting', target: name, value }
    };
});

const drill = name => askBefore(() =>
{
    const process = processOf(name);
    return {
        title: 'Kill ' + name,
        notice: process.kind === 'game' ? `${plural(process.load, 'running game')} will end.` : noticeOf(process),
        checks: [[world.caller.drillsAllowed, 'This is a test cluster', 'admin.drillsAllowed'], leaderCheck(),
            idleCheck(name, 'drill'), serverCheck('The admin API permits it', 'drill', name)],
        steps: ['Simulated players begin to play.', `${name} is killed, and its host agent restarts it.`,
            'The players report their gaps and losses.'],
        keeps: ['Its files.'],
        typed: name,
        request: { kind: 'drill', target: name }
    };
});

const versionIn = state => read('/v1/versions').data?.items.find(row => row.state === state);

/** The server reads whole versions for their changes, so a dialog asks once. A failure must not prevent a rollback. */
function switching(title, notice, command, request)
{
    const { data, problem } = read(withQuery('/v1/versions/changes', { version: request.target }), Infinity);
    const force = data?.needsForce || undefined;
    return {
        title, notice,
        warningsTitle: 'Changes that lose data or break clients',
        warnings: data?.items.map(change => change.text),
        checks: [leaderCheck(), [data || problem ? true : undefined, 'The versions are compared', problem?.code]],
        steps: ['Games, queues, areas and the page change at once.', 'Rooms and layers of other versions empty.'],
        keeps: ['Running instances, each with its version.', 'What the games have stored.'],
        typed: force && 'force',
        command: command + (force ? ' --force' : ''),
        request: { ...request, force }
    };
}

const rollback = () => askBefore(() => switching('Roll back',
    `Version ${(versionIn('trial') ?? versionIn('current'))?.version ?? '…'} is withdrawn. New instances run ` +
        (versionIn('trial') ? 'the current version.' : 'the version before it.'),
    './muster rollback', { kind: 'rollback' }));

const makeCurrent = version => askBefore(() => switching(`Make ${version} current`,
    'All new instances run this version. A client that does not fit it is outdated.',
    `./muster deploy ${version}`, { kind: 'deploy', target: version }));

const cancel = id => post(`Cancel op-${id}`, `/v1/operations/${id}/cancel`);

/** Cancelling the last drain also opens a node that is already empty. */
async function undrain(name)
{
    const where = `kind=drain target=${processOf(name).id}`;
    const { data, problem } = await call('GET', withQuery('/v1/operations', { where, order: 'newest' }));
    const last = data?.items.find(operation => operation.state !== 'refused');
    return last ? cancel(last.id) : toast(() => ({ kind: 'bad', title: 'No drain found', text: problem?.detail }));
}

export const changes = {
    promote: changeLeader('promote'),
    demote: changeLeader('demote'),
    stop: stopping('stop'),
    restart: stopping('restart'),
    replace: stopping('replace'),
    start, drain, undrain, cancel, kick, closeInstance, changeSetting, drill, rollback, makeCurrent,
    snapshot: () => post('Take a snapshot', '/v1/operations', { kind: 'snapshot' }),
    replaceMaster: name => inform('Replace ' + name, html`<p class="lead">Stop the master, rename its master.dir, and
        start it: it copies the data of the others. In a cluster of <code>./muster up</code> one command does that:</p>
        <p>${cli(`./muster replace ${name} --confirm ${name}`)}</p>`)
};
