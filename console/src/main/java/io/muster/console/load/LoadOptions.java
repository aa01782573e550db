package io.muster.console.load;

import io.muster.bots.PlayerSimulation;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.bots.load.LoadProfile;
import io.muster.console.command.OptionRange;
import io.muster.match.expression.Values;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** The options of {@code bots} that shape the load over time. */
public final class LoadOptions
{
    private static final int USUAL_S = 20;
    private static final int CHANNEL_RATE = 20;
    private static final int SOAK_S = 3_600;
    private static final int SECONDS_MAX = 86_400;
    private static final List<String> DECIDED_BY_CAPTURE =
        List.of("--players", "--game", "--input", "--match", "--rate", "--profile");
    private static final List<String> DECIDED_BY_SCRIPT =
        List.of("--game", "--games", "--input", "--match", "--rate", "--from-capture");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(names = "--seconds", paramLabel = "S",
        description = "time during which they start new games; default: 20, 3600 for soak, all of a capture")
    @OptionRange(min = 1, max = SECONDS_MAX, unit = "s")
    private Integer seconds;

    @Option(names = "--profile", paramLabel = "NAME",
        description = "steady (default), ramp, spike, soak, reconnect-storm or social")
    private LoadProfile profile = LoadProfile.STEADY;

    @Option(names = "--rate", paramLabel = "N",
        description = "inputs a second of a seated player, in an open loop")
    @OptionRange(min = 0.1, max = 100)
    private Double rate;

    @Option(names = "--readers", paramLabel = "N", defaultValue = "1000",
        description = "more readers of chat, with the profile social")
    @OptionRange(min = 0, max = PlayerSimulation.PLAYERS_MAX)
    private int readers;

    @Option(names = "--from-capture", paramLabel = "DIR", split = ",",
        description = "repeat the actions of the players in captures of session nodes")
    private List<Path> captures = List.of();

    @Option(names = "--speed", paramLabel = "K", defaultValue = "1", description = "speed of --from-capture")
    @OptionRange(min = 0.1, max = 100)
    private double speed;

    /** Applies the options. A capture also sets the players and the games. */
    public void applyTo(final PlayerSimulationSettings settings)
    {
        settings.isSocial = profile == LoadProfile.SOCIAL;
        if (settings.isSocial)
        {
            settings.channelRate = CHANNEL_RATE;
            settings.channelReaders = readers;
        }
        else
        {
            reject("--readers", "needs --profile social");
        }

        if (captures.isEmpty())
        {
            reject("--speed", "needs --from-capture");
            settings.profile = profile;
            settings.inputsPerSecond = rate == null ? 0 : rate;
            settings.durationNs = durationNs(profile == LoadProfile.SOAK ? SOAK_S : USUAL_S);
            if (profile == LoadProfile.RAMP || profile == LoadProfile.SPIKE)
            {
                settings.loginsPerSecond = Integer.MAX_VALUE; // The profile alone decides when a player logs in.
            }
            if (settings.games.equals(List.of("connect-four")))
            {
                reject("--rate", "does not apply to connect-four, whose players take turns");
            }
            return;
        }
        DECIDED_BY_CAPTURE.forEach((option) -> reject(option, "cannot be combined with --from-capture"));
        final CaptureScripts scripts = new CaptureScripts(speed, durationNs(SECONDS_MAX));
        new CapturedPlayers().read(captures, scripts);
        scripts.applyTo(settings);
    }

    /** Refuses the options that a script decides by itself. */
    void rejectBesideScript()
    {
        DECIDED_BY_SCRIPT.forEach((option) -> reject(option, "cannot be combined with --script"));
        if (profile == LoadProfile.SOCIAL)
        {
            reject("--profile", "social cannot be combined with --script");
        }
    }

    /** Returns sentences about the load, for a report. */
    public String describe(final PlayerSimulationSettings settings)
    {
        final String games = String.join(", ", settings.games);
        if (settings.bots != null)
        {
            return "Profile " + profile + " with the script " + settings.bots.name() + ".";
        }
        if (!captures.isEmpty())
        {
            return "A capture of " + games + " at " + Values.format(speed) + " times its speed.";
        }
        final String channel = !settings.isSocial ? "" :
            String.format(Locale.ROOT, "%,d more players read the common channel. ", readers);
        return "Profile " + profile + " with " + games + ". " + channel + (rate == null ?
            "Inputs follow random pauses." :
            "Open loop: " + Values.format(rate) + " inputs a second for each seat, timed from when they were due" +
            (settings.games.contains("connect-four") ? ", except in connect-four." : "."));
    }

    private long durationNs(final int defaultS)
    {
        return TimeUnit.SECONDS.toNanos(seconds == null ? defaultS : seconds);
    }

    private void reject(final String option, final String reason)
    {
        if (spec.commandLine().getParseResult().hasMatchedOption(option))
        {
            throw new ParameterException(spec.commandLine(), option + " " + reason);
        }
    }
}
