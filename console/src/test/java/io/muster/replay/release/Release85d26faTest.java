package io.muster.replay.release;

class Release85d26faTest extends ReleaseContract
{
    @Override
    String commit()
    {
        return "85d26fa";
    }
}
