package io.muster.master.engine.model;

import java.util.List;

/** The requests of players and the commands of game nodes, in the model. */
final class PlainRequests
{
    private final PlainModel model;

    PlainRequests(final PlainModel model)
    {
        this.model = model;
    }

    /** Returns the user whose new request this is, or null. */
    private PlainUser begin(final PlainNode from, final PlainRequest request)
    {
        final PlainUser user = model.user(request.userId());
        if (user == null || user.session != from)
        {
            refuseInPassing(from, request, user == null ? "USER_UNKNOWN" : "USER_MOVED");
            return null;
        }
        user.mailbox.onAck(request.ackedEventSeq());
        if (request.requestSeq() <= user.requestSeq)
        {
            resendReply(from, request, user);
            return null;
        }
        user.mailbox.acknowledgeByRequest(request.version() < 2 ? 1 : 8);
        user.requestSeq = request.requestSeq();
        return user;
    }

    private static void resendReply(final PlainNode from, final PlainRequest request, final PlainUser user)
    {
        final String reply = user.mailbox.replyTo(request.requestSeq());
        if (reply != null)
        {
            user.send(reply);
        }
        else if (request.requestSeq() < 1 || request.requestSeq() != user.seatRequestSeq)
        {
            refuseInPassing(from, request, "REQUEST_STALE");
        }
    }

    private static void refuseInPassing(final PlainNode from, final PlainRequest request, final String code)
    {
        from.send("Refused " + request.userId() + " request " + request.requestSeq() + " event 0 " + code);
    }

    private static String refusalOfSeat(final PlainUser user)
    {
        return user.isPending() ? "REQUEST_PENDING" : user.instance != null ? "ALREADY_SEATED" : null;
    }

    void create(final PlainNode from, final PlainRequest request, final String game, final int seats)
    {
        final PlainUser user = begin(from, request);
        if (user == null)
        {
            return;
        }
        final List<PlainNode> runIt =
            PlainModel.where(model.nodes, (node) -> node.isUp && node.games.containsKey(game));
        final List<PlainNode> haveSeats = runIt.stream().filter((node) -> seats <= node.games.get(game)).toList();
        final List<PlainNode> haveRoom =
            haveSeats.stream().filter((node) -> model.load(node) < node.capacity).toList();
        final String refusal = user.instance != null ? refusalOfSeat(user) :
            user.createsUntilMs - model.nowMs > 9 * model.settings.createIntervalMs() ? "RATE_LIMITED" :
            runIt.isEmpty() ? "GAME_TYPE_UNKNOWN" :
            haveSeats.isEmpty() ? "SEATS_OUT_OF_RANGE" : haveRoom.isEmpty() ? "GAME_NODES_FULL" :
                model.instances.size() == model.settings.instancesMax() ? "INSTANCES_FULL" : null;
        if (refusal != null)
        {
            user.mailbox.refused(user.requestSeq, refusal);
            return;
        }
        user.createsUntilMs = Math.max(user.createsUntilMs, model.nowMs) + model.settings.createIntervalMs();
        PlainNode best = haveRoom.get(0);
        for (final PlainNode node : haveRoom)
        {
            final int byLoad = Integer.compare(model.load(node), model.load(best));
            best = byLoad < 0 || byLoad == 0 && node.id < best.id ? node : best;
        }
        final int seatsMax = seats == 0 ? best.games.get(game) : seats;
        final PlainInstance instance = new PlainInstance(
            model.nextInstanceId++, PlainModel.lowestFree(model.instances), best, game, seatsMax, model.nowMs);
        model.instances.put(instance.slot, instance);
        best.send("StartInstance " + instance.id + " " + game + " " + instance.users.length);
        offer(user, instance);
    }

    void join(final PlainNode from, final PlainRequest request, final long instanceId)
    {
        final PlainUser user = begin(from, request);
        if (user == null)
        {
            return;
        }
        final PlainInstance instance = model.instance(instanceId);
        final String refusal = user.instance != null ? refusalOfSeat(user) :
            instance == null && instanceId > 0 && instanceId < model.nextInstanceId ? "INSTANCE_ENDED" :
                instance == null ? "INSTANCE_UNKNOWN" : instance.freeSeat() < 0 ? "INSTANCE_FULL" : null;
        if (refusal != null)
        {
            user.mailbox.refused(user.requestSeq, refusal);
            return;
        }
        offer(user, instance);
    }

    private static void offer(final PlainUser user, final PlainInstance instance)
    {
        user.instance = instance;
        user.seat = instance.freeSeat();
        user.isAccepted = false;
        user.seatRequestSeq = user.requestSeq;
        instance.users[user.seat] = user;
        instance.inOrder.add(user);
        instance.node.send("OfferSeat " + instance.id + " user " + user.id + " seat " + user.seat + " " + user.name);
    }

    void quit(final PlainNode from, final PlainRequest request, final long instanceId)
    {
        final PlainUser user = begin(from, request);
        if (user != null && (user.isPending() || user.instance == null || user.instance.id != instanceId))
        {
            user.mailbox.refused(user.requestSeq, user.isPending() ? "REQUEST_PENDING" : "NOT_SEATED");
        }
        else if (user != null)
        {
            model.vacate(user, "LEFT");
            user.send("UserUnseated " + user.id + " in " + instanceId);
            user.mailbox.closed(user.requestSeq, instanceId, "LEFT");
        }
    }

    void started(final PlainNode from, final long instanceId)
    {
        final PlainInstance instance = model.instance(instanceId);
        if (instance != null && instance.node == from && !instance.isRunning)
        {
            instance.isRunning = true;
            for (final PlainUser user : instance.inOrder)
            {
                if (user.isSeated())
                {
                    seated(user);
                }
            }
        }
    }

    private static void seated(final PlainUser user)
    {
        final PlainInstance in = user.instance;
        user.send("UserSeated " + user.id + " in " + in.id + " on " + in.node.id + " seat " + user.seat);
        user.mailbox.granted(
            user.seatRequestSeq, "in " + in.id + " " + in.game + " seat " + user.seat + "/" + in.users.length);
        user.seatRequestSeq = 0;
    }

    void notStarted(final PlainNode from, final long instanceId)
    {
        final PlainInstance instance = model.instance(instanceId);
        if (instance != null && instance.node == from && !instance.isRunning)
        {
            model.end(instance, "INSTANCE_ENDED", "INSTANCE_NOT_STARTED");
        }
    }

    void ended(final PlainNode from, final long instanceId)
    {
        final PlainInstance instance = model.instance(instanceId);
        if (instance != null && instance.node == from)
        {
            model.end(instance, "INSTANCE_ENDED", "INSTANCE_ENDED");
        }
    }

    void accepted(final PlainNode from, final long instanceId, final long userId)
    {
        final PlainUser user = model.user(userId);
        if (isOffered(from, instanceId, user) && !user.isAccepted)
        {
            user.isAccepted = true;
            if (user.isSeated())
            {
                seated(user);
            }
        }
    }

    void declined(final PlainNode from, final long instanceId, final long userId)
    {
        final PlainUser user = model.user(userId);
        if (isOffered(from, instanceId, user) && !user.isAccepted)
        {
            PlainModel.refuseSeat(user, "SEAT_DECLINED");
            model.unseat(user);
        }
    }

    void released(final PlainNode from, final long instanceId, final long userId)
    {
        final PlainUser user = model.user(userId);
        if (isOffered(from, instanceId, user) && user.isAccepted)
        {
            PlainModel.lose(user, "REMOVED_BY_GAME", "SEAT_DECLINED");
            model.unseat(user);
        }
    }

    private static boolean isOffered(final PlainNode from, final long instanceId, final PlainUser user)
    {
        return user != null && user.instance != null && user.instance.id == instanceId && user.instance.node == from;
    }
}
