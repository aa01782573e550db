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

    @TempDir
    private Path folder;

    @Test
    void shouldInstallRestartUpgradeBackUpAndRestoreSeparateNodes() throws IOException
    {
        try (SystemdMachine machine = new SystemdMachine(folder))
        {
            machine.awaitBoot();
            machine.run(documented("packages.md", "## systemd"));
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
            final String[] installation = documented("server.md", "## systemd").split("(?=sudo)");
            machine.run(installation[0]);
            machine.await("cd /opt/muster/current; " + installation[1]);
            machine.await(bots);

            machine.run("systemctl kill -s KILL muster-server");
            machine.await(bots);
            machine.run(NEXT_RELEASE + "systemctl restart muster-server");
            machine.await(bots);

            checkRestore(machine, SERVER, "sudo -u muster /opt/muster/current/muster backup run" + SERVER +
                " --to /var/lib/muster/by-hand", "/var/lib/muster/by-hand", documented("server.md", "This restores"));
        }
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
