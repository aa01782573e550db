package io.muster.master.engine.directory;

import io.muster.codecs.UserRecordDecoder;
import io.muster.master.engine.settings.ClusterSettings;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.Tables;

/**
 * The directories that other directories and queries use, and the tables of all directories. A directory that only its
 * own commands use adds its table itself and is not listed here.
 */
public final class Directories
{
    /** Schema version 0 had a table for each template id up to this one. */
    private static final int LAST_OF_VERSION_0 = UserRecordDecoder.TEMPLATE_ID;

    private final Tables tables;
    private final GameTypeDirectory gameTypes;
    private final AttributeDirectory attributes;
    private final ClusterSettings settings;
    private final SampleDirectory samples;
    private final StoredBytes bytes;
    private final VersionDirectory versions;
    private final NodeVersions nodeVersions;
    private final ClientTypes clientTypes;
    private final NodeDirectory nodes;
    private final InstanceDirectory instances;
    private final UserDirectory users;
    private final GuildMembers guildMembers;
    private final RegionDirectory regions;
    private final ServerSupplies supplies;

    /** @param initial limits and times in force until the log has its own. */
    public Directories(final EngineSettings initial)
    {
        this(initial, FeatureLevel.NEWEST);
    }

    /** @param supported the highest feature level of this build. */
    public Directories(final EngineSettings initial, final int supported)
    {
        tables = new Tables(initial.values());
        gameTypes = new GameTypeDirectory(tables);
        attributes = new AttributeDirectory(tables);
        settings = new ClusterSettings(tables, initial, supported);
        samples = new SampleDirectory(tables, settings);
        nodes = new NodeDirectory(tables, initial.outboxBytesMax());
        bytes = new StoredBytes(tables);
        versions = new VersionDirectory(tables);
        nodeVersions = new NodeVersions(tables, versions, gameTypes);
        clientTypes = new ClientTypes(tables, versions, gameTypes);
        instances = new InstanceDirectory(tables, nodes, versions);
        users = new UserDirectory(tables, nodes);
        guildMembers = new GuildMembers(tables);
        regions = new RegionDirectory(tables, nodes, instances, users);
        supplies = new ServerSupplies(tables);
    }

    /** Returns the limits and times in force. */
    public ClusterSettings settings()
    {
        return settings;
    }

    /** Applies the limits in force. Existing records stay, even beyond them. */
    public void applyLimits()
    {
        final EngineSettings inForce = settings.inForce();
        tables.applyLimits(inForce.values(), settings.level().inForce());
        nodes.limitOutboxes(inForce.outboxBytesMax());
    }

    /** Returns the game types that nodes have registered. */
    public GameTypeDirectory gameTypes()
    {
        return gameTypes;
    }

    /** Returns the game types that are samples. */
    public SampleDirectory samples()
    {
        return samples;
    }

    /** Returns the byte strings of queues, tickets and versions. */
    public StoredBytes bytes()
    {
        return bytes;
    }

    /** Returns the versions of the games. */
    public VersionDirectory versions()
    {
        return versions;
    }

    /** Returns the versions that the game nodes have. */
    public NodeVersions nodeVersions()
    {
        return nodeVersions;
    }

    /** Returns the types that clients have announced. */
    public ClientTypes clientTypes()
    {
        return clientTypes;
    }

    /** Returns the attributes and tags of game types. */
    public AttributeDirectory attributes()
    {
        return attributes;
    }

    /** Returns the session nodes and game nodes. */
    public NodeDirectory nodes()
    {
        return nodes;
    }

    /** Returns the regions of the nodes. */
    public RegionDirectory regions()
    {
        return regions;
    }

    /** Returns the engine servers that the game nodes have for new instances. */
    public ServerSupplies supplies()
    {
        return supplies;
    }

    /** Returns the instances, starting or running. */
    public InstanceDirectory instances()
    {
        return instances;
    }

    /** Returns the facts of instances as rooms. */
    public RoomDirectory rooms()
    {
        return instances.rooms();
    }

    /** Returns the users, attached or detached. */
    public UserDirectory users()
    {
        return users;
    }

    /** True if a user has a seat, or waits for a seat, in an area that ends no ticket. A spectator has no seat. */
    public boolean keepsTicket(final int user)
    {
        return users.instanceId(user) != 0 && !users.isSpectator(user) &&
            rooms().keepsTickets(instances.byId(users.instanceId(user)));
    }

    /** Returns the members of all guilds. */
    public GuildMembers guildMembers()
    {
        return guildMembers;
    }

    /** Returns the tables of all directories. */
    public Tables tables()
    {
        return tables;
    }

    /**
     * Returns the digest of all tables and of the next ids. Registrations and outboxes are covered by their hashes in
     * the records. A table that was added after version 0 changes nothing while it is unused, so snapshots of earlier
     * versions keep their digests.
     */
    public long digest()
    {
        long digest = Hash64.of(users.table().nextId(), instances.table().nextId());
        for (int i = 0; i < tables.count(); i++)
        {
            final Table table = tables.get(i);
            final boolean isOfVersion0 = table.definition().templateId() <= LAST_OF_VERSION_0;
            final long tableDigest = table.slab().digest();
            digest = isOfVersion0 || tableDigest != 0 ? Hash64.of(digest, tableDigest) : digest;
            digest = isOfVersion0 || table.nextId() == 1 ? digest : Hash64.of(digest, table.nextId());
        }
        return digest;
    }
}
