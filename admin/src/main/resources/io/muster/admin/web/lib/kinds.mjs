// All that the pages know about each kind of process.

import { plural } from './format.mjs';

/**
 * - `unit`: the thing that the load of a node counts. `loadOf` reads that number.
 * - `records`: the page that lists these things, if there is one.
 * - `emptied`: the effect on players when the process is drained or stopped.
 * - `killed`: the effect on players that a drill expects.
 */
export const KINDS = {
    master: {
        emptied: () => 'Players notice nothing, but no other master may fail meanwhile.',
        killed: 'Players notice nothing.'
    },
    session: {
        unit: 'player',
        loadOf: node => node.load,
        records: 'users',
        emptied: ({ load }) => `${plural(load, 'player')} will reconnect to other nodes, and keep their seats.`,
        killed: 'Its players resume on another node, and keep their seats.'
    },
    game: {
        unit: 'instance',
        loadOf: node => node.load,
        records: 'instances',
        emptied: ({ load }) => `The node runs ${plural(load, 'instance')}, which will accept no more players.`,
        killed: 'Its games end, and their players are notified.'
    },
    match: {
        unit: 'ticket',
        loadOf: node => node.status.tickets,
        emptied: () => 'Its tickets move to other match nodes, and keep their waiting times.',
        killed: 'Its tickets move to another node.'
    },
    world: {
        unit: 'slot',
        loadOf: node => node.status.slots,
        emptied: () => 'Its slots move to other world nodes. Without another one, saves and accounts wait.',
        killed: 'Its slots move to another node, which answers the repeated requests.'
    }
};

/** During an upgrade the cluster may have a kind that this build does not know. */
const UNKNOWN = { unit: 'unit', loadOf: node => node.load, emptied: () => '', killed: '' };

export const kindOf = process => KINDS[process.kind] ?? UNKNOWN;
