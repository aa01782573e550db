package io.muster.console.world;

import io.muster.console.command.MusterCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The commands that find, show and change accounts. */
@Command(
    name = "account",
    header = "Find accounts, see what they own, grant, ban, mute, rename, export and delete.",
    description = {
        "ACCOUNT is an id, a name, an e-mail address, or the subject of an issuer or of Steam. Each change and each" +
            " export is recorded; ./muster audit lists them. See docs/operating/players.md."
    },
    subcommands = {
        FindAccountCommand.class, ShowAccountCommand.class, DocumentsCommand.class, FriendsCommand.class,
        LedgerCommand.class, RenameAccountCommand.class, UnlinkCommand.class, RemoveDocumentCommand.class,
        GrantCommand.class, BanCommand.class, UnbanCommand.class, LogOutCommand.class, ResetPasswordCommand.class,
        ExportAccountCommand.class, DeleteAccountCommand.class, MuteCommand.class, UnmuteCommand.class,
        SetFieldCommand.class, ListAccountsCommand.class
    },
    exitCodeList = {
        "0:done",
        "2:there is no such account, or no terminal to ask for a confirmation",
        "4:refused, nothing was changed",
        "5:no world node or database replies, so the result is not known"
    },
    footer = {
        "  ./muster account show ada",
        "  ./muster account grant ada coins=500 sword=1 --key order-4711 --reason \"order 4711\"",
        "  ./muster account ban ada --for 7d --reason cheating",
        "  ./muster account export ada > ada.json"
    })
public final class AccountCommand implements MusterCommand
{
    @Spec
    private CommandSpec spec;

    @Override
    public Integer call()
    {
        spec.commandLine().usage(spec.commandLine().getErr());
        return CommandLine.ExitCode.USAGE;
    }
}
