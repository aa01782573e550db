import { Bar } from './services.js';
import tavern from './tavern.js';

const read = (value, [name, ...rest]) => name ? [value[name]].flat().flatMap(it => read(it, rest)) :
    [value instanceof Uint8Array ? new TextDecoder().decode(value) : value];

/** Sends any plain message. The codec takes a text for each kind of value but a flag. */
async function request(client, message, shown) {
    const [name, ...assignments] = message.split(',');
    const values = {};
    for (const [path, text] of assignments.map(it => it.split(/=(.*)/))) {
        const keys = path.split('.');
        const target = keys.slice(0, -1).reduce((outer, key, i) => outer[key] ??= i % 2 ? {} : [], values);
        target[keys.at(-1)] = text === 'true' || text !== 'false' && text;
    }
    const reply = await client.request(name, values);
    return shown?.split(',').flatMap(path => read(reply, path.split('.')));
}

/** Returns the verbs of the form `facet.verb` for one client. `take` makes a room the room of the player. */
export function facetVerbs(client, take) {
    const { chat, friends, guild, leaderboards, party, tickets } = client;
    const seen = { texts: [], toasts: [] };
    client.on('travelFailed', ({ code }, userId) => seen.failure = [code, userId]);
    const bar = client.services.of(Bar);
    return {
        request: (a, b) => request(client, a, b),
        'rooms.joinOrCreate': () => take(client.joinOrCreate(tavern)),
        'rooms.spectate': a => take(client.spectate(tavern, { code: a })),
        'rooms.travel': a => take(client.enter(tavern, { id: a })),
        'rooms.follow': () => void client.follow(tavern, room => seen.followed = room.state.guests && room.id),
        'rooms.followed': () => seen.followed,
        'rooms.game': () => client.game,
        'rooms.square': async a => void await client.enter('square', { area: a }),
        'rooms.failure': () => seen.failure,
        'rooms.watch': () => void (seen.watch = client.rooms(tavern).watch()),
        'rooms.has': a => seen.watch.rooms.some(it => it.id === a),
        'rooms.unwatch': () => seen.watch.close(),
        'tickets.listen': () => void tickets.on('status', it => seen.isProposed = it.state === 'PROPOSED'),
        'tickets.isProposed': () => seen.isProposed,
        'tickets.isOpen': () => tickets.queues.length > 0,
        'tickets.accept': () => tickets.answer(true),
        'bar.repeat': async a => (await bar.repeat(
            { drink: a, size: 'LARGE', table: [2 ** 53 - 1], tips: { SMALL: 0.5 }, paid: true }, 2))
            .map(it => [it.drink, it.size, it.table[0], it.tips.SMALL * 2, it.ice === undefined, it.paid].join('/')),
        'bar.round': () => bar.round().catch(it => it.code === 'CALL_DECLINED' ? it.message : Promise.reject(it)),
        'bar.treat': (a, b) => bar.treat(a, b),
        'bar.listen': () => void client.services.watchNotices(it => seen.toasts.push(it.value.words, it.sender)),
        'bar.toasts': () => seen.toasts,
        'bar.stock': async a => JSON.stringify(await bar.stock(Number(a))).length,
        'bar.kinds': async () => (await client.store.balances()).size,
        'bar.call': (a, b) => client.services.call(a, JSON.parse(b)),
        'store.rating': (a, b) => client.store.rating(a, b).then(it => it && [it.games, it.mean > 1_500]),
        'store.readOf': (a, b) => client.store.read('hall.notes', b, a),
        'boards.has': async a => (await leaderboards.list()).some(it => it.board === a),
        'boards.top': async () => (await leaderboards.read('tavern', { entriesMax: 1 })).entries.map(it => it.rank),
        'boards.friends': async () =>
            (await leaderboards.read('tavern', { view: 'FRIENDS' })).entries.map(it => it.name),
        'boards.guild': async () => (await leaderboards.read('tavern', { view: 'GUILD' })).entries.map(it => it.name),

        'friends.listen': () => void friends.on('change', it => seen.incoming = it.incoming),
        'friends.incoming': () => seen.incoming,
        'friends.decline': async a => (await friends.decline(a)).incoming,
        'friends.remove': async a => (await friends.remove(a)).friends,
        'friends.block': async a => (await friends.block(a)).blocked,
        'friends.unblock': async a => (await friends.unblock(a)).blocked,
        'profiles.name': async (a, b) => (await client.profiles.read(
            Array.from({ length: Number(b) + 1 }, (_, i) => String(a - b + i)))).map(it => it.name),
        'chat.join': async a =>
            void (seen.reader = await chat.join({ name: a })).on('message', it => seen.texts.push(it.text)),
        'chat.leave': () => seen.reader.leave(),
        'chat.send': (a, b) => chat.send({ name: a }, b),
        'chat.heard': () => seen.texts,
        'chat.markRead': a => chat.markRead('INBOX', Number(a)),
        'chat.mark': async () => (await chat.history('INBOX')).seen,

        'party.listen': () => void party.on('invitations', it => seen.invitations = it.length),
        'party.invitations': () => seen.invitations,
        'party.inviteAccount': a => party.invite({ accountId: a }),
        'party.inviteName': a => party.invite({ name: a }),
        'party.withdraw': a => party.withdraw(a),
        'party.decline': a => party.decline(a),
        'party.open': a => party.setOpen(a === 'true'),
        'party.code': () => party.current?.code,
        'party.join': a => party.joinByCode(a),
        'party.ready': a => party.setReady(a === 'true'),
        'party.members': () => party.current?.members.flatMap(it => [it.name, it.isReady]),
        'party.share': a => party.share(a),
        'party.shared': () => new TextDecoder().decode(party.current.shared),
        'party.kick': a => party.kick(a),
        'party.leave': () => party.leave(),
        'party.joinOrCreate': () => take(party.rooms.joinOrCreate(tavern)),
        'party.joinId': a => take(party.rooms.join(tavern, { id: a })),
        'party.joinCode': a => take(party.rooms.join(tavern, { code: a })),
        'party.joinAny': a => take(party.rooms.joinAny(tavern, { attributes: { id: Number(a) } })),
        'party.enter': a => take(party.rooms.enter(tavern, { area: a })),
        'party.travel': a => take(party.rooms.enter(tavern, { id: a })),
        'party.follow': () => party.follow(),
        'party.joinData': a => party.setJoinData(a),
        'party.prepare': a => party.prepareTicket({ attributes: { skill: Number(a) } }),
        'party.cancel': () => party.cancelTicket(),

        'guild.listen': () => void guild.on('change', it => seen.action = it.action),
        'guild.changed': () => seen.action,
        'guild.rename': a => guild.rename(a),
        'guild.describe': a => guild.describe(a, 'OPEN'),
        'guild.shown': a => guild.roster(a).then(it => [it.name, it.description, it.admission]),
        'guild.ranks': async a => (await guild.roster(a)).ranks.map(it => it.name),
        'guild.defineRank': (a, b) => guild.defineRank(Number(a), b, ['WITHDRAW']),
        'guild.removeRank': a => guild.removeRank(Number(a)),
        'guild.setRank': (a, b) => guild.setRank(a, Number(b)),
        'guild.rank': () => guild.membership?.rank,
        'guild.rights': () => guild.membership?.permissions,
        'guild.kick': (a, b) => guild.kick(a, b),
        'guild.uninvite': a => guild.withdrawInvitation(a),
        'guild.decline': a => guild.answerInvitation(a, false),
        'guild.apply': a => guild.apply(a),
        'guild.retract': a => guild.withdrawApplication(a),
        'guild.admit': a => guild.answerApplication(a, true),
        'guild.reject': a => guild.answerApplication(a, false),
        'guild.passLead': a => guild.passLead(a),
        'guild.leave': () => guild.leave(),
        'guild.withdraw': a => guild.withdraw('coins', Number(a)),
        'guild.invitations': async () => (await guild.offers('INVITE', 'account')).map(it => it.guildId),
        'guild.applications': async () => (await guild.offers('APPLY', 'account')).map(it => it.guildId),
        'guild.invitees': async () => (await guild.offers('INVITE', 'guild')).map(it => it.accountId),
        'guild.applicants': async () => (await guild.offers('APPLY', 'guild')).map(it => it.accountId),
        'guild.audit': async () =>
            (await guild.audit()).items.slice(0, 1).flatMap(it => [it.action, it.accountId, it.text]),
        'guild.documents': async () => (await guild.documents()).map(it => it.name),
        'guild.delete': (a, b) => guild.delete(a, Number(b))
    };
}
