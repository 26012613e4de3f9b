package io.tidemark.core.protocol.lag;

import io.tidemark.core.protocol.Consistency;
import io.tidemark.core.protocol.ExtFields;
import io.tidemark.core.protocol.FieldName;
import io.tidemark.core.protocol.InvalidFieldException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The fields that select one page of groups or positions.
 *
 * @param status the status to list, or null for all
 * @param after the {@code next} member of the previous page, or "" for the first page. A page continues after the
 *     last item's place in the order, so an item whose lag changes meanwhile may be missed or repeated, except in the
 *     order {@link LagOrder#NAME}
 * @param max the page size, 1 to {@link #MAX_MOST}
 * @param unknown whether to list only items whose status is unknown; {@code status} is then null
 */
public record LagPaging(@Nullable GroupStatus status, LagOrder sort, String after, int max, boolean unknown) {
    /** Maximum page size. */
    public static final int MAX_MOST = 10_000;

    /** Default page size. */
    public static final int MAX_DEFAULT = 1_000;

    /** The first page of all items, by name. */
    public static final LagPaging FIRST = new LagPaging(null, LagOrder.NAME, "", MAX_DEFAULT);

    private static final String UNKNOWN = "UNKNOWN";

    /** Creates a paging that is not restricted to unknown items. */
    public LagPaging(@Nullable GroupStatus status, LagOrder sort, String after, int max) {
        this(status, sort, after, max, false);
    }

    static LagPaging from(ExtFields fields) {
        int max = fields.get(FieldName.MAX) == null ? MAX_DEFAULT : fields.requireInt(FieldName.MAX);
        if (max < 1 || max > MAX_MOST) {
            throw InvalidFieldException.bad(FieldName.MAX, Integer.toString(max), "1 to " + MAX_MOST);
        }
        boolean unknown = fields.getOr(FieldName.STATUS, "").equalsIgnoreCase(UNKNOWN);
        return new LagPaging(
                unknown ? null : choice(fields, FieldName.STATUS, GroupStatus.values(), " or unknown"),
                Objects.requireNonNullElse(choice(fields, FieldName.SORT, LagOrder.values(), ""), LagOrder.NAME),
                fields.getOr(FieldName.AFTER, ""),
                max,
                unknown);
    }

    private static <T extends Enum<T>> @Nullable T choice(ExtFields fields, String name, T[] choices, String others) {
        String value = fields.getOr(name, "");
        if (value.isEmpty()) {
            return null;
        }
        for (T choice : choices) {
            if (choice.name().equalsIgnoreCase(value)) {
                return choice;
            }
        }
        throw InvalidFieldException.bad(
                name, value, "one of " + Arrays.toString(choices).toLowerCase(Locale.ROOT) + others);
    }

    /** Returns a builder with these fields and a read's consistency. */
    ExtFields.Builder toFields(Consistency consistency) {
        ExtFields.Builder fields = ExtFields.builder()
                .addUnlessEmpty(FieldName.STATUS, unknown ? UNKNOWN : status == null ? "" : status.name())
                .addUnlessEmpty(
                        FieldName.SORT, sort == LagOrder.NAME ? "" : sort.name().toLowerCase(Locale.ROOT))
                .addUnlessEmpty(FieldName.AFTER, after)
                .addUnless(FieldName.MAX, max, MAX_DEFAULT);
        fields.addFlag(FieldName.KNOWS_FAILING, true);
        consistency.toFields().forEach(fields::add);
        return fields;
    }
}
