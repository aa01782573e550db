package io.muster.world.account;

import io.muster.codecs.CredentialKind;
import io.muster.world.stream.EventType;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** An account and its former addresses, before and after a transaction. */
record AccountDifference(
    AccountRow rowBefore,
    Account before,
    AccountRow rowAfter,
    Account after,
    List<AccountRows.FormerRow> formersBefore,
    List<AccountRows.FormerRow> formersAfter)
{
    /** @param values of the fields of the type. */
    record Event(EventType type, List<Object> values)
    {
        static Event of(final EventType type, final Object... values)
        {
            return new Event(type, Arrays.asList(values));
        }
    }

    static String wordOf(final CredentialKind kind)
    {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    boolean isDeletion()
    {
        return rowAfter.isDeleted() && !rowBefore.isDeleted();
    }

    /** True for a deletion that can still be undone. */
    boolean isClosing()
    {
        return after.state() == AccountState.DELETING && !rowAfter.isDeleted() && !before.credentials().isEmpty();
    }

    boolean hasNewFormerAddress()
    {
        return !formersBefore.containsAll(formersAfter);
    }

    /** Returns the former addresses that can no longer reset the password. */
    Stream<AccountRows.FormerRow> endedFormers()
    {
        return formersBefore.stream().filter((former) -> !formersAfter.contains(former) && after.credentials().stream()
            .noneMatch((it) -> former.isOf(new CredentialKey(it.kind(), it.issuer(), it.subject()))));
    }

    boolean isRenamed()
    {
        return !rowAfter.isDeleted() && !after.name().equals(before.name());
    }

    boolean hasNewPassword()
    {
        return rowAfter.hasPassword() && !rowAfter.password().equals(rowBefore.password());
    }

    Stream<Credential> unlinked()
    {
        return before.credentials().stream().filter((it) -> !after.credentials().contains(it));
    }

    Stream<Credential> linked()
    {
        return after.credentials().stream().filter((it) -> !before.credentials().contains(it));
    }

    /** Returns an event for each difference. That of a deletion follows the erasure in the store. */
    List<Event> events(final String by)
    {
        final long id = after.id();
        final List<Event> events = new ArrayList<>();
        if (rowAfter.isDeleted())
        {
            return events;
        }

        if (isRenamed())
        {
            events.add(Event.of(EventType.ACCOUNT_RENAMED, id, by));
        }
        unlinked().forEach((it) ->
            events.add(Event.of(EventType.CREDENTIAL_UNLINKED, id, it.id(), wordOf(it.kind()), by)));
        linked().forEach((it) -> events.add(Event.of(EventType.CREDENTIAL_LINKED, id, it.id(), wordOf(it.kind()), by)));
        if (after.isEmailVerified() && !before.isEmailVerified())
        {
            events.add(Event.of(EventType.EMAIL_VERIFIED, id));
        }
        if (hasNewPassword())
        {
            events.add(Event.of(EventType.PASSWORD_CHANGED, id, by));
        }
        if (rowAfter.keyEpoch() != rowBefore.keyEpoch())
        {
            events.add(revocation(by));
        }
        return events;
    }

    private Event revocation(final String by)
    {
        final long id = after.id();
        if (rowAfter.banUntilMs() == rowBefore.banUntilMs() && rowAfter.banReason().equals(rowBefore.banReason()))
        {
            return Event.of(EventType.ACCOUNT_LOGGED_OUT, id, by);
        }

        return after.state() != AccountState.BANNED ? Event.of(EventType.ACCOUNT_UNBANNED, id) :
            Event.of(EventType.ACCOUNT_BANNED, id, after.banReason(), EventType.unlessZero(after.banUntilMs()));
    }
}
