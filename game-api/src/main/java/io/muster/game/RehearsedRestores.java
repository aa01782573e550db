package io.muster.game;

import io.muster.game.runner.RestoreCheck;

/** Lets a rehearsal restore a new copy before each step, and fail at the first difference. */
final class RehearsedRestores implements RestoreCheck.Host
{
    /** True from skipped ticks to the end of the next tick. A game node takes no snapshot in between. */
    boolean isSkipping;
    private String finding;

    @Override
    public int ticksPerCopy()
    {
        return 0;
    }

    @Override
    public boolean isDue()
    {
        return !isSkipping;
    }

    @Override
    public void onFinding(final String text)
    {
        finding = text;
    }

    /** To be called after a step, which a finding has not interrupted. */
    void throwFinding()
    {
        if (finding != null)
        {
            throw new AssertionError(finding);
        }
    }
}
