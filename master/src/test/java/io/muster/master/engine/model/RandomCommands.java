package io.muster.master.engine.model;

import io.muster.codecs.GameTypes;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.BatchBuilder;

import java.util.List;
import java.util.Random;

/** Draws random commands, most of them valid, and adds each to a batch and to the model. */
final class RandomCommands
{
    private static final String[] NAMES = { "", "ann", "bob", "cid", "dan", "eve", "fay", "gus", "hal", "ida", "jim" };

    private final Random random;
    private final PlainModel model;
    private final PlainRequests requests;

    RandomCommands(final Random random, final PlainModel model)
    {
        this.random = random;
        this.model = model;
        requests = new PlainRequests(model);
    }

    void ofSession(final BatchBuilder batch, final PlainNode from)
    {
        final PlainUser user = anyUser(from);
        final long userId = user == null ? 99 : user.id;
        final long connection = user == null || random.nextInt(4) == 0 ? random.nextInt(30) : user.connectionId;
        switch (random.nextInt(7))
        {
            case 0 -> enter(batch, from, random.nextInt(30));
            case 1 -> resume(batch, from, connection + 1, userId, user);
            case 2 -> goAway(batch, from, userId, connection, user == null ? 0 : user.attachment);
            case 3 -> acknowledge(batch, from, userId, user);
            default -> request(batch, from, userId, user);
        }
    }

    /** Resumes with the latest key, or with one that was revoked. */
    private void resume(
        final BatchBuilder batch, final PlainNode from, final long connection, final long userId, final PlainUser user)
    {
        final long seen = random.nextInt(5);
        final int generation = user == null ? 0 : user.keyGeneration;
        final boolean isRevoked = generation > 0 && random.nextInt(3) == 0;
        batch.withKey(0, isRevoked ? generation - 1 : generation).resume(connection, userId, seen).withKey(0, 0);
        if (isRevoked)
        {
            from.send("UserRefused " + connection + " KEY_FORGED");
        }
        else
        {
            model.enter(from, connection, 0, userId, seen, "");
        }
    }

    private void enter(final BatchBuilder batch, final PlainNode from, final long connection)
    {
        final String name = NAMES[random.nextInt(NAMES.length)];
        final long client = random.nextInt(5) / 4;
        batch.enter(connection, client, name);
        model.enter(from, connection, client, 0, 0, name);
    }

    private void goAway(
        final BatchBuilder batch, final PlainNode from, final long userId, final long connection,
            final int lastAttachment)
    {
        if (random.nextInt(3) == 0)
        {
            final int attachment = lastAttachment - random.nextInt(2);
            batch.leave(userId, connection, attachment);
            model.leave(from, userId, connection, attachment);
        }
        else
        {
            batch.detach(userId, connection);
            model.detach(from, userId, connection);
        }
    }

    private void request(final BatchBuilder batch, final PlainNode from, final long userId, final PlainUser user)
    {
        final int rise = random.nextInt(5) == 0 ? random.nextInt(4) - 2 : 1;
        final long requestSeq = user == null ? 1 : user.requestSeq + rise;
        final PlainRequest request = new PlainRequest(userId, requestSeq, ackedEventSeq(user), userId % 3 == 1 ? 1 : 2);
        final long instanceId = user != null && user.instance != null && random.nextInt(8) != 0 ?
            user.instance.id : anyInstanceId();
        batch.asVersion(request.version());
        switch (random.nextInt(3))
        {
            case 0 ->
            {
                final String game = random.nextInt(10) == 0 ? "go" : random.nextBoolean() ? "arena" : "chess2";
                final int seats = random.nextInt(5);
                batch.create(userId, requestSeq, request.ackedEventSeq(), GameTypes.bytesOf(game), seats);
                requests.create(from, request, game, seats);
            }
            case 1 ->
            {
                batch.join(userId, requestSeq, request.ackedEventSeq(), instanceId);
                requests.join(from, request, instanceId);
            }
            default ->
            {
                batch.quit(userId, requestSeq, request.ackedEventSeq(), instanceId);
                requests.quit(from, request, instanceId);
            }
        }
    }

    /**
     * Returns the event that a player acknowledges. A third of the players, those of version 1, and a sixth of all
     * never acknowledge. A third only acknowledge the first message, so their mailboxes become full.
     */
    private long ackedEventSeq(final PlainUser user)
    {
        final boolean isAck = user != null && user.id % 3 != 1 && user.id % 6 != 5 && random.nextInt(3) != 0;
        return !isAck ? 0 : user.id % 3 == 0 ? 1 : random.nextInt((int)user.eventSeq + 2);
    }

    private void acknowledge(final BatchBuilder batch, final PlainNode from, final long userId, final PlainUser user)
    {
        final long eventSeq = ackedEventSeq(user);
        batch.ack(userId, eventSeq);
        if (user != null && user.session == from)
        {
            user.mailbox.onAck(eventSeq);
        }
    }

    void ofGame(final BatchBuilder batch, final PlainNode from)
    {
        final PlainUser user = anyUser(from);
        final long userId = user == null ? 99 : user.id;
        final long instanceId = user != null && user.instance != null && random.nextInt(8) != 0 ?
            user.instance.id : anyInstanceId();
        switch (random.nextInt(20))
        {
            case 0 ->
            {
                batch.notStarted(instanceId, RefusalCode.NONE);
                requests.notStarted(from, instanceId);
            }
            case 1, 2 ->
            {
                batch.ended(instanceId);
                requests.ended(from, instanceId);
            }
            case 3, 4 ->
            {
                batch.declined(instanceId, userId);
                requests.declined(from, instanceId, userId);
            }
            case 5, 6 ->
            {
                batch.released(instanceId, userId);
                requests.released(from, instanceId, userId);
            }
            case 7, 8, 9, 10, 11 ->
            {
                batch.started(instanceId);
                requests.started(from, instanceId);
            }
            default ->
            {
                batch.accepted(instanceId, userId);
                requests.accepted(from, instanceId, userId);
            }
        }
    }

    /** Returns a random user, usually one of this node. */
    private PlainUser anyUser(final PlainNode from)
    {
        final List<PlainUser> all = List.copyOf(model.users.values());
        final List<PlainUser> own = all.stream().filter(
            (user) -> user.session == from || user.instance != null && user.instance.node == from).toList();
        final List<PlainUser> some = own.isEmpty() || random.nextInt(6) == 0 ? all : own;
        return some.isEmpty() ? null : some.get(random.nextInt(some.size()));
    }

    private long anyInstanceId()
    {
        final List<PlainInstance> all = List.copyOf(model.instances.values());
        return all.isEmpty() || random.nextInt(4) == 0 ?
            random.nextInt((int)model.nextInstanceId + 2) : all.get(random.nextInt(all.size())).id;
    }
}
