package io.muster.benchmarks.play;

/**
 * The load and the conditions of {@code bench play}.
 *
 * @param isUntilCompiled true if the warm-up goes on while the optimizing compiler of a server is busy.
 * @param hasStandbys     true if each instance on front nodes has a standby.
 * @param hasTls          true if front nodes and {@code serve} encrypt.
 * @param hasDatagrams    true if the players of Muster play over UDP.
 * @param baselineOrNull  another build, which runs beside this one.
 */
record PlayOptions(
    int warmUpSeconds,
    boolean isUntilCompiled,
    int seconds,
    boolean hasStandbys,
    boolean hasTls,
    boolean hasDatagrams,
    MusterBuild baselineOrNull)
{
    boolean hasStandbys(final PlayServer server)
    {
        return server == PlayServer.STANDBY || server == PlayServer.FRONT && hasStandbys;
    }

    boolean hasTls(final PlayServer server)
    {
        return switch (server.base())
        {
            case FRONT, SERVE, ENDLESS -> hasTls;
            default -> server.isVariant(PlayServer.TLS) || server.playsMeadow();
        };
    }
}
