package io.muster.master.engine.version;

import io.muster.codecs.ChangeVersionDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.VersionAction;
import io.muster.codecs.VersionState;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.command.Samples;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.NodeVersions;
import io.muster.master.engine.directory.StoredBytes;
import io.muster.master.engine.directory.VersionDirectory;
import io.muster.master.engine.event.CauseText;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.master.engine.directory.StoredBytes.BytesPurpose.VERSION_DEFINITIONS;
import static io.muster.master.engine.slab.Slab.NONE;

/** Applies ChangeVersion: stages a version, makes it current or begins its trial, and withdraws it. */
public final class Deployments
{
    /** The number of rollbacks in a row that are possible. */
    static final int FORMER_MAX = 8;

    /** The queues and areas of one version. More are refused with PAYLOAD_TOO_LARGE. */
    private static final int DEFINITION_BYTES_MAX = 256 << 10;
    private static final int WHOLE_SHARE = 100;

    private final UnsafeBuffer part = new UnsafeBuffer(0, 0);
    private final VersionDirectory versions;
    private final NodeVersions loads;
    private final NodeDirectory nodes;
    private final StoredBytes bytes;
    private final VersionStates states;
    private final Definitions definitions;
    private final Samples samples;
    private RefusalCode code = RefusalCode.NONE;
    private long subject;

    Deployments(
        final Directories directories, final VersionStates states, final Definitions definitions, final Samples samples)
    {
        versions = directories.versions();
        loads = directories.nodeVersions();
        nodes = directories.nodes();
        bytes = directories.bytes();
        this.states = states;
        this.definitions = definitions;
        this.samples = samples;
    }

    /** Returns the refusal of a command, or APPLIED: then {@link #apply} must follow. */
    public ApplyResult refusalOf(final ChangeVersionDecoder command)
    {
        final int version = versions.byName(command.version());
        command.wrapPart(part);
        subject = Keyword.NONE;
        code = !Keyword.isKeyword(command.version()) ? RefusalCode.FRAME_MALFORMED : switch (command.action())
        {
            case STAGE -> refusalOfStage(version, command.partOffset());
            case SWITCH -> refusalOfSwitch(version, command);
            case WITHDRAW -> refusalOfWithdrawal(version);
            case SBE_UNKNOWN, NULL_VAL -> RefusalCode.FRAME_MALFORMED;
        };
        return code == RefusalCode.NONE ? ApplyResult.APPLIED : ApplyResult.VERSION_REFUSED;
    }

    /** Returns the result of the last command, for its sender. */
    public RefusalCode code()
    {
        return code;
    }

    /** Returns the name of the definition that the last command was refused for, or 0. */
    public long subject()
    {
        return subject;
    }

    private RefusalCode refusalOfStage(final int version, final int offset)
    {
        if (offset < 0 || offset > DEFINITION_BYTES_MAX - part.capacity())
        {
            return RefusalCode.PAYLOAD_TOO_LARGE;
        }
        if (version == NONE && versions.table.slab().isFull() || !bytes.hasRoom(VERSION_DEFINITIONS, part.capacity()))
        {
            return RefusalCode.VERSIONS_FULL;
        }
        return offset == 0 || version != NONE && offset <= bytes.read(VERSION_DEFINITIONS, version).capacity() ?
            RefusalCode.NONE : RefusalCode.VERSION_CONFLICT;
    }

    private RefusalCode refusalOfSwitch(final int version, final ChangeVersionDecoder command)
    {
        final int current = versions.in(VersionState.CURRENT);
        if (command.share() < 1 || command.share() > WHOLE_SHARE || command.crashesMax() < 1)
        {
            return RefusalCode.FRAME_MALFORMED;
        }
        if (version == NONE || !hasDefinitions(version) || version == current)
        {
            return version != NONE && version == current ? RefusalCode.NONE : RefusalCode.VERSION_UNKNOWN;
        }
        if (command.replaced() != (current == NONE ? Keyword.NONE : versions.get(current, VersionDirectory.NAME)))
        {
            return RefusalCode.VERSION_CONFLICT;
        }
        final RefusalCode ofNodes = !versions.isDescribed(version) || firstWithout(version) != 0 ?
            RefusalCode.VERSION_NOT_LOADED : refusalOfGames(version);
        if (ofNodes != RefusalCode.NONE)
        {
            return ofNodes;
        }
        final RefusalCode refusal = definitions.refusalOf(version, command.share() < WHOLE_SHARE);
        subject = refusal == RefusalCode.NONE ? Keyword.NONE : definitions.subject();
        return refusal;
    }

    private boolean hasDefinitions(final int version)
    {
        return versions.state(version) != VersionState.JAR && versions.state(version) != VersionState.RETIRED;
    }

    /** Returns the id of a game node that has not loaded a version, or 0. A silent node loads it when it returns. */
    int firstWithout(final int version)
    {
        Node node = nodes.first();
        while (node != null &&
            (node.kind() != NodeKind.GAME || !node.isUp() || node.isSuspended() || loads.hasLoaded(node, version)))
        {
            node = nodes.next(node);
        }
        return node == null ? 0 : node.nodeId();
    }

    private RefusalCode refusalOfGames(final int version)
    {
        for (int game = versions.firstGame(version); game != NONE; game = versions.nextGame(game))
        {
            Node node = nodes.first();
            while (node != null && !(loads.hasLoaded(node, version) && loads.takes(node, game)))
            {
                node = nodes.next(node);
            }
            if (node == null)
            {
                return RefusalCode.GAME_TYPE_UNKNOWN;
            }
        }
        return RefusalCode.NONE;
    }

    /** The first deployed version can only give way to the jars of the nodes. */
    private RefusalCode refusalOfWithdrawal(final int version)
    {
        boolean hasSuccessor = version == NONE || versions.state(version) != VersionState.CURRENT;
        for (int other = versions.next(0); other != NONE; other = versions.next(other + 1))
        {
            hasSuccessor |= versions.state(other) == VersionState.FORMER || other != version && loads.isOwned(other);
        }
        return hasSuccessor ? RefusalCode.NONE : RefusalCode.VERSION_UNKNOWN;
    }

    public void apply(final ChangeVersionDecoder command)
    {
        final int version = versions.byName(command.version());
        if (command.action() == VersionAction.STAGE)
        {
            stage(version == NONE ? versions.add(command.version()) : version, command.partOffset());
        }
        else if (command.action() == VersionAction.WITHDRAW && version != NONE)
        {
            withdraw(version);
        }
        else if (version != NONE && versions.state(version) != VersionState.CURRENT)
        {
            release(version, command.share(), command.crashesMax());
        }
    }

    /** A version that was deployed before has its definitions already. */
    private void stage(final int version, final int offset)
    {
        if (offset == 0 && (!hasDefinitions(version) || versions.state(version) == VersionState.STAGED))
        {
            states.becomeAll(VersionState.STAGED, VersionState.RETIRED);
            versions.table.put(version, VersionDirectory.FAILED_NODE, 0);
            versions.table.putText(version, VersionDirectory.FAILURE, CauseText.NONE);
            states.become(version, VersionState.STAGED);
        }
        if (versions.state(version) == VersionState.STAGED &&
            offset == bytes.read(VERSION_DEFINITIONS, version).capacity())
        {
            bytes.append(VERSION_DEFINITIONS, version, part, part.capacity());
        }
    }

    private void release(final int version, final int share, final int crashesMax)
    {
        final boolean isTrial = share < WHOLE_SHARE;
        final int current = versions.in(VersionState.CURRENT);
        final int trial = versions.in(VersionState.TRIAL);
        states.become(version, isTrial ? VersionState.TRIAL : VersionState.CURRENT);
        states.becomeAll(VersionState.WITHDRAWN, VersionState.RETIRED);
        states.becomeAll(VersionState.STAGED, VersionState.RETIRED);
        if (trial != NONE && trial != version)
        {
            withdraw(trial);
        }
        versions.table.put(version, VersionDirectory.SHARE, share);
        if (isTrial)
        {
            versions.table.put(version, VersionDirectory.CRASHES_MAX,
                Math.min(Integer.MAX_VALUE, versions.get(version, VersionDirectory.CRASHES) + crashesMax));
            definitions.addForTrial(version);
        }
        else
        {
            replace(current, version);
        }
        for (int game = versions.firstGame(version); game != NONE; game = versions.nextGame(game))
        {
            samples.addDeployed((int)versions.ofGame(game, VersionDirectory.TYPE));
        }
        states.updateLive();
    }

    private void replace(final int current, final int version)
    {
        definitions.replace(version, current);
        if (current != NONE)
        {
            versions.table.put(version, VersionDirectory.RANK, versions.get(current, VersionDirectory.RANK) + 1);
            states.become(current, VersionState.FORMER);
        }
        if (versions.countIn(VersionState.FORMER) > FORMER_MAX)
        {
            states.become(former(-1), VersionState.RETIRED);
        }
    }

    /** Returns the newest former version for the sign 1, and the oldest for -1; or NONE. */
    private int former(final int sign)
    {
        int best = NONE;
        for (int version = versions.next(0); version != NONE; version = versions.next(version + 1))
        {
            final boolean isBetter = best == NONE ||
                sign * versions.get(version, VersionDirectory.RANK) > sign * versions.get(best, VersionDirectory.RANK);
            best = isBetter && versions.state(version) == VersionState.FORMER ? version : best;
        }
        return best;
    }

    /** A version in another state stays as it is, so a repeated rollback does not go back further. */
    void withdraw(final int version)
    {
        final VersionState state = versions.state(version);
        if (state == VersionState.CURRENT)
        {
            final int former = former(1);
            definitions.replace(former, version);
            if (former != NONE)
            {
                states.become(former, VersionState.CURRENT);
            }
        }
        if (state == VersionState.CURRENT || state == VersionState.TRIAL || state == VersionState.STAGED)
        {
            states.become(version, state == VersionState.STAGED ? VersionState.RETIRED : VersionState.WITHDRAWN);
            states.updateLive();
        }
    }
}
