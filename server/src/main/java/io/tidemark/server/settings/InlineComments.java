package io.tidemark.server.settings;

import java.io.File;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes a comment that follows a value in a settings file. Only in passwords and paths can a '#' be valid. */
final class InlineComments {

    private static final Pattern QUOTED = Pattern.compile("\"[^\"]*\"|'[^']*'");
    private static final Pattern COMMENT = Pattern.compile("(^|\\s)#");

    /** Needs a blank after the '#' too, because a node may have yet to create "/disk #2". */
    private static final Pattern COMMENT_AFTER_PATH = Pattern.compile("(^|\\s)#(?=\\s|$)");

    private final List<String> pathKeys = new Keys()
            .all().stream()
                    .filter(setting -> setting.kind().readsLike(Kinds.PATH_KIND)
                            || setting.kind().readsLike(Kinds.FILE_KIND))
                    .map(Setting::name)
                    .toList();

    String remove(String key, String value) {
        if (Setting.isSecret(key)) {
            return value;
        }
        boolean path = pathKeys.contains(key);
        Matcher quoted = QUOTED.matcher(value);
        int literal = Math.max(quoted.lookingAt() ? quoted.end() : 0, path ? existingLength(value) : 0);
        Matcher comment = (path ? COMMENT_AFTER_PATH : COMMENT).matcher(value);
        return comment.find(literal) ? value.substring(0, comment.start()).strip() : value;
    }

    /** Returns the length of the longest start of a path that exists, and that ends before a '/' or a blank. */
    private static int existingLength(String path) {
        for (int end = path.length(); end > 0; end--) {
            boolean boundary =
                    end == path.length() || path.charAt(end) == '/' || Character.isWhitespace(path.charAt(end));
            if (boundary && new File(path.substring(0, end)).exists()) {
                return end;
            }
        }
        return 0;
    }
}
