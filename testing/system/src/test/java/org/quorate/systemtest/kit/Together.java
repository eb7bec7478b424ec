package org.quorate.systemtest.kit;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Steps that all nodes take at once. A parallel stream takes only as many at once as the machine has cores. */
public final class Together {
    private Together() {}

    public static <T> void forEach(List<T> nodes, Consumer<T> step) {
        try (var threads = Executors.newCachedThreadPool()) {
            nodes.stream().map(node -> CompletableFuture.runAsync(() -> step.accept(node), threads)).toList()
                    .forEach(CompletableFuture::join);
        }
    }
}
