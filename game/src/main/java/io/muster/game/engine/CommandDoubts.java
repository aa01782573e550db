package io.muster.game.engine;

import io.muster.game.json.JsonText;
import io.muster.node.error.ErrorCode;

import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds the words of a command that reach the server otherwise than they look. Only a build applies these rules, since
 * a stored version must still load.
 */
public final class CommandDoubts
{
    private static final Pattern SHELL =
        Pattern.compile("(?i)(.*[/\\\\])?((a|ba|da|k|z|fi)?sh|cmd|powershell|pwsh)(\\.exe)?");
    /** The variables of shells, of Kubernetes and of Windows. A dollar sign within a word may name a nested class. */
    private static final Pattern VARIABLE =
        Pattern.compile("\\$[{(]\\w+[^\\s})]*[})]|(?<!\\w)\\$(env:)?[A-Za-z_]\\w*|%[A-Za-z_]\\w{2,}%");
    private static final Pattern PORT = Pattern.compile("(?i)(?<![a-z])(sdk)?port\\d?(?![a-z])");
    private static final Pattern OTHER_PLACEHOLDER =
        Pattern.compile("(?i)(\\{\\{ *|\\{ +|<)(sdk)?port\\d? *(}+|>)|\\{(sdk)?port\\d? +}");
    private static final Pattern OF_A_SHELL = Pattern.compile("\\d?>>?(&\\d)?|\\|\\|?|&&?|(.*=)?~/.*");
    private static final Pattern TWO_WORDS = Pattern.compile("[-+][\\w-]+ +\\{\\w+}");
    private static final String PLACEHOLDERS = "; write {port}, {port2} to {port4}, or {sdkPort}";

    private final EngineFile file;
    private final Consumer<String> warnings;
    private final boolean hasShell;

    private CommandDoubts(final EngineFile file, final Consumer<String> warnings)
    {
        this.file = file;
        this.warnings = warnings;
        hasShell = file.command().stream().anyMatch(SHELL.asMatchPredicate());
    }

    /**
     * @param warnings receives a code and a sentence for each word that may be meant as it is.
     * @throws io.muster.node.error.CodedException VERSION_INVALID if the server would not get its port or a path.
     */
    public static void check(final EngineFile file, final Consumer<String> warnings)
    {
        file.command().forEach(new CommandDoubts(file, warnings)::check);
    }

    private void check(final String word)
    {
        OTHER_PLACEHOLDER.matcher(word).results()
            .forEach((it) -> refuse(it.group(), "is no placeholder" + PLACEHOLDERS));
        final List<String> variables = VARIABLE.matcher(word).results().map(MatchResult::group).toList();
        if (hasShell)
        {
            variables.forEach(this::checkInShell);
            return;
        }
        if (word.chars().anyMatch((c) -> c < ' '))
        {
            refuse(word.replaceAll("\\p{Cntrl}", "?"), EngineFile.BACKSLASH);
        }
        variables.stream().filter(PORT.asPredicate())
            .forEach((it) -> refuse(it, "is not replaced, since no shell reads the command" + PLACEHOLDERS));
        if (!variables.isEmpty() || OF_A_SHELL.matcher(word).matches())
        {
            warn(word, "reaches the server as it is, since no shell reads the command");
        }
        if (TWO_WORDS.matcher(word).matches())
        {
            warn(word, "reaches the server as one argument; give each argument quotes of its own");
        }
    }

    /** The shell has only the variables of the node's list, and those that the script sets. */
    private void checkInShell(final String variable)
    {
        final String name = variable.replaceFirst("^(\\$env:|\\W+)(\\w+).*", "$2");
        if (name.toLowerCase(Locale.ROOT).matches("(sdk)?port\\d?") && !variable.startsWith("$(") &&
            file.command().stream().noneMatch((word) -> word.contains(name + "=")))
        {
            warn(variable, "is a variable that Muster does not set" + PLACEHOLDERS);
        }
    }

    private void refuse(final String part, final String cause)
    {
        throw ErrorCode.VERSION_INVALID.exception(sentence(part, cause));
    }

    private void warn(final String part, final String cause)
    {
        warnings.accept(ErrorCode.VALUE_DOUBTFUL.code() + " " + sentence(part, cause));
    }

    private String sentence(final String part, final String cause)
    {
        return EngineFile.FOLDER + "/" + file.name() + ".json: command: " + JsonText.shortened(part) + " " + cause;
    }
}
