package org.quorate.postgres.data;

import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.quorate.postgres.core.fact.ClusterView;
import org.quorate.postgres.core.fact.Data;
import org.quorate.postgres.host.SlowAnswer;

/** The time of the last commit in the local WAL, for an administrator who has to choose between copies. */
public final class CopyAge {
    /** A failover ends within this many checks, and must not wait for the WAL to be read. */
    private static final int CHECKS_OF_A_FAILOVER = 3;

    private final DataDirectory directory;
    private final SlowAnswer<String> ages = new SlowAnswer<>("age");
    /** The calls in a row that have found no primary. A new supervisor has seen no failover. */
    private long checks = CHECKS_OF_A_FAILOVER;

    /** Of this copy. */
    public CopyAge(DataDirectory directory) {
        this.directory = directory;
    }

    /** The text after a start or check. It is blank beside a primary, and absent while the WAL is read. */
    public Optional<String> text(ClusterView view, Data data) throws IOException {
        checks = view.hasPrimary() ? 0 : checks + 1;
        if (checks <= CHECKS_OF_A_FAILOVER || data.content() != Data.Content.DATABASE
                || view.record().generation() == 0) {
            return Optional.of("");
        }
        var reader = new WalReader(directory.stream(data.timeline()));
        long end = directory.walEnd();
        return ages.to(List.of(data.timeline(), end), () -> reader.last(end, entry -> entry.commit().isPresent())
                .flatMap(WalReader.Entry::commit).map(time -> "last commit at " + time.truncatedTo(ChronoUnit.SECONDS))
                .orElse("its last commit is older than its WAL"));
    }
}
