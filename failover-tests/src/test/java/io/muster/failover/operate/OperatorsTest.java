package io.muster.failover.operate;

import io.muster.console.local.PortBlock;
import io.muster.failover.upgrade.NextRelease;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;

/** The commands of operators, one after another on one cluster. It ends with an upgrade, which cannot be undone. */
@Tag("alone")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OperatorsTest
{
    private static PortBlock ports;
    private static Operator operator;

    private final NodeOperationsCheck nodes = new NodeOperationsCheck(operator);

    @BeforeAll
    static void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) final Path folder) throws IOException
    {
        ports = PortBlock.claim();
        operator = new Operator(folder);
        NextRelease.install(operator.data().resolve("builds/next"));
        operator.run("up --first-port " + ports.port(0));
    }

    @AfterAll
    static void stop()
    {
        operator.run("down");
        ports.close();
    }

    @Test
    @Order(1)
    void shouldOperateThroughTheAdminApi() throws Exception
    {
        final AdminApiCheck admin = new AdminApiCheck(operator);
        admin.shouldReadAndOperateWhilePlayersPlay();
        admin.shouldChangeSettingsAndTakeASnapshot();
        admin.shouldContinueAnEventStream();
        admin.shouldServeTheCommandLine();
        admin.shouldControlProcessesAndRunADrill();
        admin.shouldRefuseATokenThatTheCommandLineRevoked();
        admin.shouldRestartItsProcess();
    }

    @Test
    @Order(2)
    void shouldStopStartAndReplaceNodes() throws IOException
    {
        nodes.shouldStopAndReplaceAMasterButKeepTheQuorum();
        nodes.shouldPrepareTheStopOfANode();
    }

    @Test
    @Order(3)
    void shouldOperateMatchmaking() throws IOException
    {
        final MatchCommandsCheck matches = new MatchCommandsCheck(operator);
        matches.shouldChangeQueues();
        matches.shouldMoveRangesUnderLoadAndExplainAMatch();
    }

    @Test
    @Order(4)
    void shouldStopARollAtABuildThatDoesNotStart() throws IOException
    {
        nodes.shouldStopARollAtABuildThatDoesNotStart();
    }

    @Test
    @Order(5)
    void shouldContinueARollUnderLoadAfterTheConsoleWasKilled()
    {
        operator.whilePlayersPlay(nodes::shouldContinueARollAfterTheConsoleWasKilled);
    }

    @Test
    @Order(6)
    void shouldRunMixedBuildsUnderLoadUntilTheUpgradeIsFinal()
    {
        operator.whilePlayersPlay(nodes::shouldGoBackAndFinalizeAnUpgrade);
    }
}
