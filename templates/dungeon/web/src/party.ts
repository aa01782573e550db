// The list of the party and of the other players in town, and invitations.

import type { Client } from '@muster/client';
import { button, make, render } from './dom.js';

const PARTY_MAX = 4;
const OTHERS_MAX = 6;

export function leads({ party, userId }: Client): boolean {
    return (party.current?.leaderId ?? userId) === userId;
}

async function invite(client: Client, name: string): Promise<void> {
    if (!client.party.current) {
        await client.party.create({ sizeMax: PARTY_MAX });
    }
    await client.party.invite({ name });
}

async function accept({ party }: Client, partyId: string): Promise<void> {
    if (party.current) {
        await party.leave();
    }
    await party.accept(partyId);
}

/** @param nearby the names in this layer of the town, the nearest first. */
export function showParty(client: Client, nearby: string[]): void {
    const { current, invitations } = client.party;
    const members = current?.members ?? [];
    const others = nearby.filter(name => name !== client.name && !members.some(it => it.name === name))
        .slice(0, OTHERS_MAX).sort();
    const mayInvite = leads(client) && members.length < PARTY_MAX;
    render('party', [current, invitations, others], () => [
        ...invitations.map(({ partyId, leaderName }) => make('p.invitation',
            make('span', make('bdi.gold', leaderName), ' invites you'),
            button('.accept.main', () => accept(client, partyId), 'Join'),
            button('', () => client.party.decline(partyId), 'No'))),
        ...current ? [make('h3', 'Your party', button('', () => client.party.leave(), 'Leave'))] : [],
        ...members.map(({ name, userId, isAway }) => make('p.member',
            make('bdi', name), make('small', isAway ? 'away' : userId === current?.leaderId ? 'leader' : ''))),
        ...current?.invited.length ? [make('small', `${current.invited.length} invited`)] : [],
        ...others.length > 0 ? [make('h3', 'In town')] : [],
        ...others.map(name =>
            make('p', make('bdi', name), mayInvite ? button('.invite', () => invite(client, name), 'Invite') : ''))
    ]);
}
