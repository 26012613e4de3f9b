package io.tidemark.core.access;

import io.tidemark.core.file.NotTextException;
import io.tidemark.core.file.Quotes;
import io.tidemark.core.file.TextFile;
import io.tidemark.core.offset.InvalidPositionException;
import io.tidemark.core.offset.RowKey;
import io.tidemark.core.protocol.RequestSigner;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A single-use parser for an accounts file, with lines of {@code ACCOUNT.secretKey=SECRET},
 * {@code ACCOUNT.TOPIC@GROUP=PERMISSION}, {@code ACCOUNT.brokers=NAMES} and limits. Its messages never include a secret, or text that might be a
 * mistyped secret.
 */
final class AccountsFile {

    private static final String SECRET_KEY = "secretKey";
    private static final String PREVIOUS_SECRET_KEY = "previousSecretKey";
    private static final String BROKERS = "brokers";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,64}");

    /** Secrets must be long, because one captured request allows an offline brute-force attack. */
    private static final Pattern SECRET = Pattern.compile("[!-~]{16,}");

    private static final Pattern SECRET_ENTRY = Pattern.compile("\\s*(" + NAME + ")\\." + SECRET_KEY + "\\s*=");

    /** No valid value has a '#' after a blank, but a secret may start with one. */
    private static final Pattern INLINE_COMMENT = Pattern.compile("\\s#");

    private static final Pattern LIMIT = Pattern.compile("[0-9]{1,7}");

    private static final String EXPECTED = "expected ACCOUNT.secretKey=SECRET, ACCOUNT.previousSecretKey=SECRET,"
            + " ACCOUNT.TOPIC@GROUP=PERMISSION, ACCOUNT.brokers=NAME,NAME, ACCOUNT.connectionsMax=NUMBER,"
            + " ACCOUNT.commitsPerSecondMax=NUMBER or ACCOUNT.positionsMax=NUMBER";

    private final Path file;
    private final List<Problem> problems = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final Map<String, Integer> linesOfKeys = new HashMap<>();
    private final Map<String, Found> accounts = new LinkedHashMap<>();

    /** The accounts that the file defines anywhere. */
    private final Set<String> declared = new HashSet<>(Set.of(Accounts.ANONYMOUS));

    private record Problem(int line, String text) {}

    /** The entries parsed so far for one account, and the line of its first entry. */
    private record Found(
            int firstLine,
            List<String> secrets,
            List<String> previousSecrets,
            List<Grant> grants,
            List<NamePattern> brokers,
            Map<AccountLimit, Integer> limits) {}

    AccountsFile(Path file) {
        this.file = file;
    }

    Accounts read() throws AccountsException {
        List<String> lines = lines();
        lines.stream()
                .map(SECRET_ENTRY::matcher)
                .filter(Matcher::lookingAt)
                .forEach(entry -> declared.add(entry.group(1)));
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (!line.isEmpty() && !line.startsWith("#")) {
                read(i + 1, line);
            }
        }
        if (accounts.isEmpty() && problems.isEmpty()) {
            // The file may be partly written. Accepting it would lock out every client.
            problem(Math.max(1, lines.size()), "the file defines no account, " + EXPECTED);
        }
        accounts.forEach((name, found) -> {
            if (!name.equals(Accounts.ANONYMOUS) && !linesOfKeys.containsKey(name + '.' + SECRET_KEY)) {
                problem(found.firstLine(), name + '.' + SECRET_KEY + " is missing");
            }
        });
        if (!problems.isEmpty()) {
            throw new AccountsException(problems.stream()
                    .sorted(Comparator.comparingInt(Problem::line))
                    .map(problem -> file + ":" + problem.line() + ": " + problem.text())
                    .toList());
        }
        Map<String, Account> read = new LinkedHashMap<>();
        accounts.forEach((name, found) -> read.put(
                name,
                new Account(
                        name,
                        found.secrets().stream().map(RequestSigner::new).toList(),
                        found.previousSecrets().stream()
                                .filter(secret -> !found.secrets().contains(secret))
                                .map(RequestSigner::new)
                                .toList(),
                        found.grants(),
                        found.brokers(),
                        found.limits())));
        return new Accounts(Collections.unmodifiableMap(read), warnings);
    }

    private List<String> lines() throws AccountsException {
        try {
            return TextFile.read(file).lines().toList();
        } catch (NoSuchFileException e) {
            throw unreadable("no such file", e);
        } catch (AccessDeniedException e) {
            throw unreadable("permission denied", e);
        } catch (NotTextException e) {
            throw unreadable(e.getReason(), e);
        } catch (IOException e) {
            throw unreadable("cannot read the file: " + e.getMessage(), e);
        }
    }

    private AccountsException unreadable(String problem, IOException cause) {
        AccountsException exception = new AccountsException(List.of(file + ": " + problem));
        exception.initCause(cause);
        return exception;
    }

    private void read(int line, String text) {
        int equals = text.indexOf('=');
        String key = equals < 0 ? "" : text.substring(0, equals).strip();
        int dot = endOfAccount(key);
        String name = key.substring(0, Math.max(0, dot));
        String what = key.substring(dot + 1);
        String value = INLINE_COMMENT.split(text.substring(equals + 1).strip(), 2)[0].strip();
        Integer earlier = linesOfKeys.putIfAbsent(key, line);
        if (!NAME.matcher(name).matches()) {
            problem(line, EXPECTED + ", and ACCOUNT to be 1 to 64 letters, digits, '.', '_' or '-'");
        } else if (earlier != null) {
            problem(line, "duplicate key, first set at line " + earlier + "; remove one of them");
        } else if (what.equals(SECRET_KEY) || what.equals(PREVIOUS_SECRET_KEY)) {
            readSecret(line, name, what, value);
        } else if (what.indexOf('@') >= 0) {
            readGrant(line, name, what, unquoted(line, value));
        } else if (what.equals(BROKERS)) {
            readBrokers(line, name, unquoted(line, value));
        } else {
            Arrays.stream(AccountLimit.values())
                    .filter(limit -> limit.key().equals(what))
                    .findFirst()
                    .ifPresentOrElse(
                            limit -> readLimit(line, name, limit, unquoted(line, value)),
                            () -> problem(line, EXPECTED));
        }
    }

    /** Returns the index of the dot after the account. Topics may have dots too, so the longest declared name wins. */
    private int endOfAccount(String key) {
        for (int dot = key.lastIndexOf('.', key.indexOf('@')); dot > 0; dot = key.lastIndexOf('.', dot - 1)) {
            if (declared.contains(key.substring(0, dot))) {
                return dot;
            }
        }
        return key.lastIndexOf('.');
    }

    private Found found(String name, int line) {
        return accounts.computeIfAbsent(
                name,
                first -> new Found(
                        line,
                        new ArrayList<>(),
                        new ArrayList<>(),
                        new ArrayList<>(),
                        new ArrayList<>(),
                        new EnumMap<>(AccountLimit.class)));
    }

    private void readSecret(int line, String name, String what, String secret) {
        Found account = found(name, line);
        if (name.equals(Accounts.ANONYMOUS)) {
            problem(line, name + " is the account for unsigned requests, expected no " + what + " for it");
        } else if (!SECRET.matcher(secret).matches()) {
            problem(
                    line,
                    name + '.' + what + ", expected 16 or more printable ASCII characters without spaces; generate a "
                            + "secret with: openssl rand -base64 24");
        } else {
            List<String> secrets = what.equals(SECRET_KEY) ? account.secrets() : account.previousSecrets();
            secrets.add(secret);
            Quotes.inside(secret).ifPresent(inside -> readQuotedSecret(line, name + '.' + what, inside, secrets));
        }
    }

    /** Accepts both spellings: the author most likely meant the text inside, but clients may sign with the quotes. */
    private void readQuotedSecret(int line, String key, String inside, List<String> secrets) {
        if (SECRET.matcher(inside).matches()) {
            secrets.add(inside);
            warn(
                    line,
                    key + " is in quotes, so the secret is accepted with and without them; remove the quotes once no"
                            + " client signs with them");
        } else {
            warn(line, key + " is in quotes, which are part of the secret: it is too short without them");
        }
    }

    private String unquoted(int line, String value) {
        Optional<String> inside = Quotes.inside(value);
        if (inside.isPresent()) {
            warn(line, "the quotes around the value are ignored; remove them");
        }
        return inside.orElse(value);
    }

    private void warn(int line, String text) {
        warnings.add(file + ":" + line + ": " + text);
    }

    private void readLimit(int line, String name, AccountLimit limit, String value) {
        Found account = found(name, line);
        if (name.equals(Accounts.ANONYMOUS)) {
            problem(line, name + " is the account for unsigned requests, expected no " + limit.key() + " for it");
        } else if (!LIMIT.matcher(value).matches()) {
            problem(line, name + '.' + limit.key() + ", expected a number of up to 7 digits, or 0 for no limit");
        } else {
            account.limits().put(limit, Integer.valueOf(value));
        }
    }

    private void readBrokers(int line, String name, String value) {
        Found account = found(name, line);
        String[] names = value.split(",", -1);
        for (int i = 0; i < names.length; i++) {
            NamePattern broker = NamePattern.of(names[i].strip());
            Optional<String> fault = brokerFault(example(broker));
            if (fault.isPresent()) {
                problem(
                        line,
                        name + '.' + BROKERS + ", expected broker names separated by ',', each optionally ending in"
                                + " '*'; name " + (i + 1) + ": " + fault.get());
                return;
            }
            account.brokers().add(broker);
        }
    }

    private static Optional<String> brokerFault(String broker) {
        try {
            return RowKey.requireBroker(broker).isEmpty() ? Optional.of("it is empty") : Optional.empty();
        } catch (InvalidPositionException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    private void readGrant(int line, String name, String names, String permission) {
        Found account = found(name, line);
        int at = names.indexOf('@');
        NamePattern topic = NamePattern.of(names.substring(0, at));
        NamePattern group = NamePattern.of(names.substring(at + 1));
        try {
            String unused = RowKey.of("", example(topic), example(group));
        } catch (InvalidPositionException e) {
            problem(
                    line,
                    "expected TOPIC@GROUP with valid RocketMQ names, each optionally ending in '*':" + " "
                            + e.getMessage());
            return;
        }
        if (topic.start().indexOf('.') >= 0) {
            // The same line could be left over from a removed account whose name contains the dot.
            warn(
                    line,
                    "this entry is read as account " + name + " and topic " + topic
                            + "; remove it if it belongs to a removed account");
        }
        Arrays.stream(Permission.values())
                .filter(known -> known.name().equals(permission))
                .findFirst()
                .ifPresentOrElse(
                        known -> account.grants().add(new Grant(topic, group, known)),
                        () -> problem(
                                line,
                                name + '.' + names + ", expected one of " + Arrays.toString(Permission.values())));
    }

    /** Returns a sample name that matches the pattern, so that the name rules can validate the pattern. */
    private static String example(NamePattern pattern) {
        return pattern.open() ? pattern.start() + 'x' : pattern.start();
    }

    private void problem(int line, String text) {
        problems.add(new Problem(line, text));
    }
}
