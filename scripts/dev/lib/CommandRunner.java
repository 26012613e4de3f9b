import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.util.Map;

/**
 * Runs a release's {@code tidemark} commands for {@code scripts/dev/freeze-data}, in one JVM because that is ten times faster.
 *
 * <p>The argument is the package of the release's command line. Each input line has a command's arguments, separated by tabs. The
 * command writes to the files {@code command.out} and {@code command.err}, and its exit code goes to the pipe {@code exit-codes}.
 * A command that begins with a capital letter names a class beside this one, and runs that.
 */
final class CommandRunner {
    public static void main(String[] arguments) throws Exception {
        Class<?> terminalType = Class.forName(arguments[0] + ".output.Terminal");
        var newTerminal = terminalType.getConstructor(PrintWriter.class, PrintWriter.class, boolean.class, Map.class);
        var run = Class.forName(arguments[0] + ".TidemarkMain").getMethod("run", terminalType, String[].class);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        try (PrintWriter exitCodes = new PrintWriter("exit-codes", UTF_8)) {
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                String[] words = line.split("\t");
                Object exitCode = 0;
                try (PrintWriter out = new PrintWriter("command.out", UTF_8);
                        PrintWriter err = new PrintWriter("command.err", UTF_8)) {
                    if (Character.isUpperCase(words[0].charAt(0))) {
                        // By name, because those classes do not compile with the clients of older releases.
                        Class.forName(words[0]).getMethod("run", String[].class).invoke(null, (Object) words);
                    } else {
                        exitCode = run.invoke(null, newTerminal.newInstance(out, err, false, Map.of()), words);
                    }
                }
                exitCodes.println(exitCode);
                exitCodes.flush();
            }
        }
    }
}
