package io.tidemark.core.version;

import java.util.Arrays;
import java.util.regex.Pattern;

/** The releases whose programs this build runs beside. It opens the stored data of all releases. */
public final class Releases {

    /** This release's predecessor. The broker's jar has a copy, because it can use no library. */
    public static final String OLDEST_SUPPORTED = "0.8.0";

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

    private Releases() {}

    /**
     * Returns whether this build runs beside a program of that release.
     *
     * @param version such as {@code 1.3.0-SNAPSHOT}; "" for a program that is too old to report one
     */
    public static boolean isSupported(String version) {
        return Arrays.compare(numbers(version), numbers(OLDEST_SUPPORTED)) >= 0;
    }

    /** Words the rejection of a node, such as {@code node=n2}, whose release is not supported. */
    public static String nodeTooOld(String node) {
        return node + " runs a release of Tidemark before " + OLDEST_SUPPORTED + ". Upgrade all nodes to "
                + OLDEST_SUPPORTED + " first, or stop all nodes and start the new ones";
    }

    private static int[] numbers(String version) {
        return NUMBER.matcher(version)
                .results()
                .mapToInt(number -> Integer.parseInt(number.group()))
                .toArray();
    }
}
