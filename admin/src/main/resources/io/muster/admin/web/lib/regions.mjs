// The regions of a cluster, with their players and their links to the masters.

import { world } from './api.mjs';
import { number, span } from './format.mjs';
import { html } from './html.mjs';
import { link, panel, quiet, state, table } from './parts.mjs';
import { href } from './route.mjs';

export const hasRegions = () => Boolean(world.cluster.regions);

const nodeLinks = ({ nodes }) => nodes.map((name, i) =>
    html`${i > 0 && ', '}${link(href(name.startsWith('master-') ? 'masters' : 'nodes/' + name), name)}`);

/** Returns nothing for a cluster without regions. */
export const regionsPanel = () => hasRegions() && panel('Regions', table('Regions', [
    ['Region', region => region.name || quiet('none')],
    ['State', region => region.state === 'cut-off' ? state('cut off', 'bad') : state(region.state)],
    ['Players', region => number(region.players), 'num'],
    ['Instances', region => number(region.instances), 'num p2'],
    ['Round trip', region => span(region.roundTripMs), 'num'],
    ['Loss', region => 'lossPercent' in region ? `${region.lossPercent.toFixed(1)} %` : '–', 'num p2'],
    ['Nodes', nodeLinks, 'text p3']
], world.cluster.regions), 'round trip and loss between the leader and the worst node of each region');
