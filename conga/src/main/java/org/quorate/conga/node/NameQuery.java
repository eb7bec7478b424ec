package org.quorate.conga.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.quorate.conga.http.ApiException;
import org.quorate.setup.NameView;
import org.quorate.system.CapturedOutput;
import org.quorate.system.ChildProcess;

/** Asks a machine how it resolves the names of a planned cluster. */
public record NameQuery(List<String> names) {
    private static final int MOST_BYTES = 1 << 20;
    private static final Duration LIMIT = Duration.ofSeconds(30);

    public NameQuery {
        names = List.copyOf(names);
        names.forEach(name -> ApiException.require(name, "[\\w:][\\w.:-]{0,254}",
                "a node's name is a host name or an address"));
    }

    /** This machine's answer. */
    public NameView answer() throws IOException, InterruptedException {
        var printed = new CapturedOutput(MOST_BYTES);
        var script = ChildProcess.start(new ProcessBuilder("/bin/sh", "-c", NameView.script(names))
                .redirectError(ProcessBuilder.Redirect.DISCARD));
        script.copyOutputTo(printed);
        if (script.await(LIMIT).isEmpty()) {
            throw ApiException.conflict("the name server does not answer; correct /etc/hosts or DNS");
        }
        return NameView.parse(printed.text(StandardCharsets.UTF_8));
    }
}
