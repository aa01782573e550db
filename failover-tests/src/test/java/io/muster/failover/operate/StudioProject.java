package io.muster.failover.operate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A project of one typed game, in the folder of an operator. It is quicker to make than that of {@code muster new}. */
public record StudioProject(Path root)
{
    public static final String GAME = "counter";

    private static final String SOURCE = """
        package games;

        import io.muster.game.Config;
        import io.muster.game.typed.*;

        @Rules(name = "counter", seatsMax = 4)
        public final class Counter extends TypedGame<Counter.Board>
        {
            @Config
            record Steps(@Config.Public int size) { }

            static final class Board { int sum; }

            @Override
            protected void update(final long tick) { state.sum += stage.config(Steps.class).size(); }
        }
        """;

    /** Creates the project {@code counter}, with balance data, an area and a page. */
    public static StudioProject in(final Path folder) throws IOException
    {
        return new StudioProject(folder.resolve(GAME)).write("pom.xml", "<project/>").withSource("", "")
            .write("config/steps.json", "{\"size\": 1}").write("web/public/index.html", "first page")
            .write("areas/yard.json", "{\"game\": \"counter\", \"capacity\": 4}");
    }

    /** Writes the source with one change. */
    public StudioProject withSource(final String text, final String replacement) throws IOException
    {
        return write("src/main/java/games/Counter.java", text.isEmpty() ? SOURCE : SOURCE.replace(text, replacement));
    }

    public StudioProject write(final String file, final String text) throws IOException
    {
        Files.createDirectories(root.resolve(file).getParent());
        Files.writeString(root.resolve(file), text);
        return this;
    }

    /** Returns the version that the output of a deployment or a rollback names first. */
    public static String versionIn(final String output)
    {
        return output.replaceFirst("(?s).*?Version (\\w{12}) .*", "$1");
    }
}
