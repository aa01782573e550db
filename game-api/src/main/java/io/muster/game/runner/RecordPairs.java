package io.muster.game.runner;

import io.muster.game.old.OldJarRule;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds for each record of a saved value the stored record that it continues, whose unknown fields it then keeps.
 * <p>
 * Records are immutable, so a changed item and a new item are both new objects. A record continues the record from
 * which it was loaded, or else an equal record, or else the only record with its {@link RecordForm#key key}. The search
 * looks in the same field first, and then in the whole document. If these rules leave a doubt, the value is refused.
 */
final class RecordPairs
{
    /** Values that two unrelated records are likely to share. */
    private static final Pattern COMMON = Pattern.compile("0|1|false|true|null|\"\"|\\[]|\\{}");

    /** In both directions. */
    private final Map<RecordNode, RecordNode> partners = new HashMap<>();

    /** The members of each stored record as the author has seen them. */
    private final Map<RecordNode, Map<String, Object>> seen = new HashMap<>();

    /** The stored records that have something unknown, at any depth. */
    private final Set<RecordNode> carriers = new HashSet<>();
    private final Map<Object, Map<?, ?>> origins;
    private final List<RecordNode> stored;
    private final List<RecordNode> fresh;
    private final boolean refusesDoubt;

    /** The types of the elements of lists. Such a record is an item, also in a field of its own. */
    private final List<Type> listed;

    /**
     * @param origins by the members of a new record, the tree from which it was loaded.
     * @throws IllegalArgumentException in doubt.
     */
    RecordPairs(final List<RecordNode> stored, final List<RecordNode> fresh, final Map<Object, Map<?, ?>> origins)
    {
        this.stored = stored;
        this.fresh = fresh;
        this.origins = origins;
        refusesDoubt = !OldJarRule.GUESSED_ITEMS.holdsFor(fresh.get(0).type);
        listed = stored.stream().map((it) -> it.form).distinct().flatMap((it) -> it.types.values().stream())
            .filter((it) -> ConfigTypes.rawOf(it) == List.class).map(ConfigTypes::elementOf).toList();
        stored.stream().skip(1).filter(RecordNode::hasUnknown)
            .forEach((it) -> Stream.iterate(it, Objects::nonNull, (node) -> node.parent).forEach(carriers::add));
        link(stored.get(0), fresh.get(0));
        if (!carriers.isEmpty())
        {
            pairAll();
        }
    }

    /** Returns the stored members that a new record continues, or null. */
    Map<?, ?> sourceOf(final RecordNode node)
    {
        return origins.getOrDefault(node.members, partners.containsKey(node) ? partners.get(node).members : null);
    }

    /** Returns the new records that continue no record of this document. */
    List<RecordNode> added()
    {
        return withoutPartner(fresh);
    }

    /** Returns the stored records that no new record continues. */
    List<RecordNode> removed()
    {
        return withoutPartner(stored);
    }

    private List<RecordNode> withoutPartner(final List<RecordNode> nodes)
    {
        if (seen.isEmpty() && stored.size() > 1)
        {
            pairAll();
        }
        return nodes.stream().filter((it) -> !partners.containsKey(it)).toList();
    }

    private void pairAll()
    {
        stored.forEach((it) -> seen.put(it, JsonValues.seenOf(it.members, it.type)));
        pair((it) -> seen.containsKey(it) ? it.members : origins.get(it.members));
        boolean hasPaired = true;
        while (hasPaired)
        {
            // Each new pair opens the fields of its records, so the surer rules come first again.
            hasPaired = pair((it) -> inField(it, viewOf(it))) ||
                pair((it) -> it.index < 0 && it.form.key.isEmpty() ? inField(it, "") : null) ||
                pair((it) -> isOpen(it) ? viewOf(it) : null) ||
                !refusesDoubt && pair((it) -> inField(it, List.of(keyOf(it), it.index))) ||
                pair((it) -> it.form.key.isEmpty() ? null : inField(it, keyOf(it))) ||
                pair((it) -> it.form.key.isEmpty() || !isOpen(it) ? null : keyOf(it)) ||
                !refusesDoubt && guess();
        }
        if (refusesDoubt)
        {
            checkRanks();
            final List<RecordNode> added = fresh.stream().filter(this::isUnpaired).toList();
            stored.stream().filter((it) -> isUnpaired(it) && carriers.contains(it)).forEach((old) -> requireSure(
                added.stream().noneMatch((it) -> it.type == old.type && (mayBeChanged(old, it) || isRenamed(old, it))),
                old));
        }
    }

    /** Pairs the free records that have the same sign, in their order. True if there is a new pair. */
    private boolean pair(final Function<RecordNode, Object> sign)
    {
        final int before = partners.size();
        final Function<RecordNode, Object> ifFree = (it) -> partners.containsKey(it) ? null : sign.apply(it);
        final Map<Object, List<RecordNode>> successors = groupsOf(fresh, ifFree);
        groupsOf(stored, ifFree).forEach((same, olds) ->
        {
            final List<RecordNode> news = successors.getOrDefault(same, List.of());
            final boolean isAlike = olds.stream().map((it) -> it.members).distinct().count() == 1;
            final boolean isUntouched =
                Stream.concat(olds.stream(), news.stream()).map(this::viewOf).distinct().count() == 1;
            requireSure(news.isEmpty() || olds.stream().noneMatch(carriers::contains) ||
                isAlike && news.size() <= olds.size() || isUntouched && news.size() >= olds.size(), olds.get(0));
            IntStream.range(0, Math.min(olds.size(), news.size())).forEach((i) -> link(olds.get(i), news.get(i)));
        });
        return partners.size() > before;
    }

    /** Pairs the records that may have been changed at their places. */
    private boolean guess()
    {
        final int before = partners.size();
        final Function<RecordNode, Object> place = (it) -> isUnpaired(it) ? inField(it, it.index) : null;
        final Map<Object, List<RecordNode>> successors = groupsOf(fresh, place);
        groupsOf(stored, place).forEach((same, olds) -> successors.getOrDefault(same, List.of()).stream()
            .filter((it) -> mayBeChanged(olds.get(0), it) || isOnlyRenamed(olds.get(0), it))
            .findFirst().ifPresent((it) -> link(olds.get(0), it)));
        return partners.size() > before;
    }

    /**
     * If swords of the levels 1 and 2 both rise by one level, the first becomes equal to the old second. So among
     * records of one key of which some have changed, an equal record counts only if it has kept its rank.
     */
    private void checkRanks()
    {
        final Map<Object, List<RecordNode>> olds = groupsOf(stored, this::keyOf);
        groupsOf(fresh, this::keyOf).forEach((key, news) ->
        {
            final List<RecordNode> before = olds.getOrDefault(key, List.of());
            if (before.stream().anyMatch(carriers::contains) && news.stream().anyMatch(
                (it) -> !origins.containsKey(it.members) && !isEqualToPartner(it)))
            {
                IntStream.range(0, news.size()).forEach((i) -> requireSure(origins.containsKey(news.get(i).members) ||
                    !isEqualToPartner(news.get(i)) || partners.get(news.get(i)).index == news.get(i).index ||
                    i < before.size() && partners.get(news.get(i)) == before.get(i), before.get(0)));
            }
        });
    }

    private boolean isEqualToPartner(final RecordNode node)
    {
        return partners.containsKey(node) && node.members.equals(viewOf(partners.get(node)));
    }

    /** True if two records share a part of their key, or are the value of one field and no items. */
    private boolean mayBeChanged(final RecordNode old, final RecordNode node)
    {
        final boolean isItem = old.form.hasId() || listed.contains(old.type);
        return old.form.key.isEmpty() || !isItem && isOpen(old) && inField(old, "").equals(inField(node, "")) ||
            old.form.key.stream().anyMatch((name) -> shares(old, node, name) && !"".equals(node.members.get(name)));
    }

    /** True if two records without ids share an uncommon value, or if the new name has the old name as a word. */
    private boolean isRenamed(final RecordNode old, final RecordNode node)
    {
        return !old.form.hasId() && old.form.types.keySet().stream().anyMatch((name) ->
            shares(old, node, name) ? !COMMON.matcher(Json.print(node.members.get(name))).matches() :
            viewOf(old).get(name) instanceof String before && node.members.get(name) instanceof String after &&
            !before.isEmpty() && after.contains(before) &&
            after.matches("(.*[\\W_])?" + Pattern.quote(before) + "([\\W_].*)?"));
    }

    private boolean isOnlyRenamed(final RecordNode old, final RecordNode node)
    {
        return isRenamed(old, node) &&
            old.form.types.keySet().stream().allMatch((name) -> old.form.key.contains(name) || shares(old, node, name));
    }

    private boolean shares(final RecordNode old, final RecordNode node, final String name)
    {
        return Objects.equals(viewOf(old).get(name), node.members.get(name));
    }

    private static Map<Object, List<RecordNode>> groupsOf(
        final List<RecordNode> nodes, final Function<RecordNode, Object> sign)
    {
        final Map<Object, List<RecordNode>> groups = new LinkedHashMap<>();
        nodes.forEach((node) -> Optional.ofNullable(sign.apply(node))
            .ifPresent((it) -> groups.computeIfAbsent(List.of(node.type, it), (same) -> new ArrayList<>()).add(node)));
        return groups;
    }

    /** Returns a sign that only the records in the same field of a pair can share, or null. */
    private Object inField(final RecordNode node, final Object sign)
    {
        return !isOpen(node) ? null :
            List.of(seen.containsKey(node) ? node.parent : partners.get(node.parent), node.place, sign);
    }

    /** True if a record needs a partner, and the record around it has one. */
    private boolean isOpen(final RecordNode node)
    {
        return isUnpaired(node) && partners.containsKey(node.parent);
    }

    private boolean isUnpaired(final RecordNode node)
    {
        return !partners.containsKey(node) && !origins.containsKey(node.members);
    }

    private Object keyOf(final RecordNode node)
    {
        return node.form.key.stream().map(viewOf(node)::get).toList();
    }

    private Map<String, Object> viewOf(final RecordNode node)
    {
        return seen.getOrDefault(node, node.members);
    }

    private void link(final RecordNode old, final RecordNode node)
    {
        partners.put(old, node);
        partners.put(node, old);
    }

    private void requireSure(final boolean isSure, final RecordNode old)
    {
        if (!isSure && refusesDoubt)
        {
            throw doubtAbout(old);
        }
    }

    static IllegalArgumentException doubtAbout(final RecordNode old)
    {
        return new IllegalArgumentException(old.path() + " has fields of another version, and it is not clear" +
            " which record keeps them; declare those fields, or remove them in a step of upgrade");
    }
}
