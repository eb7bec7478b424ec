package org.quorate.rgmanager.health;

import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.HttpsURLConnection;
import org.quorate.cause.FailureCause;
import org.quorate.cause.OutputTail;
import org.quorate.config.resource.HealthTarget;
import org.quorate.system.ChildProcess;
import org.quorate.system.Shortage;

/** One attempt of a health check, which ends at its time limit whatever the other side does. */
record HealthProbe(HealthTarget target, Duration limit) {
    private static final int KEPT_BYTES = 4096;
    /** A shell's exit statuses for a command that is not executable, and for one that it cannot find. */
    private static final Set<Integer> NOT_RUN = Set.of(126, 127);

    /** The result of an attempt, and one line about it that does not quote the target. */
    record Answer(boolean passes, String text, boolean unusable) {
        Answer(boolean passes, String text) {
            this(passes, text, false);
        }
    }

    /** Empty if this node lacks the processes for the attempt, which says nothing about the resource. */
    Optional<Answer> run() throws InterruptedException {
        return switch (target) {
            case HealthTarget.Web(var address) -> Optional.of(withinLimit(() -> get(address)));
            case HealthTarget.Port(var host, int port) -> Optional.of(withinLimit(() -> connect(host, port)));
            case HealthTarget.Program(var command) -> execute(command);
        };
    }

    /** A name server, or a server that sends a byte at a time, would outlast the limits of a socket. */
    private Answer withinLimit(Callable<Answer> attempt) throws InterruptedException {
        var task = new FutureTask<>(attempt);
        Thread.startVirtualThread(task);
        try {
            return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException late) {
            return late();
        } catch (ExecutionException failed) {
            return switch (failed.getCause()) {
                case SocketTimeoutException _ -> late();
                case UnknownHostException _ -> new Answer(false, "the host's name is unknown");
                case Throwable other -> new Answer(false, Optional.ofNullable(other.getMessage())
                        .orElse(other.getClass().getSimpleName()));
            };
        } finally {
            task.cancel(true);
        }
    }

    private Answer late() {
        return new Answer(false, "no answer within " + limit.toSeconds() + " s");
    }

    /** Each attempt connects anew, as a new client would. A redirect may lead to another machine, and is a pass. */
    private static Answer get(URI address) throws IOException {
        var connection = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
        if (connection instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(AnyCertificate.SOCKETS);
            secure.setHostnameVerifier((_, _) -> true);
        }
        connection.setInstanceFollowRedirects(false);
        connection.setRequestProperty("Connection", "close");
        connection.setRequestProperty("User-Agent", "quorate-health");
        try {
            int status = connection.getResponseCode();
            return new Answer(status >= 200 && status < 400, status < 0 ? "the answer is not HTTP" : "HTTP " + status);
        } finally {
            connection.disconnect();
        }
    }

    private static Answer connect(String host, int port) throws IOException {
        try (var socket = new Socket(Proxy.NO_PROXY)) {
            socket.connect(new InetSocketAddress(host, port));
            return new Answer(true, "connected");
        }
    }

    private Optional<Answer> execute(String command) throws InterruptedException {
        var builder = new ProcessBuilder("/bin/sh", "-c", command).redirectInput(new File("/dev/null"))
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        var output = new OutputTail(KEPT_BYTES);
        try {
            var child = ChildProcess.spawn(builder);
            child.copyOutputTo(output);
            var status = child.await(limit);
            // What it leaves behind would pile up with every attempt.
            child.kill();
            if (status.isEmpty() || status.getAsInt() == 0) {
                return Optional.of(status.isEmpty() ? late() : new Answer(true, "exit status 0"));
            }
            Shortage.requireSpareProcessesCheaply();
            String said = FailureCause.of(output.text(false)).text();
            return Optional.of(new Answer(false, "exit status " + status.getAsInt()
                    + (said.isEmpty() ? "" : ": " + said), NOT_RUN.contains(status.getAsInt())));
        } catch (IOException noProcess) {
            return Optional.empty();
        }
    }
}
