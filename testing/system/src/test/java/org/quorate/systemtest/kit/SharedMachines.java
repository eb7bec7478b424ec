package org.quorate.systemtest.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lends the same machines to the cases of a class, because a boot costs more than most cases. They are built anew only
 * after a case has failed, or for a case that asks for it. Register it in a static field.
 */
public final class SharedMachines implements AfterEachCallback, AfterAllCallback {
    private final Path logs;
    private final Builder builder;
    private Optional<Machines> machines = Optional.empty();

    /** Builds the machines. */
    public interface Builder {
        /** Returns machines that keep their files in this empty folder. */
        Machines build(Path folder) throws Exception;
    }

    /** Each case leaves the machines' logs in a folder below {@code logs}. */
    public SharedMachines(Path logs, Builder builder) {
        this.logs = logs;
        this.builder = builder;
    }

    /** The machines as the case before left them; new ones, in a folder below this one, if there are none. */
    public Machines borrow(Path folder) throws Exception {
        if (machines.isEmpty()) {
            machines = Optional.of(builder.build(Files.createTempDirectory(folder, "machines")));
        }
        return machines.orElseThrow();
    }

    /** Machines that no case has used. */
    public Machines borrowNew(Path folder) throws Exception {
        close();
        return borrow(folder);
    }

    @Override
    public void afterEach(ExtensionContext test) throws IOException {
        boolean passed = false;
        try {
            if (machines.isPresent()) {
                machines.get().report(logs.resolve(test.getDisplayName().replaceAll("\\W+", "-")));
                assertThat(machines.get().twice()).as("never on two nodes").isEmpty();
            }
            passed = test.getExecutionException().isEmpty();
        } finally {
            if (!passed) {
                close();
            }
        }
    }

    @Override
    public void afterAll(ExtensionContext testClass) {
        close();
    }

    private void close() {
        machines.ifPresent(Machines::close);
        machines = Optional.empty();
    }
}
