// The connection to the admin API: the session, the stream of the cluster's state, and cached reads.

/** A silent process delays a reading by two seconds, which is no reason for alarm. */
const STALE_MS = 6_000;
const RETRY_MS = 2_000;
const TIMEOUT_MS = 60_000;
/** Carries the half of the session id that is not in the cookie. Only pages of this host and port can read it. */
const SESSION_HEADER = 'X-Muster-Console';
const SESSION_ITEM = 'muster.session';
/** The roles that each role includes. */
const ROLES = {
    viewer: [], deployer: ['viewer'], backend: ['viewer'], operator: ['viewer'],
    admin: ['viewer', 'deployer', 'backend', 'operator']
};

/** `caller` is undefined until the API has replied, and null without a session. `cluster` is as in /v1/monitor. */
export const world = { caller: undefined, cluster: null };

const reads = new Map();
/** The AbortController of the open stream. */
let stream = null;
let isBroken = false;
let receivedAt = 0;
let retryAt = 0;

const silentMs = () => performance.now() - receivedAt;
const sessionHeader = () => ({ [SESSION_HEADER]: localStorage.getItem(SESSION_ITEM) ?? 'none' });

/** Returns the address of a path of the admin process. Behind a proxy the console may lie below a prefix. */
export const urlOf = path => new URL('..' + path, import.meta.url).href;

export const changed = () => dispatchEvent(new Event('changed'));
export const hasRole = roles =>
    roles.split('|').some(role => world.caller?.role === role || ROLES[world.caller?.role]?.includes(role));
export const isLive = () => !isBroken && silentMs() < STALE_MS;

/** Returns the time by the clock of the server, since that of the browser may be wrong. */
export const nowMs = () => world.cluster.timeMs + silentMs();

export const newKey = () => crypto.getRandomValues(new Uint32Array(4)).join('-').padEnd(8, '-');

export function send(method, path, body, headers = {})
{
    return fetch(urlOf(path), {
        method,
        body,
        signal: AbortSignal.timeout(TIMEOUT_MS),
        headers: {
            ...sessionHeader(),
            ...method === 'POST' && { 'Idempotency-Key': newKey() },
            ...body && { 'Content-Type': 'application/json' },
            ...headers
        }
    });
}

/** Returns { data }, or { problem } with a code and a detail. */
export async function call(method, path, body, headers)
{
    try
    {
        const response = await send(method, path, JSON.stringify(body), headers);
        const json = await response.json();
        if (response.headers.has(SESSION_HEADER))
        {
            localStorage.setItem(SESSION_ITEM, response.headers.get(SESSION_HEADER));
        }
        if (response.status === 401)
        {
            forgetSession();
        }
        return response.ok ? { data: json } : { problem: json };
    }
    catch
    {
        return { problem: { code: 'M0373', detail: 'the admin API did not reply' } };
    }
}

/** Returns the latest result of a GET at once, or an empty object, and requests a newer one if it is due. */
export function read(path, intervalMs = RETRY_MS)
{
    const entry = reads.get(path) ?? { result: {}, dueAt: 0 };
    const startedAt = performance.now();
    reads.set(path, Object.assign(entry, { isUsed: true }));
    if (startedAt >= entry.dueAt && isLive())
    {
        entry.dueAt = Infinity;
        call('GET', path).then(result =>
        {
            const tookMs = performance.now() - startedAt;
            const pauseMs = result.problem && result.problem.status !== 400 ? RETRY_MS : intervalMs;
            entry.result = { ...result, tookMs };
            // An expensive read, such as that of a large capture, is repeated less often.
            entry.dueAt = performance.now() + Math.max(pauseMs, 3 * tookMs);
            changed();
        });
    }
    return entry.result;
}

/** Makes the next reads of some paths request newer results. */
export function expireReads(prefix)
{
    reads.forEach((entry, path) => path.startsWith(prefix) && (entry.dueAt = 0));
}

/** Drops the results that no page has used since the last call. */
export function dropUnusedReads()
{
    reads.forEach((entry, path) => entry.isUsed ? entry.isUsed = false : reads.delete(path));
}

/** Returns the problem if the token is refused. */
export async function signIn(token)
{
    const { problem } = await call('POST', '/v1/session', undefined, { Authorization: 'Bearer ' + encodeURI(token) });
    await connect();
    return problem;
}

/** Returns the problem if the session could not be ended. */
export async function signOut()
{
    const { problem } = await call('POST', '/v1/session/end');
    return problem ?? location.reload();
}

function forgetSession()
{
    closeStream();
    reads.clear();
    Object.assign(world, { caller: null, cluster: null });
}

export async function connect()
{
    retryAt = Infinity;
    const { data } = await call('GET', '/v1/session');
    if (data)
    {
        world.caller = data;
        onState(!world.cluster && (await call('GET', '/v1/monitor')).data);
        openStream();
    }
    retryAt = performance.now() + RETRY_MS;
    changed();
}

/** An EventSource cannot send the header of the session, so this reads the events itself. */
async function openStream()
{
    closeStream();
    const opened = stream = new AbortController();
    await fetch(urlOf('/v1/events?topics=monitor'), { headers: sessionHeader(), signal: opened.signal })
        .then(readEvents).catch(() => null);
    if (stream === opened)
    {
        stream = null;
        isBroken = true;
    }
}

async function readEvents(response)
{
    const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
    let rest = '';
    for (let part = await reader.read(); !part.done; part = await reader.read())
    {
        const events = (rest + part.value).split('\n\n');
        rest = events.pop();
        events.map(event => event.split('event: monitor\ndata: ')[1]).filter(Boolean)
            .forEach(data => onState(JSON.parse(data)));
    }
}

function closeStream()
{
    stream?.abort();
    stream = null;
}

function onState(state)
{
    if (state?.timeMs && state.timeMs !== world.cluster?.timeMs)
    {
        world.cluster = state;
        receivedAt = performance.now();
        isBroken = false;
        changed();
    }
}

/**
 * Replaces a stream that is silent or has ended. A browser has only six connections to a server, so a hidden tab closes
 * its stream, and polls for its title.
 */
export function checkStream()
{
    if (document.hidden && world.caller)
    {
        closeStream();
        call('GET', '/v1/monitor').then(({ data }) => onState(data));
    }
    else if (world.caller !== null && (!isLive() || !stream))
    {
        (performance.now() < retryAt ? changed : connect)();
    }
}
