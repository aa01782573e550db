package io.muster.deploy;

import io.muster.node.BuildVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

import static io.muster.deploy.SystemdMachine.documented;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Runs the documented commands under a real systemd. */
@Tag("packages")
class SupervisedIT
{
    private static final String NAME = "muster-" + BuildVersion.NAME;
    private static final String NODES = " --config /etc/muster/node.conf";
    private static final String SERVER = " --data /var/lib/muster/server";
    private static final String BOTS = "muster bots --nodes 127.0.0.1:7000 --accounts --players 4";
    private static final String NEXT_RELEASE =
        "cp -a /opt/muster/" + NAME + " /opt/muster/next; ln -sfn next /opt/muster/current;";
    private static final String NO_LANDLOCK = "/etc/systemd/system/muster-server.service.d/90-test.conf";
    private static final String DEPLOY_ENGINE = "muster deploy /srv/probe" + SERVER;
    private static final String ENGINE = """
        umask 022; mkdir -p /srv/probe/{engine-servers,build}; cd /srv/probe
        echo '{"folder": "build", "command": ["./run"], "seats": 4, "warm": 1, "healthSeconds": 0}' \\
            > engine-servers/probe.json
        install /dev/stdin build/run <<'END'
        #!/bin/bash
        sdk() { { printf '%s HTTP/1.0\\r\\n\\r\\n' "$1" >&0; cat; } <> /dev/tcp/127.0.0.1/$AGONES_SDK_HTTP_PORT; }
        rights()
        {
            echo rights $(id -un) $(echo home > ~/note; cat ~/note) $(
                for file in /var/lib/muster/server/{conf/admin.token,conf/cluster.key,store/accounts.db} \\
                    /etc/muster/secrets/key.pem
                do head -c 1 $file &> /dev/null && basename $file; done
                sdk 'GET /gameserver' | awk 'NR == 1 { print $2 }')
        }
        [ "$1" != outside ] || { rights; exit; }
        sdk 'POST /ready' > /dev/null
        echo port $AGONES_SDK_HTTP_PORT
        until [[ $(sdk 'GET /gameserver') == *Allocated* ]]; do sleep 0.2; done
        mkdir -p ~/closed/folder; chmod 0 ~/closed
        echo home ~
        rights
        END
        """;

    @TempDir
    private Path folder;

    @Test
    void shouldInstallRestartUpgradeBackUpAndRestoreSeparateNodes() throws IOException
    {
        try (SystemdMachine machine = new SystemdMachine(folder))
        {
            machine.awaitBoot();
            machine.run(documented("packages.md", "## systemd"));
            machine.run("echo game.samples = true >> /etc/muster/game.conf; systemctl restart 'muster-game@*'");
            machine.await(BOTS + " --seconds 2");

            final String played = machine.run(BOTS + " --game lobby --seconds 30 & sleep 10;" +
                " systemctl restart muster-session@1; wait $!; journalctl -u muster-session@1 -o cat");
            assertTrue(played.contains("the last of its kind") && played.contains("Verdict: ok"), played);

            checkRepair(machine);

            machine.run(NEXT_RELEASE + documented("packages.md", "### Upgrade the units"));
            machine.await(BOTS + " --seconds 2");
            assertEquals("", machine.run("pgrep -af " + NAME.replace("-", "[-]") + " || true"));

            // The last masters would wait for a quorum until the end of their grace time.
            machine.run("sed -i s/90s/5s/ /etc/systemd/system/muster-master@.service; systemctl daemon-reload");
            checkRestore(machine, NODES, "systemctl start muster-backup", "/var/lib/muster/backups",
                documented("packages.md", "### Restore the units"));
        }
    }

    /** A unit that fails at each start must come up by itself after the repair, also after a slowed start. */
    private static void checkRepair(final SystemdMachine machine)
    {
        machine.run("chown -R root: /var/lib/muster/match-1; systemctl restart muster-match@1");
        machine.await("[ $(systemctl show -P NRestarts muster-match@1) -gt 5 ]");
        assertEquals("",
            machine.run("journalctl -u muster-match@1 -p err -o cat | grep -v ' ERROR ' | grep Z || true"));
        machine.run("journalctl -u muster-match@1 -p err | grep 'ERROR.*M0'; chown -R muster: /var/lib/muster");
        machine.await(
            "exec 3<> /dev/tcp/127.0.0.1/8083; echo -e 'GET /readyz HTTP/1.0\\r\\n\\r' >&3; grep ' 200 ' <&3");
    }

    @Test
    void shouldInstallRestartUpgradeBackUpAndRestoreAServer() throws IOException
    {
        try (SystemdMachine machine = new SystemdMachine(folder))
        {
            final String bots = "muster bots --nodes wss://localhost:443 --trust cert.pem --accounts --players 4" +
                " --seconds 2";
            machine.awaitBoot();
            machine.run(documented("packages.md", "## systemd").split("install -D")[0] + "cd;" +
                " echo MUSTER_PROJECT= > /etc/muster/server.env;" +
                " openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost" +
                " -keyout key.pem -out cert.pem; sed -i s/play.example.com/localhost/ /opt/muster/*T/conf/server.conf");
            machine.run("echo game.samples = true >> /opt/muster/current/conf/server.conf");
            machine.run("echo game.enginePorts = 27000-27003 >> /opt/muster/current/conf/server.conf;" + ENGINE);
            final String[] installation = documented("server.md", "## systemd").split("(?=sudo)");
            machine.run(installation[0]);
            machine.await("cd /opt/muster/current; " + installation[1]);
            machine.await(bots);

            machine.run("printf '[Service]\\nSystemCallFilter=~landlock_create_ruleset' > " + NO_LANDLOCK +
                "; systemctl daemon-reload; systemctl kill -s KILL muster-server");
            machine.await(bots);
            machine.attempt(DEPLOY_ENGINE).requireFailure(4, "this machine cannot isolate");
            machine.run("rm " + NO_LANDLOCK + "; systemctl daemon-reload");

            machine.run(NEXT_RELEASE + "systemctl restart muster-server");
            machine.await(bots);

            checkRestore(machine, SERVER, "sudo -u muster /opt/muster/current/muster backup run" + SERVER +
                " --to /var/lib/muster/by-hand", "/var/lib/muster/by-hand", documented("server.md", "This restores"));

            checkEngineServer(machine, bots);
        }
    }

    /** The same script tries its rights outside the isolation, and then as the engine server of an instance. */
    private static void checkEngineServer(final SystemdMachine machine, final String bots)
    {
        machine.await(bots);
        machine.run(DEPLOY_ENGINE);
        machine.await(printed("port"));
        assertEquals("rights muster home admin.token cluster.key accounts.db key.pem 403",
            machine.run("sudo -u muster HOME=/tmp AGONES_SDK_HTTP_PORT=$(" + printed("port") + " | tail -1)" +
            " /srv/probe/build/run outside"));

        // The bots get no replies from this game, which fails their verdict.
        machine.await(bots + " --game probe || true; " + printed("rights"));
        assertEquals("muster home 200", machine.run(printed("rights") + " | sort -u"));

        machine.await("[ ! -e $(" + printed("home") + " | head -1) ]");
        // The game nodes of other units must see which ports are taken.
        machine.run("ls /dev/shm/muster-engine-ports-muster.lock");
    }

    /** Returns a command that prints the rest of each line that an engine server has begun with a word. */
    private static String printed(final String word)
    {
        return "journalctl -u muster-server -o cat | grep -Po '^\\[probe-\\S+ " + word + " \\K.*'";
    }

    /** A change before the backup must stay, and a change after it must be gone. */
    private static void checkRestore(
        final SystemdMachine machine, final String cluster, final String backUp, final String to, final String restore)
    {
        machine.await("muster asset put before --tradable" + cluster);
        machine.run("cd /; " + backUp + "; muster asset put after --tradable" + cluster);

        machine.run("BACKUP=$(ls -d " + to + "/2* | tail -1)\n" + restore);

        machine.await("muster asset list" + cluster);
        final String assets = machine.run("muster asset list" + cluster);
        assertTrue(assets.contains("before") && !assets.contains("after"), assets);
    }
}
