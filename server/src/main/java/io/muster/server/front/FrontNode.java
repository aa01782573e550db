package io.muster.server.front;

import io.muster.game.host.GameNode;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.OpenFileLimit;
import io.muster.node.process.Node;
import io.muster.node.process.NodeProcess;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.thread.SharedThreads;
import io.muster.session.SessionNode;
import io.muster.session.gateway.GatewaySettings;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;

import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;

/** The process of {@code muster node front}. The settings {@code node.*} identify its session node. */
public final class FrontNode implements Node
{
    /** The session node waits a second until its players have read the reason for closing. */
    private static final int SESSION_CLOSE_S = 2;

    private final SharedThreads threads = new SharedThreads(false);
    private final Settings given;
    private final int gameId;
    private final SessionNode session;
    private final GameNode game;

    public FrontNode(final Settings given)
    {
        this.given = given;
        gameId = given.count("front.gameId", 0, 0, 1_000_000, "node.id of the game node; must be given");
        final Map<String, String> defaults = Map.of("node.threads", "compact");
        final Settings ofSession = given.part(Map.of(), defaults);
        session = new SessionNode(ofSession, threads, null);
        game = new GameNode(given.part(gameSettings(ofSession), defaults), threads);
        game.offerPlayerHost(session.gatewaySettings().address(0, 0).playerHost());
    }

    public static void main(final String[] args)
    {
        // By default Netty records a stack trace for every 128th buffer.
        System.getProperties().putIfAbsent("io.netty.leakDetection.level", "disabled");
        NodeProcess.run(args, FrontNode::new);
    }

    /** Returns the settings in which the game node differs from the session node. */
    private Map<String, String> gameSettings(final Settings ofSession)
    {
        final NodeSettings node = new NodeSettings(ofSession, "session");
        final int statusPort = given.count(
            "front.gameStatusPort", 0, 0, 65_535, "node.statusPort of the game node; 0: no page");
        final String captureDir = given.text(
            "front.gameCaptureDir", "", "capture.dir of the game node; empty: its games are not captured");
        final int eventPort = port("front.gameEventPort", "node.eventPort");
        final int playPort = port("front.gamePlayPort", "node.playPort");
        final Path sessionCapture = new CaptureSettings(ofSession).dir;
        given.require(captureDir.isEmpty() || sessionCapture == null ||
            !Path.of(captureDir).toAbsolutePath().normalize().equals(sessionCapture.toAbsolutePath().normalize()),
            "front.gameCaptureDir must differ from capture.dir");
        final GatewaySettings gateway = session.gatewaySettings();
        requireOwn("front.gameStatusPort", statusPort, node.status.port(), gateway.tcpPort, gateway.webSocketPort);
        requireOwn("front.gameEventPort", eventPort, node.eventPort, node.playPort);
        requireOwn("front.gamePlayPort", playPort, node.eventPort, node.playPort, eventPort);
        given.require(gameId != node.nodeId, "front.gameId must differ from node.id");
        return Map.of(
            "node.id", String.valueOf(Math.max(1, gameId)),
            "node.statusPort", String.valueOf(statusPort),
            "node.eventPort", String.valueOf(eventPort),
            "node.playPort", String.valueOf(playPort),
            "node.aeronDir", node.aeronDir.toString(),
            "capture.dir", captureDir);
    }

    private int port(final String name, final String ofSession)
    {
        return given.count(name, 0, 0, 65_535, ofSession + " of the game node; 0: any free one");
    }

    private void requireOwn(final String name, final int port, final int... others)
    {
        given.require(port == 0 || IntStream.of(others).noneMatch((other) -> other == port),
            name + " = " + port + " is a port that this process has for another purpose");
    }

    @Override
    public String start(final ErrorHandler onFailure)
    {
        given.require(gameId != 0, "front.gameId must be given: a permanent and unique id, beside node.id");
        return "front " + session.start(onFailure) + " " + game.start((failure) -> onFailure.onError(ofGame(failure)));
    }

    /** The id of the game node has another name here. */
    private static Throwable ofGame(final Throwable failure)
    {
        return failure instanceof CodedException coded && coded.error() == ErrorCode.NODE_ID_TAKEN ?
            coded.error().exception(coded.getMessage().replaceFirst(".*?node\\.id", "front.gameId")) : failure;
    }

    @Override
    public OpenFileLimit.SocketDemand socketDemand()
    {
        return session.socketDemand();
    }

    @Override
    public Throwable explain(final Thread thread, final Throwable failure)
    {
        return game.explain(thread, failure);
    }

    @Override
    public int closeLimitS()
    {
        return game.closeLimitS() + SESSION_CLOSE_S;
    }

    /** The game node stops first, so that its players receive the last outputs. */
    @Override
    public void close()
    {
        CloseHelper.closeAll(game, session, threads);
    }
}
