package io.muster.console.backup;

import io.muster.console.command.DataFolderOption;
import io.muster.console.command.MusterCommand;
import io.muster.node.error.ErrorCode;
import io.muster.operations.progress.ProgressLine;
import io.muster.replay.backup.StoreFiles;
import io.muster.world.account.Accounts;
import io.muster.world.sql.CopySource;
import io.muster.world.sql.DatabaseCopy;
import io.muster.world.sql.DatabasePassword;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.store.LedgerAudit;
import io.muster.world.store.StoreCopy;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Copies the store and the accounts. It starts no other JVM, whose command line could show a password in a URL. */
@Command(
    name = "copy",
    header = "Copy the store and the accounts from SQLite to PostgreSQL.",
    description = {
        "Stop the server or all world nodes first. The copy keeps the identity of the databases, so masters and" +
            " spools accept it. It is compared with the source, and its ledger is audited. The same command" +
            " continues a copy that has stopped. See docs/operating/databases.md#from-sqlite-to-postgresql."
    },
    exitCodeList = {
        "0:the copy is complete",
        "1:the copy is complete, but balances differ from the ledger on both sides",
        "2:an option is invalid",
        "4:refused: the source is in use or unusable, or the target is unusable or has other data",
        "6:the copy has stopped; repeat the command"
    },
    footer = {
        "  ./muster store copy --data data --password-file db.password \\",
        "      --to 'postgresql://db:5432/muster?user=muster'"
    })
public final class StoreCopyCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Mixin
    private DataFolderOption folder;

    @Option(names = "--to", paramLabel = "URL", required = true,
        description = "the new store.url; repeat it for each further shard")
    private List<String> to;

    @Option(names = "--password-file", paramLabel = "FILE", description = "the new store.passwordFile")
    private String passwordFile = "";

    @Option(names = "--accounts-to", paramLabel = "URL", description = "the new accounts.url (default: the first --to)")
    private String accountsTo;

    @Option(names = "--accounts-password-file", paramLabel = "FILE",
        description = "the new accounts.passwordFile (default: --password-file)")
    private String accountsPasswordFile;

    @Option(names = "--from", paramLabel = "URL", description = "the present store.url, in place of --data")
    private String from;

    @Option(names = "--accounts-from", paramLabel = "URL",
        description = "the present accounts.url, in place of --data; with only one source, only that one is copied")
    private String accountsFrom;

    private ProgressLine progress;

    @Override
    public Integer call()
    {
        final List<DatabaseUrl> targets = to.stream().map((url) -> targetOf("--to", url)).toList();
        final DatabaseUrl accountsTarget = accountsTo == null ? targets.get(0) : targetOf("--accounts-to", accountsTo);
        final DatabaseUrl storeUrl = sourceOf("--from", from, "store.db");
        final DatabaseUrl accountsUrl = sourceOf("--accounts-from", accountsFrom, "accounts.db");
        final String password = DatabasePassword.read("--password-file", passwordFile);
        final String accountsPassword = accountsPasswordFile == null ? password :
            DatabasePassword.read("--accounts-password-file", accountsPasswordFile);
        final PrintWriter out = spec.commandLine().getOut();
        progress = new ProgressLine(out);

        try (StoreCopy store = storeUrl == null ? null : new StoreCopy(storeUrl, targets, password, this::show);
            CopySource source = accountsUrl == null ? null : new CopySource(accountsUrl, Accounts.SCHEMA);
            DatabaseCopy accounts = source == null ? null :
                new DatabaseCopy(source, accountsTarget, accountsPassword, (table, values) -> {}, this::show))
        {
            final LedgerAudit audit = run(store, accounts, out);
            out.println("Next: give all world nodes these settings, and move the SQLite files away.");
            if (store != null)
            {
                printSettings(out, "store", targets.get(0), passwordFile);
            }
            if (accounts != null)
            {
                printSettings(
                    out, "accounts", accountsTarget, Objects.requireNonNullElse(accountsPasswordFile, passwordFile));
            }
            if (audit != null && !audit.isSound())
            {
                throw ErrorCode.COPY_LEDGER_UNSOUND.exception("the audit has " + audit.mismatches() + " findings: " +
                    String.join("; ", audit.examples()));
            }
            return 0;
        }
        finally
        {
            progress.clear();
        }
    }

    private static DatabaseUrl targetOf(final String option, final String text)
    {
        return urlOf(option, text, DatabaseUrl.Product.POSTGRESQL, "postgresql://HOST:PORT/DATABASE?user=USER");
    }

    /** Returns null for a database that is not to be copied. */
    private DatabaseUrl sourceOf(final String option, final String text, final String fileName)
    {
        if (from == null && accountsFrom == null)
        {
            return DatabaseUrl.ofFile(StoreFiles.in(folder.data).dir().resolve(fileName));
        }
        if (spec.commandLine().getParseResult().hasMatchedOption("--data"))
        {
            throw ErrorCode.OPTION_INVALID.exception("--data cannot be combined with --from or --accounts-from");
        }
        return text == null ? null : urlOf(option, text, DatabaseUrl.Product.SQLITE, "sqlite:PATH");
    }

    private static DatabaseUrl urlOf(
        final String option, final String text, final DatabaseUrl.Product product, final String form)
    {
        final DatabaseUrl url = DatabaseUrl.parse(option, text);
        if (url.product() != product)
        {
            throw ErrorCode.DATABASE_URL_INVALID.exception(option + " must have the form " + form);
        }
        return url;
    }

    private void show(final String step, final long rows, final long totalRows)
    {
        if (totalRows == 0)
        {
            progress.update(() -> String.format(Locale.ROOT, "%s, %,d", step, rows));
        }
        else
        {
            progress.update(step, rows, totalRows);
        }
    }

    /** Each step ends for all databases before the next begins. @return null without a store. */
    private LedgerAudit run(final StoreCopy store, final DatabaseCopy accounts, final PrintWriter out)
    {
        final List<DatabaseCopy> copies = new ArrayList<>(store == null ? List.of() : store.shards());
        if (accounts != null)
        {
            copies.add(accounts);
        }
        copies.forEach(DatabaseCopy::check);
        final long copiedRows = copies.stream().mapToLong(DatabaseCopy::copy).sum();
        final long rows = copies.stream().mapToLong(DatabaseCopy::compare).sum();
        progress.begin("auditing the ledger");
        final LedgerAudit audit = store == null ? null : store.audit();
        // The first shard is last, since no world node starts without it.
        for (int i = copies.size() - 1; i >= 0; i--)
        {
            copies.get(i).finish();
        }
        progress.clear();
        out.printf(Locale.ROOT, "Copied    %,d rows; an earlier run had copied %,d%n", copiedRows, rows - copiedRows);
        out.printf(Locale.ROOT, "Compared  %,d rows: both sides are equal%n", rows);
        if (audit != null)
        {
            out.printf(Locale.ROOT, "Audited   %,d entries of %,d owners: %s%n", audit.entries(), audit.owners(),
                audit.isSound() ? "the ledger explains every balance" : "balances differ from the ledger");
        }
        return audit;
    }

    private static void printSettings(
        final PrintWriter out, final String prefix, final DatabaseUrl url, final String file)
    {
        out.println("  " + prefix + ".url = \"" + url + "\"");
        if (!file.isEmpty())
        {
            out.println("  " + prefix + ".passwordFile = \"" + Path.of(file).toAbsolutePath() + "\"");
        }
    }
}
