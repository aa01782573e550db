package io.muster.game.bot;

/** The refusal of something that a bot has asked for. A script catches the refusals that it expects. */
public final class BotRefusal extends RuntimeException
{
    private static final long serialVersionUID = 1;

    private final String code;
    private final String detail;

    public BotRefusal(final String action, final String code, final String detail)
    {
        super(action + " was refused with " + code + (detail.isEmpty() ? "" : ": " + detail));
        this.code = code;
        this.detail = detail;
    }

    /** Returns the name of a refusal code of the protocol, such as {@code BALANCE_TOO_LOW}. */
    public String code()
    {
        return code;
    }

    /** Returns the author's code for {@code CALL_DECLINED}; otherwise a sentence, or an empty text. */
    public String detail()
    {
        return detail;
    }
}
