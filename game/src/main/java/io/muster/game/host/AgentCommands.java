package io.muster.game.host;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeCapacityEncoder;
import io.muster.codecs.InstanceBlockedEncoder;
import io.muster.codecs.InstanceEndedEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LocateNodeEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ReportDrainEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.SetRegionEncoder;
import io.muster.game.GameType;
import io.muster.game.engine.EngineServers;
import io.muster.game.journal.MessageConverter;
import io.muster.game.version.VersionReports;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/**
 * The game agent's own commands to the master, which precede those of the workers: declarations of games, the node's
 * capacity, crashes, and instances that are blocked or were abandoned. Each is retained until the link has accepted it.
 */
final class AgentCommands
{
    final SampleSwitch samples;
    final VersionReports versions;

    private final CrashSender crashes;
    private final EngineServers engines;
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ChangeCapacityEncoder changeCapacity = new ChangeCapacityEncoder();
    private final InstanceEndedEncoder instanceEnded = new InstanceEndedEncoder();
    private final InstanceBlockedEncoder instanceBlocked = new InstanceBlockedEncoder();
    private final ReportDrainEncoder reportDrain = new ReportDrainEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[64]);
    private final LongArrayList abandoned = new LongArrayList();
    /** In their order: the id of an instance that is blocked, and its negative when the step has ended. */
    private final LongArrayList blocked = new LongArrayList();

    private final GameTypeDeclarations declarations;
    private final CollectionDeclarations collections;
    private final LeaderboardDeclarations leaderboards;
    private final AssetDeclarations assets;
    private final int registeredCapacity;
    private final long zone;
    private final String region;
    private final String nodeRegion;
    private boolean declaresSamples;
    private boolean isZoneSent;
    private boolean isRegionSent;
    private int capacity;
    private int sentCapacity;
    private boolean isLinkUp;
    private boolean isDraining;
    private int reportedLeft;
    private List<GameType> warm = List.of();

    AgentCommands(
        final List<GameType> types,
        final GameSettings settings,
        final CrashSender crashes,
        final VersionReports versions,
        final EngineServers engines)
    {
        this.engines = engines;
        this.versions = versions;
        zone = MessageConverter.keywordOf(settings.zone);
        region = settings.region;
        nodeRegion = settings.nodeRegion;
        this.crashes = crashes;
        declarations = new GameTypeDeclarations(types);
        assets = new AssetDeclarations(types);
        collections = new CollectionDeclarations();
        leaderboards = new LeaderboardDeclarations(List.of());
        samples = new SampleSwitch(types, settings.runsSamples);
        selectDeclarations();
        registeredCapacity = settings.instancesMax;
        capacity = registeredCapacity;
        sentCapacity = registeredCapacity;
    }

    /** Resets the state to that of a new registration. */
    void linkUp()
    {
        declarations.markUnsent();
        assets.markUnsent();
        sentCapacity = registeredCapacity;
        isZoneSent = zone == Keyword.NONE && region.isEmpty();
        isRegionSent = nodeRegion.isEmpty();
        isLinkUp = true;
        versions.linkUp();
        engines.link.linkUp();
    }

    /** Discards all commands: the master has removed this node and its instances. */
    void linkDown()
    {
        declarations.markSent();
        samples.linkDown();
        versions.linkDown();
        engines.link.linkDown();
        collections.linkDown();
        leaderboards.linkDown();
        abandoned.clear();
        blocked.clear();
        isLinkUp = false;
    }

    /** The cluster has a store, so the collections and the leaderboards are declared. */
    void onSlotsChanged()
    {
        collections.onSlotsChanged();
        leaderboards.onSlotsChanged();
    }

    /** Sets the capacity to the registered one, or to 0, so that the master sends no new instances. */
    void acceptInstances(final boolean takesInstances)
    {
        capacity = takesInstances ? registeredCapacity : 0;
    }

    /** The node is drained, or not any more. Its first report is due. */
    void setDraining(final boolean isNowDraining)
    {
        isDraining = isNowDraining;
        reportedLeft = -1;
    }

    /** Reports the number of instances that a draining node has left. Returns false if the link's window is full. */
    boolean reportDrain(final MasterPort master, final int left)
    {
        if (isLinkUp && isDraining && left != reportedLeft)
        {
            reportDrain.wrapAndApplyHeader(buffer, 0, header).left(left);
            if (!master.send(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + reportDrain.encodedLength()))
            {
                return false;
            }
            reportedLeft = left;
        }
        return true;
    }

    /** Queues the command that ends an abandoned instance; the master notifies its players. */
    void endInstance(final long instanceId)
    {
        abandoned.addLong(instanceId);
    }

    /** Queues the command that keeps a standby from taking over, or lets it again. */
    void setBlocked(final long instanceId, final boolean isBlocked)
    {
        if (isLinkUp)
        {
            blocked.addLong(isBlocked ? instanceId : -instanceId);
        }
    }

    /** Sends the commands that explain the end of the node. */
    void sendLast(final MasterPort master)
    {
        crashes.send(master);
        sendAbandoned(master);
    }

    /** Sends all pending commands. Returns false when the link's window is full; the caller retries later. */
    boolean send(final MasterPort master)
    {
        if (declaresSamples != samples.mayDeclare())
        {
            selectDeclarations();
        }
        return declarations.sendPending(master) && (!isLinkUp || samples.sendPending(master)) &&
            collections.sendPending(master) && leaderboards.sendPending(master) &&
            sendZone(master) && sendRegion(master) && sendCapacity(master) &&
            (!isLinkUp || assets.sendPending(master) && crashes.send(master)) && sendAbandoned(master) &&
            sendBlocked(master) && sendSupplies(master) && sendVersions(master);
    }

    private boolean sendSupplies(final MasterPort master)
    {
        final List<GameType> wanted = isDraining ? List.of() : versions.upcoming();
        if (wanted != warm)
        {
            warm = wanted;
            engines.keepWarm(warm);
        }
        return !engines.link.hasReports() || engines.link.report((it) -> master.send(it, 0, it.capacity()));
    }

    private boolean sendVersions(final MasterPort master)
    {
        while (!versions.commands().isEmpty() && master.send(versions.commands().peek()))
        {
            versions.commands().remove();
        }
        return versions.commands().isEmpty();
    }

    private void selectDeclarations()
    {
        declaresSamples = samples.mayDeclare();
        collections.select(samples);
        leaderboards.select(samples);
    }

    private boolean sendZone(final MasterPort master)
    {
        if (isLinkUp && !isZoneSent)
        {
            isZoneSent = master.send(buffer, 0,
                new LocateNodeEncoder().wrapAndApplyHeader(buffer, 0, header).zone(zone).region(region).limit());
            return isZoneSent;
        }
        return true;
    }

    private boolean sendRegion(final MasterPort master)
    {
        if (isLinkUp && !isRegionSent)
        {
            final SetRegionEncoder command = new SetRegionEncoder().wrapAndApplyHeader(buffer, 0, header);
            command.isBack(BooleanType.FALSE).nextRegionsCount(0);
            isRegionSent = master.send(buffer, 0, command.region(nodeRegion).limit());
            return isRegionSent;
        }
        return true;
    }

    private boolean sendCapacity(final MasterPort master)
    {
        if (isLinkUp && capacity != sentCapacity)
        {
            changeCapacity.wrapAndApplyHeader(buffer, 0, header).capacity(capacity);
            if (!master.send(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + changeCapacity.encodedLength()))
            {
                return false;
            }
            sentCapacity = capacity;
        }
        return true;
    }

    private boolean sendBlocked(final MasterPort master)
    {
        while (!blocked.isEmpty() && master.send(buffer, 0, instanceBlocked.wrapAndApplyHeader(buffer, 0, header)
            .instanceId(Math.abs(blocked.getLong(0)))
            .isBlocked(blocked.getLong(0) > 0 ? BooleanType.TRUE : BooleanType.FALSE).limit()))
        {
            blocked.removeAt(0);
        }
        return blocked.isEmpty();
    }

    private boolean sendAbandoned(final MasterPort master)
    {
        while (!abandoned.isEmpty())
        {
            final int last = abandoned.size() - 1;
            instanceEnded.wrapAndApplyHeader(buffer, 0, header).instanceId(abandoned.getLong(last))
                .reason(SeatReason.GAME_FAILED);
            if (!master.send(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + instanceEnded.encodedLength()))
            {
                return false;
            }
            abandoned.removeAt(last);
        }
        return true;
    }
}
