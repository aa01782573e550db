// Lists the parties, and shows one with its members.

import { read } from '../lib/api.mjs';
import { html } from '../lib/html.mjs';
import { copyable, detail, emptyState, facts, head, link, loaded, state, table, withDetail } from '../lib/parts.mjs';
import { href, opening } from '../lib/route.mjs';
import { search, withRecord } from '../lib/search.mjs';

export const title = 'Parties';
export const key = 'b';

const userLink = id => link(href('users/' + id), 'user ' + id);

export const view = ({ open }) => html`${head(title, 'Players who join rooms and queues together.')}
    ${withDetail(list(), open && detail(html`Party ${copyable(open)}`, withRecord('/v1/parties', open, describe)))}`;

const list = () => search({
    path: '/v1/parties',
    noun: 'party record',
    examples: ['queue=arena', 'size-max>4'],
    terms: () => ['id=', 'leader=', 'queue=', 'size-max>'],
    empty: emptyState('No party exists', 'A party appears here when a player creates one.'),
    columns: [
        ['Id', party => link(opening(party.id), party.id, 'row-link')],
        ['Leader', party => userLink(party.leader)],
        ['Queue', party => party.queue || '–', 'p2'],
        ['Members', party => `${party.members}/${party.sizeMax}`, 'num']
    ]
});

const describe = party => !party ? html`<p>This party has ended, or has never existed.</p>` :
    html`${facts([['Leader', userLink(party.leader)], ['Queue', party.queue || '–']])}<h3>Members</h3>
    ${loaded(read('/v1/party-users?where=party=' + party.id), ({ items }) => table('Members', [
        ['User', member => userLink(member.id)],
        ['State', member => member.away ? state('away') : member.ready ? state('ready', 'ok') : state('not ready')]
    ], items))}`;
