package io.tidemark.advice.spelling;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A pattern for whole group names, in which {@code *} stands for any text and {@code ?} for one character. Case matters.
 *
 * @param text 1 to 255 characters: those two, and the ones that a group's name can have
 */
public record GroupPattern(String text) {
    private static final Pattern VALID = Pattern.compile("[A-Za-z0-9%|_*?-]{1,255}");

    public GroupPattern {
        if (!VALID.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a pattern for group names, expected a name in which"
                            + " * stands for any text and ? for one character, such as 'test-*'");
        }
    }

    /** Returns a warning if the pattern looks like a choice of several, because a name can contain the bar too. */
    public Optional<String> warning() {
        return text.contains("|")
                ? Optional.of("'" + text
                        + "' matches only names that contain '|'. For several patterns, separate them with commas: '"
                        + text.replaceAll("\\|+", ",") + "'")
                : Optional.empty();
    }

    public static boolean anyMatches(List<GroupPattern> patterns, String group) {
        return patterns.stream().anyMatch(pattern -> pattern.matches(group));
    }

    /** Returns only to the last star, so that no pattern takes exponential time, as a regular expression would. */
    public boolean matches(String group) {
        int at = 0;
        int star = -1;
        int starEnd = 0;
        for (int i = 0; i < group.length(); ) {
            char wanted = at < text.length() ? text.charAt(at) : 0;
            if (wanted == '*') {
                star = at++;
                starEnd = i;
            } else if (wanted == '?' || wanted == group.charAt(i)) {
                at++;
                i++;
            } else if (star >= 0) {
                at = star + 1;
                i = ++starEnd;
            } else {
                return false;
            }
        }
        return text.substring(at).chars().allMatch(rest -> rest == '*');
    }
}
