package io.tidemark.broker.installer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.tidemark.broker.settings.OwnFile;
import io.tidemark.broker.settings.WrittenSettings;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Arrays;

/**
 * The commands that {@code brokers/install} calls, as {@code COMMAND NAME=VALUE...}. Each writes its result to file
 * descriptor 0, and warnings or a refusal to standard error. The exit code is the script's.
 */
public final class Installer {
    private final InstallArguments request;
    private final Path proc;
    private final PrintStream err;

    private Installer(InstallArguments request, Path proc, PrintStream err) {
        this.request = request;
        this.proc = proc;
        this.err = err;
    }

    public static void main(String[] arguments) {
        // The JVM and its agents log to standard output, so that is not safe for the result.
        PrintStream result = new PrintStream(new FileOutputStream(FileDescriptor.in));
        System.exit(run(arguments, Paths.get("/proc"), result, System.err));
    }

    static int run(String[] arguments, Path proc, PrintStream out, PrintStream err) {
        if (arguments.length == 0) {
            err.println("Only a site's brokers/install calls this class.");
            return 2;
        }
        Installer installer =
                new Installer(new InstallArguments(Arrays.asList(arguments).subList(1, arguments.length)), proc, err);
        try {
            out.write(installer.execute(arguments[0]).getBytes(ISO_8859_1));
            return out.checkError() ? installer.refuse(Refusal.ofFile("cannot write a file. Is the disk full?")) : 0;
        } catch (Refusal e) {
            return installer.refuse(e);
        } catch (IOException | IllegalArgumentException e) {
            return installer.refuse(Refusal.ofFile("cannot check the installation: " + e + "."));
        }
    }

    /** Returns the command's output as raw text. */
    private String execute(String command) throws IOException, Refusal {
        switch (command) {
            case "probe":
                return probe();
            case "plan":
                return new Plan(request, warning -> print("WARNING: " + warning)).make(proc);
            case "users":
                return runningUsers();
            default:
                throw Refusal.ofUsage("unknown command " + command + ".");
        }
    }

    /** Returns a line with the settings file of each other broker that runs with this directory's plug-in, and is to keep it. */
    private String runningUsers() throws IOException, Refusal {
        StringBuilder lines = new StringBuilder();
        for (RunningBroker broker : RunningBroker.all(proc)) {
            if (!broker.confName().isEmpty()
                    && !broker.runsWith(request.conf())
                    && broker.runsFrom(request.home())
                    && !broker.pluginHomes().isEmpty()
                    && Files.isRegularFile(broker.conf())) {
                BrokerConf conf = BrokerConf.read(broker.conf());
                Path own = OwnFile.of(
                        request.home().directory, conf.ofRocketMq("brokerName", request.text("host")), broker.conf());
                if (!new WrittenSettings(OwnFile.addTo(conf.settings, own), broker.overrides())
                        .servers()
                        .isEmpty()) {
                    lines.append(broker.conf()).append('\n');
                }
            }
        }
        return new String(lines.toString().getBytes(UTF_8), ISO_8859_1);
    }

    /** Succeeds if this Java can do the other commands. A JVM cannot open a name that its locale does not decode. */
    private String probe() throws Refusal {
        if (!new File(request.text("conf")).exists() || !new File(request.text("home")).exists()) {
            throw Refusal.ofFile("this Java cannot open the broker's files.");
        }
        return "ok";
    }

    private int refuse(Refusal refusal) {
        print("install: " + refusal.getMessage() + " Nothing was changed.");
        return refusal.exitCode;
    }

    /** A text can come from a file or another user's command line, and must not control the terminal. */
    private void print(String message) {
        err.println(message.replaceAll("[\\p{Cc}\\p{Cf}]", "?"));
    }
}
