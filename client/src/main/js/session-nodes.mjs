// The session nodes to which a player can connect, and the rule for reconnects.

const RETRY_MIN_MS = 50;
const RETRY_MAX_MS = 2_000;
/** All players of a stopping node are disconnected at once, so each waits for a random part of this time. */
const STOP_SPREAD_MS = 1_000;

export class SessionNodes
{
    /** @type {string[]} the addresses without TLS that were replaced by `secureUrl`. */
    rejectedUrls;

    #ids;
    #urls;

    /**
     * @param {boolean} isWebSocket true for the addresses of browsers.
     * @param {string} [secureUrl] the wss:// address at which the list was received. It replaces each address without
     *     TLS, so that a key is never sent in clear text.
     */
    constructor({ nodes, webSocketUrls }, isWebSocket, secureUrl)
    {
        const advertised = new Map(webSocketUrls.map(({ nodeId, url }) => [nodeId, url]));
        this.#ids = nodes.map(node => node.nodeId);
        this.#urls = nodes.map(({ nodeId, host, tcpPort, webSocketPort }) =>
        {
            const name = host.includes(':') ? `[${host}]` : host;
            return isWebSocket ?
                advertised.get(nodeId) ?? `ws://${name}:${webSocketPort}/` : `tcp://${name}:${tcpPort}`;
        });
        this.rejectedUrls = secureUrl ? this.#urls.filter(url => !isSecure(url)) : [];
        this.#urls = this.#urls.map(url => this.rejectedUrls.includes(url) ? secureUrl : url);
    }

    get count()
    {
        return this.#urls.length;
    }

    /** Returns the URL of one node; negative numbers count from the end. */
    at(index)
    {
        return this.#urls.at(index);
    }

    /** Returns the URL of a node by its id, or undefined. */
    urlOf(nodeId)
    {
        return this.#urls[this.#ids.indexOf(nodeId)];
    }

    /** Returns a random node, if possible not the failed one. */
    otherThan(failed)
    {
        const others = this.#urls.filter(url => url !== failed);
        return others.length === 0 ? failed : others[Math.floor(Math.random() * others.length)];
    }
}

/**
 * True if a WebSocket to the address uses TLS.
 *
 * @param {string} url
 */
export function isSecure(url)
{
    return /^(wss|https):/i.test(url);
}

/** Waits before the first attempt to reconnect. @param code the reason for which the connection has ended. */
export function pauseAfterLoss(code)
{
    return pause(Math.random() * (code === 'NODE_STOPPING' ? STOP_SPREAD_MS : RETRY_MIN_MS));
}

/** Waits after failed attempts to connect, each time twice as long; half of the time is random. */
export function pauseAfterFailure(failures)
{
    const longest = Math.min(RETRY_MAX_MS, RETRY_MIN_MS * 2 ** (failures - 1));
    return pause(longest / 2 + Math.random() * longest / 2);
}

/** Waits for some milliseconds. */
export function pause(ms)
{
    return new Promise(resolve => setTimeout(resolve, ms));
}
