package io.muster.failover.shared;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.admin.AdminNode;
import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.client.chat.ChatChannel;
import io.muster.client.chat.ChatMessage;
import io.muster.client.store.PlayerStore;
import io.muster.codecs.GuildAdmission;
import io.muster.console.Muster;
import io.muster.console.local.LocalAdminApi;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.failover.operate.StudioProject;
import io.muster.node.Await;
import io.muster.node.BuildVersion;
import io.muster.node.disk.DurableFiles;
import io.muster.operations.cluster.AdminClient;
import io.muster.operations.cluster.Cluster;
import io.muster.operations.local.HostsFile;
import io.muster.operations.operate.OperationRequest;
import io.muster.operations.operate.node.HostedNodes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Each command and each route that changes a cluster leaves an entry in the audit, with the name of its operator. */
@OnSharedCluster
@Tag("operators")
class AuditTest
{
    /**
     * A command, and the beginning of its entry as a pattern: kind, state and parameters. A command without an entry
     * prepares the next one. No work has failed and no owner is parked, so three entries are of failed attempts.
     */
    private static final List<String[]> CHANGES = """
        token create spare                                      => token done create viewer spare
        token revoke {token}                                    => token done revoke
        settings set master.grace 600s --yes                    => setting done .*master.grace
        deploy audit/counter --dry-run                          => setting done upload_version
        deploy audit/counter --force                            => deploy done
        config put audit/steps.json                             => deploy done
        call {method}                                           => account done call desk.open
        call {method} --account {ada}                           => account done call desk.open
        account set-field {ada} card main level=3               => account done put_document card
        account remove-document {ada} card main --if-version {version} => account done remove_document card
        work retry {ada} {work}                                 => account failed retry_work
        work cancel {ada} {work}                                => account done cancel_work
        rollback --force                                        => rollback done
        rollback --force                                        => rollback done
        move {instance}                                         => move done
        close-instance {instance} --yes                         => close done
        reports close {report} upheld                           => moderate done close_report
        chat remove audited {message} --yes                     => moderate done chat_remove
        notify hello --all                                      => moderate done announce
        notify hello --to {ada}                                 => account done notify
        guild rename {guild} {name}Larks                        => guild done guild_rename
        guild clear-texts {guild}                               => guild done guild_clear
        guild remove-document {guild} motto                     => guild done guild_remove_document
        guild set-leader {guild} {bob}                          => guild done appoint
        guild kick {guild} {ada}                                => guild done expel
        guild disband {guild} --yes                             => guild done disband
        leaderboard put audited                                 => leaderboard done leaderboard_put audited
        leaderboard score audited {ada} 7                       => account done leaderboard_score audited
        leaderboard strike audited {ada} --yes                  => account done leaderboard_strike audited
        leaderboard close audited --yes                         => leaderboard done leaderboard_close audited
        leaderboard delete audited --yes                        => leaderboard done leaderboard_delete audited
        asset put stamps --tradable                             => setting done asset_put stamps
        users revoke --all                                      => token done revoke_all_keys
        users revoke {user}                                     => token done revoke_keys
        kick {user} --yes                                       => kick done
        account grant {ada} stamps=1                            => account done grant stamps=1
        account rename {ada} {name}Byron                        => account done rename
        account mute {ada} --reason spam                        => account done mute
        account unmute {ada}                                    => account done unmute
        account unlink {ada} {credential} --yes                 => account done unlink
        account reset-password {ada} --yes                      => account done password
        account logout {ada} --yes                              => account done logout
        account ban {ada} --reason spam --yes                   => account done ban
        account unban {ada}                                     => account done unban
        account export {ada}                                    => export done
        account delete {ada} --confirm {ada}                    => account done delete
        store retry {bob}                                       => spool failed retry
        store skip {bob} --confirm {bob}                        => spool failed skip
        store add-shard --yes                                   => add-shard done
        area put audited --game lobby --capacity 2              => setting done put_area audited
        area delete audited                                     => setting done delete_area audited
        realm --bots 1 --transfers 1                            => setting done put_area cave
        area delete town                                        => setting done delete_area town
        area delete forest                                      => setting done delete_area forest
        area delete cave                                        => setting done delete_area cave
        queue put audited {rules} --game connect-four           => queue done .*audited
        queue pause audited                                     => queue done .*audited
        queue resume audited                                    => queue done .*audited
        match split audited --at 1500                           => queue done .*audited
        queue delete audited                                    => queue done .*audited
        match replace match-1 --by match-2                      => replace done
        restart match-1 --yes                                   => restart done
        stop match-1 --yes                                      => stop done
        replace match-2 --by match-1 --yes                      => replace done
        start match-2                                           => start done
        roll match-2 --settle 0s --yes                          => roll done
        drain game-2 --yes                                      => drain done
        operation {operation} --cancel                          => cancel
        leave --self --config data/conf/game-2.conf             => drain done
        drain game-2 --cancel                                   => cancel
        snapshot                                                => snapshot done
        backup run --to audit/backups                           => backup done
        promote {follower} --dry-run --wait 2m
        promote {follower} --yes                                => promote done
        promote {follower} --dry-run --wait 2m
        demote --yes                                            => demote done
        """.lines().map((line) -> line.split(" +=> ")).toList();
    private static final String API_ONLY = "token .*";
    /** The first two have no route. The others would only repeat one. */
    private static final String DIRECT_ONLY = "(leave|backup|realm) .*|area delete (?!audited).*|drain .* --cancel";

    /** Commands that only read, work on files, act as players, or start and end a whole cluster or its processes. */
    private static final String NO_CHANGES = String.join("|",
        "status|top|find|nodes|instances|engines|crashes|services|events|operations|audit|versions|config get",
        "(account|guild) (find|show|documents)|account (friends|ledger|list)|guild audit|chat history|queue diff",
        "(asset|work|leaderboard|queue|settings) list|(store|match|upgrade|backup) status|store (parked|owed|copy)",
        "leaderboard (top|seasons)|match (tickets|ranges|explain|try|import|rerun)|backup (verify|prune|upload)",
        "(bench|bots|log|replay) .*|new|update|generate|record|cache-classes|completion|help",
        "up|down|serve|dev|restore|node|host|admin|demo|drill|simulate");
    /**
     * A cluster on loopback refuses joins, so {@code JoinIT} finds them in the audit. {@code AdminApiIT} reads the
     * operation of a drill, which kills a node under load. The command that finalizes needs a lower feature level, so
     * only its request is sent.
     */
    private static final String UNTRIED = "join|POST /v1/join-tokens|drill|upgrade finalize";
    /** The parts of a page belong to the upload of their version, and a session belongs to one browser. */
    private static final String UNRECORDED_ROUTES = "POST /v1/(versions/page|session|session/end)";

    private static final String AUDITOR = "auditor";
    private static final String SERVICE = """
        package games;

        import io.muster.game.Saved;
        import io.muster.game.service.*;

        @Service class Desk {
            @Saved record Card(int level) { }
            record Due() { }
            @On(Hook.TIMER) void due(Call call, Due due) { }
            @Callable void open(Call call) {
                if (call.accountId() != 0) { call.save(new Card(1)); call.schedule("due", Long.MAX_VALUE, new Due()); }
            }
        }
        """;

    private final Map<String, Supplier<Object>> values = new HashMap<>();
    private final Operator operator;
    private final TestCluster players;
    private final AdminClient api;
    private JsonNode lastEntry = JSON.createObjectNode();

    AuditTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
        api = operator.awaitApi();
    }

    @Test
    void shouldKnowEachCommand()
    {
        assertEquals(List.of(), leavesOf(Muster.commandLine(true))
            .filter((name) -> !name.matches(NO_CHANGES + "|" + UNTRIED))
            .filter((name) -> CHANGES.stream().noneMatch((row) -> row.length > 1 && row[0].matches(name + "( .*)?")))
            .toList(), "add each to CHANGES or to NO_CHANGES");
    }

    @Test
    void shouldRecordEachDirectCommand() throws IOException
    {
        prepare("Direct");

        CHANGES.stream().filter((row) -> !row[0].matches(API_ONLY))
            .forEach((row) -> run(row, "", OperationRequest.operator()));
    }

    @Test
    void shouldRecordEachRouteAndEachKindOfOperation() throws IOException
    {
        prepare("Remote");
        final Path token = operator.folder().resolve("audit/auditor.token");
        DurableFiles.writeSecret(token, operator.run("token create " + AUDITOR + " --role admin"));
        final String url = LocalAdminApi.url(operator.folder().resolve("data"));
        final Set<String> requests = new HashSet<>();
        final Set<String> kinds = new HashSet<>();

        for (final String[] row : CHANGES.stream().filter((it) -> !it[0].matches(DIRECT_ONLY)).toList())
        {
            run(row, " --server " + url + " --token-file " + token, AUDITOR);
            requests.add(lastRequest());
            kinds.add(lastEntry.path("kind").asText());
        }
        awaitEntry("finalize done", AUDITOR, new AdminClient(url, token, null).post("/v1/operations",
            Cluster.change("finalize", BuildVersion.RELEASE, "").put("withoutBackup", true), "audited-finalize"));
        kinds.add(lastEntry.path("kind").asText());

        final JsonNode paths = contract().path("paths");
        assertEquals(List.of(), changingRoutesOf(paths)
            .filter((route) -> !route.matches(UNRECORDED_ROUTES + "|" + UNTRIED))
            .filter((route) -> requests.stream().noneMatch((it) -> it.matches(route.replaceAll("\\{\\w+}", "[^/]+"))))
            .toList(), "add a command for each to CHANGES");
        // The audit has one word of a kind such as close-instance.
        assertEquals(List.of(), paths.path("/v1/operations").required("post").required("x-kind-roles").propertyStream()
            .map(Map.Entry::getKey).filter((kind) -> !kind.matches(UNTRIED))
            .filter((kind) -> Stream.of(kind.split("-")).noneMatch(kinds::contains))
            .toList(), "add a command for each to CHANGES");
    }

    @Test
    void shouldRecordAStartWhileNoMasterLeads()
    {
        final HostedNodes hosts =
            new HostedNodes(HostsFile.read(HostsFile.in(operator.folder().resolve("data"))), AUDITOR, "");
        final String follower = operator.follower().name();
        final String leader = operator.cluster().awaitLeader().name();
        Stream.of(follower, leader).map(hosts::node).forEach(hosts::stop);

        awaitEntry("start done target=" + leader, OperationRequest.operator(), operator.run("start " + leader));

        operator.run("start " + follower);
    }

    /** Creates what the commands change. */
    private void prepare(final String name) throws IOException
    {
        StudioProject.in(operator.folder().resolve("audit")).write("src/main/java/games/Desk.java", SERVICE)
            .write("../steps.json", "{\"size\": 2}");
        final TestPlayer host = players.login(name + "Ada", Credential.device(Credential.newDeviceSecret()));
        final Player ada = host.player();
        final Player bob = players.login(name + "Bob", Credential.device(Credential.newDeviceSecret())).player();
        final long adaId = ada.account().id();
        resultOf(ada.account().link(Credential.name(name + "Ada", "a long password")));
        final long guild = resultOf(ada.guild().create(name + " Auditors", GuildAdmission.BY_INVITATION));
        resultOf(ada.guild().invite(bob.account().id()));
        resultOf(bob.guild().acceptInvitation(guild));
        resultOf(ada.guild().write("motto", PlayerStore.ABSENT, new byte[1]));
        final List<ChatMessage> heard = new ArrayList<>();
        resultOf(bob.chat().join(ChatChannel.named("audited"), heard::add));
        resultOf(ada.chat().send(ChatChannel.named("audited"), "rude"));
        ada.rooms().create("lobby");
        players.await(() -> host.isSeated() && !heard.isEmpty(), host);

        Map.of("ada", adaId, "bob", bob.account().id(), "user", "id:" + bob.userId(), "guild", guild, "name", name,
            "instance", ada.instanceId(), "message", heard.getFirst().number(),
            "report", resultOf(bob.reports().report(heard.getFirst(), "insult")),
            "credential", api.get("/v1/accounts/" + adaId).at("/credentials/0/id"),
            "rules", Path.of(System.getProperty("muster.root"), "docs/examples/duel.json"))
            .forEach((key, value) -> values.put(key, () -> value));
        values.put("work", () -> api.get("/v1/accounts/" + adaId + "/work").at("/items/0/id").asText());
        values.put("version", () -> api.get("/v1/accounts/" + adaId + "/documents").at("/items/0/version").asText());
        values.put("token", () -> api.get("/v1/tokens").findValues("id").getLast());
        values.put("operation", () -> lastEntry.path("name").asText());
        values.put("follower", operator::follower);
        values.put("method", () ->
        {
            players.await(() -> operator.run("services").contains("desk.open"));
            return "desk.open";
        });
        lastEntry = audit().findFirst().orElse(lastEntry);
    }

    private void run(final String[] row, final String way, final String by)
    {
        final String command = Pattern.compile("\\{(\\w+)}").matcher(row[0])
            .replaceAll((name) -> Matcher.quoteReplacement(values.get(name.group(1)).get().toString()));
        if (row.length == 1)
        {
            operator.run(command);
        }
        else
        {
            awaitEntry(row[1], by, command + ": " + operator.execute(command + way));
        }
    }

    /** The replica that replies may be slightly behind. */
    private void awaitEntry(final String pattern, final String by, final Object reply)
    {
        Await.until(Operator.COMMAND_S, () -> pattern + " after " + reply + " in\n" + operator.run("audit"), () ->
        {
            final Optional<JsonNode> next = audit().filter((it) -> isNext(it, pattern, by)).findFirst();
            lastEntry = next.orElse(lastEntry);
            return next.isPresent();
        });
    }

    /** A cancel is recorded in the entry of its operation. The steps of an operation do not count. */
    private boolean isNext(final JsonNode entry, final String pattern, final String by)
    {
        final int order = Long.compare(entry.path("id").asLong(), lastEntry.path("id").asLong());
        return pattern.equals("cancel") ? order == 0 && entry.path("cancelledBy").asText().equals(by) :
            order > 0 && entry.path("by").asText().equals(by) && entry.path("partOf").asLong() == 0 &&
            (entry.path("kind").asText() + " " + entry.path("state").asText() + " " + entry.path("parameters").asText())
            .matches(pattern + "\\b.*");
    }

    private Stream<JsonNode> audit()
    {
        try
        {
            return JSON.readTree(operator.run("audit --json")).path("found").valueStream();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Returns the method and the path of the last change that the admin API has received. */
    private String lastRequest() throws IOException
    {
        return Files.readString(operator.folder().resolve("logs/admin.log"))
            .replaceFirst("(?s).*\"action\":\"([^\"]+).*", "$1");
    }

    private static JsonNode contract() throws IOException
    {
        try (InputStream yaml = AdminNode.class.getResourceAsStream("openapi.yaml"))
        {
            return JSON.valueToTree(new Yaml().load(yaml));
        }
    }

    private static Stream<String> changingRoutesOf(final JsonNode paths)
    {
        return paths.propertyStream().flatMap((path) -> path.getValue().propertyStream()
            .filter((method) -> !method.getKey().equals("get") && !method.getValue().has("x-changes-nothing"))
            .map((method) -> method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey()));
    }

    private static Stream<String> leavesOf(final CommandLine command)
    {
        return command.getSubcommands().isEmpty() ?
            Stream.of(command.getCommandSpec().qualifiedName().replaceFirst("muster ", "")) :
            command.getSubcommands().values().stream().flatMap(AuditTest::leavesOf);
    }

    private <T> T resultOf(final CompletableFuture<T> call)
    {
        players.await(call::isDone);
        return call.join();
    }
}
