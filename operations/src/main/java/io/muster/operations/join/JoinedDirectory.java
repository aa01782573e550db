package io.muster.operations.join;

import com.fasterxml.jackson.databind.node.TextNode;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Preflight;
import io.muster.node.machine.SecretFile;
import io.muster.node.platform.FileModes;
import io.muster.node.settings.MasterMembers;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.settings.StatusSettings;
import io.muster.node.text.JsonFile;
import io.muster.node.text.TextFile;
import io.muster.operations.local.FrontProcess;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.ProcessKind;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The data directory of a joined machine. The file {@code front.conf} has the settings of the machine, and belongs to
 * the operator. The folder {@code joined} has the cluster's secrets and settings, which each join replaces.
 */
public final class JoinedDirectory
{
    public static final String CERT_FILE = "session.tlsCertFile";
    public static final String CERT_KEY_FILE = "session.tlsKeyFile";
    public static final String SESSION_KEY_FILE = "session.keyFile";
    public static final String CAPTURE_DIR = "capture.dir";

    private static final String PLAYER_HOST = "session.playerHost";
    private static final String HOST = "node.host";
    private static final Map<String, String> SECRET_FILES = Map.of(
        NodeSettings.CLUSTER_KEY_FILE, "cluster.key", StatusSettings.TOKEN_FILE, "status.token",
        SESSION_KEY_FILE, "session.key", CERT_FILE, "players.pem", CERT_KEY_FILE, "players-key.pem");
    /** The nodes have the ports of the session node and the game node of a server. */
    private static final int SESSION_OFFSET = 30;
    private static final int GAME_OFFSET = 50;
    private static final int KEY_PAIR_BYTES_MIN = 92;

    private final Path data;
    private final Path folder;
    private final Path membershipFile;
    private final Path keyPairFile;

    /**
     * The result of the last join. Its file is written last, so a join without that file can be repeated.
     *
     * @param token the id of the token.
     */
    public record Membership(String cluster, int number, String token)
    {
    }

    public JoinedDirectory(final Path data)
    {
        this.data = data.toAbsolutePath().normalize();
        folder = this.data.resolve("joined");
        membershipFile = folder.resolve("membership.json");
        keyPairFile = folder.resolve("join.key");
    }

    /** Returns the settings file of the front node. */
    public Path config()
    {
        return data.resolve("front.conf");
    }

    /** Returns empty if the machine has not joined yet. */
    public Optional<Membership> membership()
    {
        if (!Files.exists(membershipFile))
        {
            return Optional.empty();
        }
        final JsonFile json = JsonFile.read(membershipFile, TextFile.SMALL_BYTES_MAX);
        json.requireAll("", Membership.class);

        return Optional.of(json.as(Membership.class));
    }

    /**
     * Gets a grant and writes all files. A machine that has joined before keeps its number and its own settings.
     *
     * @param replaced the number of a lost machine, or 0.
     * @param given    the settings of the command line.
     * @param cluster  returns the grant for a key pair and a request.
     */
    public JoinGrant join(final JoinToken token, final int replaced, final int firstPort,
        final Map<String, String> given, final BiFunction<byte[], JoinRequest, JoinGrant> cluster)
    {
        if (Files.exists(data.resolve("conf")) || Files.exists(config()) && !Files.exists(folder))
        {
            throw ErrorCode.JOIN_DIRECTORY_FOREIGN.exception(data + " has the files of a server or of other nodes");
        }
        final Optional<Membership> earlier = membership();
        final JoinRequest request = new JoinRequest(earlier.map(Membership::cluster).orElse(""),
            earlier.map(Membership::number).orElse(replaced), certificateName(earlier.isPresent(), given));
        try
        {
            final JoinGrant grant = cluster.apply(keyPair(), request);
            writeGrant(grant);
            if (!Files.exists(config()))
            {
                DurableFiles.write(config(), ownSettings(grant, firstPort, given));
            }
            set(given);
            DurableFiles.write(membershipFile,
                JSON.writeValueAsBytes(new Membership(grant.cluster(), grant.number(), token.id())));
            // Without this key nobody can use the token again, or open a recorded reply.
            DurableFiles.delete(keyPairFile);

            return grant;
        }
        catch (final IOException ex)
        {
            throw unwritable(ex);
        }
    }

    /** A machine with a certificate of its own, or behind a proxy, does not receive the cluster's private key. */
    private String certificateName(final boolean hasJoined, final Map<String, String> given)
    {
        final Settings own = Settings.of(hasJoined && Files.exists(config()) ? config() : null, given);
        final String certificate = own.text(CERT_FILE, "", "");
        final boolean needsOne = certificate.isEmpty() ?
            !own.flag("session.plainAllowed", false, "") : Path.of(certificate).startsWith(folder);

        return needsOne ? own.text(PLAYER_HOST, "", "") : "";
    }

    /** The cluster gives a token to the first key that uses it, so the key is on the disk before the request. */
    private byte[] keyPair() throws IOException
    {
        DurableFiles.createDirectories(data.getParent() == null ? data : data.getParent());
        DurableFiles.createDirectories(folder, FileModes.attributes(folder, FileModes.PRIVATE_FOLDER));
        final String stored = Files.exists(keyPairFile) ? SecretFile.text("--data", keyPairFile) : "";
        if (stored.matches("([0-9a-f]{2}){" + KEY_PAIR_BYTES_MIN + ",}"))
        {
            return HexFormat.of().parseHex(stored);
        }
        final byte[] keyPair = JoinSeal.newKeyPair();
        DurableFiles.writeSecret(keyPairFile, HexFormat.of().formatHex(keyPair));

        return keyPair;
    }

    private void writeGrant(final JoinGrant grant) throws IOException
    {
        final String game = ProcessKind.GAME.word() + "-" + grant.number();
        final Map<String, String> lines = new TreeMap<>(grant.settings());
        for (final Map.Entry<String, String> secret : SECRET_FILES.entrySet())
        {
            final Path file = folder.resolve(secret.getValue());
            if (grant.secrets().containsKey(secret.getKey()))
            {
                DurableFiles.writeSecret(file, grant.secrets().get(secret.getKey()));
                lines.put(secret.getKey(), file.toString());
            }
            else
            {
                DurableFiles.delete(file);
            }
        }
        lines.put("node.id", String.valueOf(JoinedNodes.idOf(ProcessKind.SESSION, grant.number())));
        lines.put("front.gameId", String.valueOf(JoinedNodes.idOf(ProcessKind.GAME, grant.number())));
        lines.put("game.spoolDir", data.resolve("spool").resolve(game).toString());
        if (lines.containsKey(CAPTURE_DIR))
        {
            lines.put(CAPTURE_DIR, data.resolve(ProcessKind.SESSION.word() + "-" + grant.number()).toString());
            lines.put("front.gameCaptureDir", data.resolve(game).toString());
        }
        DurableFiles.write(folder.resolve("cluster.conf"),
            "# From the cluster. Each join replaces this file, so override a value in front.conf.\n" + textOf(lines));
    }

    private static String ownSettings(final JoinGrant grant, final int firstPort, final Map<String, String> given)
    {
        final String host = given.containsKey(HOST) ?
            given.get(HOST) : PrivateAddress.towards(MasterMembers.parse(grant.settings().get("master.members")));
        final NodeSpec session = JoinedNodes.spec(ProcessKind.SESSION, 0, host, firstPort + SESSION_OFFSET);
        final NodeSpec game = JoinedNodes.spec(ProcessKind.GAME, 0, host, firstPort + GAME_OFFSET);
        // A port that is taken would have to be changed in eight lines later.
        for (final NodeSpec node : new NodeSpec[]{ session, game })
        {
            Preflight.checkUdpPort(host, node.eventPort());
            Preflight.checkTcpPort(host, node.statusPort());
        }

        return String.join("\n",
            "# The settings of " + FrontProcess.nameOf(grant.number()) +
                ". To describe all: ./muster node front --config front.conf --print-settings",
            "include required(\"joined/cluster.conf\")",
            "",
            "# For the private network. The three ports of each node must follow each other, or status misses it.",
            textOf(Map.of(HOST, host)) + "node.statusHost = ${node.host}",
            "node.eventPort = " + session.eventPort(),
            "node.playPort = " + session.playPort(),
            "node.statusPort = " + session.statusPort(),
            "front.gameEventPort = " + game.eventPort(),
            "front.gamePlayPort = " + game.playPort(),
            "front.gameStatusPort = " + game.statusPort(),
            "",
            "# For players.",
            "session.host = \"" + (host.contains(":") ? "::" : "0.0.0.0") + "\"",
            "session.tcpPort = " + session.tcpPort(),
            "session.webSocketPort = " + session.webSocketPort(),
            "");
    }

    /** Writes settings into {@link #config}, in place of their earlier lines. Relative files become absolute. */
    public void set(final Map<String, String> given)
    {
        if (given.isEmpty())
        {
            return;
        }
        String text = TextFile.read(config(), TextFile.SMALL_BYTES_MAX, ErrorCode.CONFIG_MISSING).stripTrailing();
        final Map<String, String> lines = new LinkedHashMap<>(given);
        lines.replaceAll((name, value) ->
            name.matches(".*(File|[dD]ir)") && !value.isEmpty() ? Path.of(value).toAbsolutePath().toString() : value);
        for (final String name : given.keySet())
        {
            text = text.replaceAll("(?m)^" + Pattern.quote(name) + " *[=:].*\\R?", "");
        }
        try
        {
            DurableFiles.write(config(), text.stripTrailing() + "\n" + textOf(lines));
        }
        catch (final IOException ex)
        {
            throw unwritable(ex);
        }
    }

    /** @throws CodedException SETTING_MISSING with the lines to add, unless players can connect safely. */
    public void requireAddressForPlayers()
    {
        final Settings own = Settings.of(config(), Map.of(), (warning) -> {});
        final boolean lacksName = own.text(PLAYER_HOST, "", "").isEmpty();
        final boolean lacksTls = own.text(CERT_FILE, "", "").isEmpty() && !own.flag("session.plainAllowed", false, "");
        if (lacksName || lacksTls)
        {
            throw ErrorCode.SETTING_MISSING.exception(
                "this machine has joined, but players cannot connect to it yet. Repeat the command with" +
                (lacksName ? "\n  --set " + PLAYER_HOST + "=NAME, the public name of this machine" : "") +
                (lacksTls ? "\n  --set " + CERT_FILE + "=FILE --set " + CERT_KEY_FILE + "=FILE, a certificate for" +
                " its name;\n      or --set session.plainAllowed=true behind a proxy that has the certificate" : "") +
                "\nThe token may be left out. The settings are kept in " + config());
        }
    }

    private static String textOf(final Map<String, String> settings)
    {
        return settings.entrySet().stream()
            .map((line) -> line.getKey() + " = " + TextNode.valueOf(line.getValue()) + "\n")
            .collect(Collectors.joining());
    }

    private CodedException unwritable(final IOException ex)
    {
        return (CodedException.isDiskFull(ex) ? ErrorCode.DISK_FULL : ErrorCode.DIRECTORY_UNWRITABLE)
            .exception("cannot write in " + data + ": " + ex, ex);
    }
}
