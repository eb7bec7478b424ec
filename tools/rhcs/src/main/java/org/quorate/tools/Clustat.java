package org.quorate.tools;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.quorate.cli.CommandLine;
import org.quorate.protocol.cman.CmanReply;
import org.quorate.protocol.rgmanager.ServiceName;
import org.quorate.protocol.rgmanager.ServiceState;
import org.quorate.system.Paths;
import org.quorate.system.RefusalNote;
import org.quorate.system.Version;
import org.quorate.tools.cli.ClockText;
import org.quorate.tools.cli.Errno;
import org.quorate.tools.cli.Printf;
import org.quorate.tools.cli.Program;
import org.quorate.tools.service.ClustatFilter;
import org.quorate.tools.service.ClustatJson;
import org.quorate.tools.service.ClustatText;
import org.quorate.tools.service.ClustatXml;
import org.quorate.tools.service.ClusterView;
import org.quorate.tools.service.ExplanationQuery;
import org.quorate.tools.service.WhyText;
import org.quorate.wording.Wording;

/** {@code clustat}: shows members and services. clustat(8). */
public final class Clustat {
    private static final int UNKNOWN = 255;
    private static final int USUAL_COLUMNS = 80;
    private static final String CLEAR = "\033[H\033[2J";
    private static final String HELP = """
            Usage:

            clustat [-i <sec>] [-I] [-l] [-m <member>] [-s <service>] [-Q] [-f] [-v] [-x] [-h]
            clustat [--json] [--why <service>]

            -i <sec>      Refresh every <sec> seconds
            -I            Show this node's id, then exit
            -l            Show services in the long format
            -m <member>   Show this member; exit with its state: 0 online, 1 offline
            -s <service>  Show this service; exit with its state: 0 running
            -Q            Exit with 0 if the cluster is quorate, with 1 if it is not
            -f            Accepted for compatibility, ignored
            -v            Show the version, then exit
            -h, --help    Show this help, then exit
            -x            Show as XML
            --json        Show as JSON
            --why <service>
                          Explain this service's placement: each node's score, the policy, and the
                          last ten decisions about it
            """;

    private static final char HELPED = 'H';
    private static final char JSON = 'J';
    private static final char WHY = 'W';
    private static final List<CommandLine.LongOption> LONG_OPTIONS = List.of(
            new CommandLine.LongOption("json", JSON, false),
            new CommandLine.LongOption("help", HELPED, false), new CommandLine.LongOption("why", WHY, true));

    private final Paths paths;
    private final PrintStream out;
    private final PrintStream err;
    private final int columns;
    private final InstantSource clock;
    private final ClockText times;
    private String member;
    private String service;
    private Duration refresh = Duration.ZERO;
    private boolean details;
    private boolean xml;
    private boolean json;
    private String why;
    private boolean quorumOnly;
    private boolean idOnly;

    Clustat(Paths paths, PrintStream out, PrintStream err, int columns, InstantSource clock, ClockText times) {
        this.paths = paths;
        this.out = out;
        this.err = err;
        this.columns = columns;
        this.clock = clock;
        this.times = times;
    }

    /** Runs it. */
    public static void main(String[] args) {
        var times = ClockText.local();
        int columns = columnsOf(System.getProperty("quorate.terminal", ""));     // set by the launcher
        Program.exit(new Clustat(Paths.ofSystem(), System.out, System.err, columns, InstantSource.system(), times)
                .run(List.of(args)));
    }

    /** What stty(1) says are rows and columns; both are 0 where the terminal does not tell, as a serial console. */
    static int columnsOf(String size) {
        var words = size.strip().split(" ");
        int columns = words.length == 2 ? number(words[1]) : 0;
        return columns == 0 ? USUAL_COLUMNS : Math.max(columns, USUAL_COLUMNS / 2);
    }

    int run(List<String> arguments) {
        try {
            var ended = parse(CommandLine.read("fIls:m:i:xvQh?", LONG_OPTIONS, arguments));
            return ended.isPresent() ? ended.get() : show();
        } catch (CommandLine.Wrong wrong) {
            err.println("clustat: " + wrong.getMessage());
            if (wrong.isGarbled()) {
                // With -s, 0 would say that the service runs.
                return 1;
            }
            out.print(HELP);
            return 0;
        }
    }

    private Optional<Integer> parse(CommandLine line) throws CommandLine.Wrong {
        for (var option : line.options()) {
            switch (option.letter()) {
                case 'i' -> refresh = Duration.ofSeconds(Math.max(number(option.text()), 1));
                case 'm' -> member = option.text();
                case 's' -> service = ServiceName.parse(option.text()).text();
                case 'l' -> details = true;
                case 'Q' -> quorumOnly = true;
                case 'I' -> idOnly = true;
                case 'x' -> xml = true;
                case JSON -> json = true;
                case WHY -> why = ServiceName.parse(option.text()).text();
                case 'v' -> {
                    out.println("clustat version " + Version.NUMBER);
                    return Optional.of(0);
                }
                case 'h', '?', HELPED -> {
                    out.print(HELP);
                    return Optional.of(0);
                }
                default -> { /* -f: there is nothing that could be left out */ }
            }
        }
        line.check();
        if (xml && !refresh.isZero()) {
            out.println("Error: Options '-i' and '-x' are mutually exclusive");
            return Optional.of(1);
        }
        if (json && (xml || !refresh.isZero())) {
            err.println("clustat: '--json' cannot be used with '-x' or '-i'");
            return Optional.of(1);
        }
        if (xml && why != null) {
            err.println("clustat: '--why' cannot be used with '-x'; use '--json'");
            return Optional.of(1);
        }
        return Optional.empty();
    }

    private static int number(String text) {
        try {
            return Integer.parseInt(text);
        } catch (NumberFormatException none) {
            return 0;
        }
    }

    private int show() {
        while (true) {
            int status = showOnce();
            if (refresh.isZero() || status != 0 && member == null && service == null && why == null) {
                return status;
            }
            if (out.checkError()) {
                // Who read this has ended, as head(1) does; Java does not end with the pipe as other programs do.
                return status;
            }
            try {
                Thread.sleep(refresh);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                return status;
            }
            out.print(CLEAR);
        }
    }

    private int showOnce() {
        try {
            return quorumOnly || idOnly ? tell(ClusterView.status(paths)) : print(ClusterView.of(paths));
        } catch (IOException missing) {
            if (!quorumOnly || Errno.isDenied(missing)) {
                err.println("Could not connect to CMAN: "
                        + (Errno.isDenied(missing) ? Errno.EACCES : Errno.ENOENT).words());
                new RefusalNote(paths).read().ifPresent(why -> err.println("clustat: " + why));
            }
            return 1;
        }
    }

    private int tell(CmanReply.Status status) {
        if (quorumOnly) {
            return status.present().quorate() ? 0 : 1;
        }
        out.print(Printf.format("0x%08x%n", status.nodeId()));
        return 0;
    }

    private int print(ClusterView view) {
        if (view.silent()) {
            err.println("Timed out waiting for a response from Resource Group Manager");
        }
        if (why != null) {
            return view.silent() ? UNKNOWN : explain(view);
        }
        var wanted = wanted();
        if (json) {
            out.print(new ClustatJson(view, wanted, Optional.empty()).document());
            return statusOf(view);
        }
        out.print(xml ? new ClustatXml(view, wanted, times).document()
                : new ClustatText(view, wanted, columns, times).at(clock.instant().getEpochSecond()));
        if (!xml && member == null && service == null) {
            // Not on standard output, where scripts search for node names.
            out.flush();
            view.lostLinks(times).forEach(link -> err.println("Warning: " + link));
            view.waits().forEach(wait -> err.println("Waiting for: " + wait));
        }
        return statusOf(view);
    }

    private ClustatFilter wanted() {
        return new ClustatFilter(Optional.ofNullable(member), Optional.ofNullable(service), details);
    }

    private int explain(ClusterView view) {
        return switch (ExplanationQuery.ask(paths, new ServiceName(why), Wording.RHCS)) {
            case ExplanationQuery.Unknown(var line) -> {
                err.println("clustat: " + line);
                yield UNKNOWN;
            }
            case ExplanationQuery.Why(var explanation) -> {
                out.print(json ? new ClustatJson(view, wanted(), Optional.of(explanation)).document()
                        : new WhyText(view, explanation, times).text(Wording.RHCS));
                yield ofService(view, why);
            }
        };
    }

    private int statusOf(ClusterView view) {
        int ofMember = member == null ? 0 : view.member(member).map(m -> m.online() ? 0 : 1).orElse(UNKNOWN);
        return ofMember != 0 || service == null ? ofMember : ofService(view, service);
    }

    private static int ofService(ClusterView view, String name) {
        return view.service(name).map(s -> s.is(ServiceState.STARTING, ServiceState.STARTED, ServiceState.STOPPING)
                ? 0 : s.state().number()).orElse(UNKNOWN);
    }
}
