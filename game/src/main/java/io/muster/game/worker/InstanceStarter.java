package io.muster.game.worker;

import io.muster.codecs.BooleanType;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StartInstanceDecoder;
import io.muster.game.GameParameters;
import io.muster.game.GameRandom;
import io.muster.game.GameType;
import io.muster.game.Origin;
import io.muster.game.engine.EngineGame;
import io.muster.game.instance.Instance;
import io.muster.game.instance.InstanceHost;
import io.muster.game.instance.InstanceRegistry;
import io.muster.game.instance.TickWheel;
import io.muster.game.journal.MessageConverter;
import io.muster.game.log.LogWriter;
import io.muster.game.runner.GameSetup;
import io.muster.game.runner.PreparedGame;
import io.muster.game.standby.Standbys;
import io.muster.game.version.Creators;
import io.muster.game.worker.LoadingInstances.LoadingInstance;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

import static io.muster.codecs.RefusalCode.GAME_NODES_FULL;
import static io.muster.codecs.RefusalCode.GAME_TYPE_UNKNOWN;
import static io.muster.codecs.RefusalCode.INSTANCE_NOT_STARTED;
import static io.muster.codecs.RefusalCode.SEATS_OUT_OF_RANGE;

/** Starts instances, either at once or when their game has loaded. */
final class InstanceStarter
{
    /** With fewer players, one slow game or a pause of the machine makes ticks late, and a refusal would not help. */
    private static final int OVERLOADING_SEATS_MIN = 200;

    final LoadingInstances loading;
    /** The time of the worker's present duty cycle. */
    long nowNs;
    private final InstanceRegistry instances;
    private final InstanceHost host;
    private final RandomGenerator secrets;
    private final Standbys standbys;
    private final TickLateness lateness;
    private final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);

    InstanceStarter(
        final InstanceRegistry instances,
        final InstanceHost host,
        final Executor loader,
        final RandomGenerator secrets,
        final Standbys standbys,
        final TickLateness lateness)
    {
        this.instances = instances;
        this.host = host;
        this.secrets = secrets;
        this.standbys = standbys;
        this.lateness = lateness;
        loading = new LoadingInstances(loader);
    }

    void on(final StartInstanceDecoder event)
    {
        final long instanceId = event.instanceId();
        final TickWheel wheel = instances.wheels().forNew(event.gameType(), event.version());
        final int seatsMax = wheel != null && event.seatsMax() == 0 ? wheel.type().seatsMax() : event.seatsMax();

        final Origin origin =
            MessageConverter.origin(event.matchId(), event.queue(), event.code(), event.isUnlisted(), event.area());
        final GameParameters parameters = parametersOf(event);
        if (instances.byId(instanceId) != null || loading.byId(instanceId) != null)
        {
            host.master().instanceNotStarted(instanceId, INSTANCE_NOT_STARTED);
        }
        else if (wheel == null)
        {
            notStarted(instanceId, GAME_TYPE_UNKNOWN);
        }
        else if (origin.matchId() == 0 && origin.area().isEmpty() && event.isPrivate() != BooleanType.TRUE &&
            !mayPlayerCreate(wheel.type(), parameters, event))
        {
            notStarted(instanceId, RefusalCode.CREATE_FORBIDDEN);
        }
        else if (seatsMax < wheel.type().seatsMin() || seatsMax > wheel.type().seatsMax())
        {
            notStarted(instanceId, SEATS_OUT_OF_RANGE);
        }
        else if (instances.isFull(loading.count()) || !host.pool().budget().hasRoomForInstances() || isOverloaded())
        {
            notStarted(instanceId, GAME_NODES_FULL);
        }
        else if (!host.store().hasRoomFor(wheel.type()) || !standbys.mayStart(wheel.type()))
        {
            notStarted(instanceId, RefusalCode.STORE_BEHIND);
        }
        else
        {
            prepare(instanceId, wheel,
                new GameSetup(wheel.type(), wheel.schema(), seatsMax, event.seed(), parameters, origin));
        }
    }

    private boolean mayPlayerCreate(
        final GameType type, final GameParameters parameters, final StartInstanceDecoder event)
    {
        if (!type.playersMayCreate() || Creators.invitesRooms(type))
        {
            return type.playersMayCreate();
        }

        final boolean isChosen = event.isServed() == BooleanType.TRUE && !parameters.equals(GameParameters.NONE);
        if (isChosen || Creators.isCreatedByCode(type, instances.wheels().library))
        {
            LogWriter.addOfInstance(type.name(), event.instanceId(), 0, true, "a player gets CREATE_FORBIDDEN: " +
                (isChosen ? "a queue or an area chooses the parameters and attributes of this game" :
                    "the project creates this game by Destination.create, or computes a name for that call") +
                "; to let players create such a room, declare playersMayCreate = true");
            return false;
        }
        return true;
    }

    private boolean isOverloaded()
    {
        return lateness.isBehind() && host.counters().seatsTaken.get() >= OVERLOADING_SEATS_MIN;
    }

    /** Starts an instance whose game has loaded. Returns false if the game has failed. */
    boolean start(final LoadingInstance loaded)
    {
        if (loaded.game.game() instanceof EngineGame engine && engine.refusal() != RefusalCode.NONE)
        {
            notStarted(loaded.instanceId, engine.refusal());
            return false;
        }
        instances.startCall(loaded.instanceId);
        return start(loaded.instanceId, loaded.wheel, loaded.game);
    }

    private GameParameters parametersOf(final StartInstanceDecoder event)
    {
        GameParameters parameters = GameParameters.NONE;
        for (final StartInstanceDecoder.AttributesDecoder it : event.attributes())
        {
            parameters = MessageConverter.with(parameters, it.name(), it.value(), it.kindRaw());
        }
        event.wrapParameters(bytes);
        return parameters.withBytes(bytes, 0, bytes.capacity());
    }

    private void prepare(final long instanceId, final TickWheel wheel, final GameSetup setup)
    {
        final String name = setup.type().name();
        final PreparedGame game = new PreparedGame(
            setup, (isWarning, line) -> LogWriter.addOfInstance(name, instanceId, 0, isWarning, line));
        if (game.game() instanceof EngineGame engine)
        {
            loading.await(instanceId, game, wheel, host.engines().allocate(engine, instanceId, setup));
        }
        else if (!game.needsLoading())
        {
            start(instanceId, wheel, game);
        }
        else if (!loading.load(instanceId, game, wheel))
        {
            notStarted(instanceId, GAME_NODES_FULL);
        }
    }

    private boolean start(final long instanceId, final TickWheel wheel, final PreparedGame game)
    {
        final Instance instance = new Instance(instanceId, game, host.copy(host.ports()));
        drawKey(instance.random());
        final boolean isStarted = instance.start(standbys.isDurable(wheel.type()));
        if (isStarted)
        {
            instances.add(instance, wheel);
            host.counters().instancesStarted.increment();
            host.master().instanceStarted(instanceId, instances.wantsStandby(instance), instance.type());
            instance.describeAccess();
            standbys.onStarted(instance, nowNs);
        }
        else
        {
            notStarted(instanceId, INSTANCE_NOT_STARTED);
        }
        return isStarted;
    }

    /** The first counter is secret too, because a game may take the state as the seed of another generator. */
    private void drawKey(final GameRandom random)
    {
        final byte[] key = new byte[GameRandom.KEY_BYTES];
        secrets.nextBytes(key);
        random.useKey(new UnsafeBuffer(key));
        random.restore(secrets.nextLong());
    }

    private void notStarted(final long instanceId, final RefusalCode code)
    {
        host.counters().instancesNotStarted.increment();
        host.master().instanceNotStarted(instanceId, code);
        host.master().instanceRemoved(instanceId);
    }
}
